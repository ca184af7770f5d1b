package livefields

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// stringDataOf returns the stringData of a Secret's manifest, and nil for any other object.
func stringDataOf(object map[string]any) map[string]any {
	if object["apiVersion"] != "v1" || object["kind"] != "Secret" {
		return nil
	}
	return kubefields.NestedMap(object, "stringData")
}

// withSecretData returns a manifest whose data also has the keys of its stringData, as the API server stores a Secret.
func withSecretData(object map[string]any) map[string]any {
	texts := stringDataOf(object)
	if len(texts) == 0 {
		return object
	}
	return values.Merge(object, map[string]any{"data": texts})
}

// withStringDataOwner returns the managedFields of a live object, given its earlier manifest. If a Secret's stringData was
// applied server-side, as Helm 4 does, nobody owns the stored keys, and no sync removes them. So those count as Helm's.
func withStringDataOwner(entries []managedfields.Entry, before map[string]any) []managedfields.Entry {
	unowned := managedfields.New(managedfields.HelmManager, "v1")
	for key := range stringDataOf(before) {
		path := fieldpath.MakePathOrDie("data", key)
		if !slices.ContainsFunc(entries, func(e managedfields.Entry) bool { return e.Fields.Has(path) }) {
			unowned.Fields.Insert(path)
		}
	}
	return append(entries, unowned)
}
