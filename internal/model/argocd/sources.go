package argocd

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// SourcesIn returns each source that the manifest of an Application has, or the template of an ApplicationSet. The manifest need not
// be valid. A source that Argo CD passes over counts too, such as spec.source beside spec.sources. The maps are no copies.
func SourcesIn(manifest map[string]any) (sources []map[string]any) {
	spec := kubefields.NestedMap(manifest, "spec")
	if template := kubefields.NestedMap(spec, "template", "spec"); template != nil {
		spec = template
	}
	single := []any{spec["source"], kubefields.NestedMap(spec, "sourceHydrator", "drySource")}
	for _, item := range slices.Concat(single, kubefields.Nested[[]any](spec, "sources")) {
		if source := kubefields.NestedMap(item); source != nil {
			sources = append(sources, source)
		}
	}
	return sources
}
