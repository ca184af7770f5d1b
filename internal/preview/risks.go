package preview

import (
	"maps"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

//nolint:gochecknoglobals // a table, built on first use
var scopes = sync.OnceValue(func() *artifact.Scopes { return artifact.NewScopes(nil) })

// addRisks adds the risks that follow from the fields of a changed object.
func (o *Object) addRisks(e edit) {
	before, after := e.before.Tree, e.after.Tree
	restarts := o.Recreated
	for _, d := range e.differences {
		if d.Breaking != "" {
			o.Risks = append(o.Risks, Risk{Kind: BreakingCRD, Detail: d.Breaking})
		}
		restarts = restarts || len(d.Path) > 1 && d.Path[0].Key == "spec" && d.Path[1].Key == "template"
	}
	switch {
	case o.Hook, !rolls(o.ID, after):
	case e.answer.Refused():
		o.mayRestart = restarts || len(e.answer.Invalid) > 0
	case restarts:
		o.Risks = append(o.Risks, Risk{Kind: Restart})
	}
	was, is := images(before, "", map[string]string{}), images(after, "", map[string]string{})
	for _, container := range slices.Sorted(maps.Keys(is)) {
		risk := Risk{Kind: Image, Detail: phrase.Join(" → ", was[container], is[container])}
		if was[container] != is[container] && !slices.Contains(o.Risks, risk) {
			o.Risks = append(o.Risks, risk)
		}
	}
}

// rolls reports whether an object replaces its pods when its pod template changes.
func rolls(id manifest.ID, tree object) bool {
	workload := id.Group == "apps" && slices.Contains([]string{"Deployment", "StatefulSet", "DaemonSet"}, id.Kind) ||
		id.Group == argoGroup && id.Kind == "Rollout" || id.Group == "serving.knative.dev" && id.Kind == "Service"
	return workload && kube.NestedString(tree, "spec", "updateStrategy", "type") != "OnDelete" && !kube.Nested[bool](tree, "spec", "paused")
}

// images adds the images below a value to a map, by the path of their container, and returns the map. It also finds
// those of custom resources, which use the same field name.
func images(value any, at string, found map[string]string) map[string]string {
	switch v := value.(type) {
	case []any:
		for _, item := range v {
			images(item, at+"/"+kube.NestedString(item, "name"), found)
		}
	case object:
		if image := kube.NestedString(v, "image"); image != "" {
			found[at] = image
		}
		for key, item := range v {
			if key != "data" && key != "stringData" && key != "metadata" {
				images(item, at+"/"+key, found)
			}
		}
	}
	return found
}
