package workload

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// Part returns the name of the object's part that the name stands for, such as activator for one of its pods. It returns
// "" if there is none.
func (n Name) Part(o manifest.Object) (longest string) {
	k, _ := kindOf(o)
	for _, p := range k.parts {
		if len(p.name) > len(longest) && n.Match(deploymentNamed(p.name)) > 0 {
			longest = p.name
		}
	}
	return longest
}

func deploymentNamed(name string) manifest.Object {
	return manifest.Object{ID: manifest.ID{Group: "apps", Kind: string(deployment), Name: name}}
}

// isOfRevision reports whether the name is that of a revision of a Knative Service, of its Deployment, or of its pods.
func (n Name) isOfRevision(service manifest.Object) bool {
	number := revisionSuffix.FindString(strings.TrimPrefix(n.Name, service.ID.Name))
	numbered := service.ID.Name + cmp.Or(number, "-00001") // A long name can have lost the number.
	named := kubefields.NestedString(service.Tree, "spec", "template", "metadata", "name")
	return slices.ContainsFunc([]string{numbered, cmp.Or(named, numbered)}, func(revision string) bool {
		namesRevision := n.HasKind(string(knative)) && n.Name == revision
		return namesRevision || n.Match(deploymentNamed(revision+"-deployment")) > 0
	})
}

// Collector returns the OpenTelemetryCollector that the name would come from, and reports whether it has such a form.
func (n Name) Collector() (manifest.ID, bool) {
	for _, suffix := range []string{collectorSuffix, allocatorSuffix} {
		name, _, found := strings.CutLast(n.Name, suffix)
		if !found || name == "" {
			continue
		}
		id := manifest.ID{Group: "opentelemetry.io", Kind: "OpenTelemetryCollector", Name: name}
		for _, mode := range []string{"deployment", "daemonset", "statefulset"} {
			spec := map[string]any{"mode": mode, "targetAllocator": map[string]any{"enabled": true}}
			if n.Match(manifest.Object{ID: id, Tree: map[string]any{"spec": spec}}) > 0 {
				return id, true
			}
		}
	}
	return manifest.ID{}, false
}
