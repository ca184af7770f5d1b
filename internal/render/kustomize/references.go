package kustomize

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// References holds the entries by which a kustomization names files and folders. They start at its folder, or are URLs.
type References struct {
	// Resources also has the components, and Others the inputs of generators, transformers and charts.
	Resources, Patches, Others []string
	IsComponent                bool
	// OnlyLists is true if the kustomization has nothing but resources, and so changes no object.
	OnlyLists bool
}

// ReadReferences returns the references of a kustomization. Unlike Parse, it takes one with unknown fields or wrong types.
func ReadReferences(text []byte) References {
	k, _ := values.DecodeObject("", text) // A kustomization that is no YAML refers to nothing.
	r := References{
		Resources:   entriesOf(k, "resources", "bases", "components"),
		Patches:     entriesOf(k, "patches", "patchesStrategicMerge", "patchesJson6902"),
		Others:      entriesOf(k, "replacements", "crds", "configurations", "openapi", "generators", "transformers", "validators"),
		IsComponent: k["kind"] == types.ComponentKind,
	}
	for _, generator := range slices.Concat(kubefields.Nested[[]any](k, "configMapGenerator"), kubefields.Nested[[]any](k, "secretGenerator")) {
		for _, entry := range entriesOf(generator, "files", "envs", "env") {
			r.Others = append(r.Others, entry[strings.Index(entry, "=")+1:])
		}
	}
	home := cmp.Or(kubefields.NestedString(k, "helmGlobals", "chartHome"), types.HelmDefaultHome)
	for _, chart := range kubefields.Nested[[]any](k, "helmCharts") {
		name := kubefields.NestedString(chart, "name")
		r.Others = append(r.Others, path.Join(home, name), path.Join(home, name+"-"+kubefields.NestedString(chart, "version"), name))
		r.Others = append(r.Others, entriesOf(chart, "valuesFile", "additionalValuesFiles")...)
	}
	changesObjects := func(field string) bool {
		return !slices.Contains([]string{"apiVersion", "kind", "metadata", "resources", "bases"}, field)
	}
	r.OnlyLists = !slices.ContainsFunc(slices.Collect(maps.Keys(k)), changesObjects)
	return r
}

// entriesOf returns the paths in some fields of a map. A field has a path, a map with the key path, or a list of those.
func entriesOf(fields any, names ...string) (entries []string) {
	for _, name := range names {
		value := kubefields.NestedMap(fields)[name]
		items, isList := value.([]any)
		if !isList {
			items = []any{value}
		}
		for _, item := range items {
			text, _ := item.(string)
			if entry := cmp.Or(text, kubefields.NestedString(item, "path")); entry != "" {
				entries = append(entries, entry)
			}
		}
	}
	return entries
}
