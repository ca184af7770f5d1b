package assess

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// restart finds a workload whose pods are replaced.
func restart(c change) []Risk {
	if !canRestart(c) || c.answer.Refused() || !changesPods(c) {
		return nil
	}
	return []Risk{newRisk(Restart, "", "")}
}

// mayRestart reports whether a workload that the API server refuses can restart once it is corrected.
func mayRestart(c change) bool {
	if !canRestart(c) || !c.answer.Refused() {
		return false
	}
	return changesPods(c) || len(c.answer.Invalid) > 0
}

func canRestart(c change) bool {
	return len(c.differences) > 0 && !c.after.Hook && rolls(c.id, c.after.Tree)
}

func changesPods(c change) bool {
	spec := values.Path{}.Key("spec")
	fields := []values.Path{spec.Key("template")}
	if c.id.Kind+"."+c.id.Group == postgres {
		fields = []values.Path{spec.Key("imageName"), spec.Key("imageCatalogRef"), spec.Key("resources")}
	}
	isOfPods := func(d manifest.Difference) bool { return slices.ContainsFunc(fields, d.Path.HasPrefix) }
	return c.recreatedFor != "" || slices.ContainsFunc(c.differences, isOfPods)
}

// postgres is the database of CloudNativePG, whose operator restarts its instances one by one.
const postgres = "Cluster.postgresql.cnpg.io"

// rolls reports whether an object replaces its pods when its pod template changes.
func rolls(id manifest.ID, tree object) bool {
	workloads := []string{"Deployment.apps", "StatefulSet.apps", "DaemonSet.apps", "Rollout." + argoGroup, "Service.serving.knative.dev", postgres}
	waitsForDeletion := kube.NestedString(tree, "spec", "updateStrategy", "type") == "OnDelete"
	return slices.Contains(workloads, id.Kind+"."+id.Group) && !waitsForDeletion && !kube.Nested[bool](tree, "spec", "paused")
}
