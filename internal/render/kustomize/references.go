package kustomize

import (
	"cmp"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"sigs.k8s.io/kustomize/api/types"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// References holds the entries by which a kustomization names files and folders. They start at its folder, or are URLs.
type References struct {
	// Resources also has the components, and Others the inputs of generators, transformers and charts.
	Resources, Patches, Others []string
	// Plugins holds the entries of generators, transformers and validators. Each is a path, or a configuration as text.
	Plugins     []string
	IsComponent bool
	// Namespace is the namespace that the kustomization gives its objects, or "".
	Namespace string
	// OnlyLists is true if the kustomization has nothing but resources, and so changes no object.
	OnlyLists bool
}

// ReadReferences returns the references of a kustomization. Unlike Parse, it takes one with unknown fields or wrong types.
// If a mistake hides the resources, each word of the text counts as one, since the kustomization will read them once it is mended.
func ReadReferences(text []byte) References {
	k, _ := values.DecodeObject("", text) // A kustomization that is no YAML has no fields.
	r := References{
		Resources:   entriesOf(k, "resources", "bases", "components"),
		Patches:     entriesOf(k, "patches", "patchesStrategicMerge", "patchesJson6902"),
		Others:      entriesOf(k, "replacements", "crds", "configurations", "openapi", "generators", "transformers", "validators"),
		Plugins:     entriesOf(k, "generators", "transformers", "validators"),
		IsComponent: k["kind"] == types.ComponentKind,
		Namespace:   kubefields.NestedString(k, "namespace"),
	}
	if r.Resources == nil && !isValid(text) {
		r.Resources = wordsOf(text)
	}
	for _, generator := range slices.Concat(kubefields.Nested[[]any](k, "configMapGenerator"), kubefields.Nested[[]any](k, "secretGenerator")) {
		for _, entry := range entriesOf(generator, "files", "envs", "env") {
			r.Others = append(r.Others, pathOfFileSource(entry))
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

func isValid(text []byte) bool {
	_, err := Parse(".", text)
	return err == nil
}

// word matches a comment, or captures a run of the characters that a path or a URL can have.
var word = regexp.MustCompile(`#.*|([^\s#,"'\[\]{}]+)`)

// wordsOf returns the words of a text that can be paths, each once.
func wordsOf(text []byte) (words []string) {
	for _, match := range word.FindAllSubmatch(text, -1) {
		found := string(match[1])
		if isKey := strings.HasSuffix(found, ":"); found != "" && !isKey {
			words = append(words, found)
		}
	}
	slices.Sort(words)
	return slices.Compact(words)
}

// PluginReferences returns the files that the built-in plugins in a text read, such as the path of a PatchTransformer. They start at
// the folder of the kustomization that runs the plugins.
func PluginReferences(text []byte) (paths []string) {
	plugins, _ := Plugins(text) // A build reports this error, and the next two.
	for _, plugin := range group.Where(plugins, Plugin.IsBuiltIn) {
		inputs, _ := plugin.Inputs()
		chart, _ := plugin.Chart()
		paths = slices.Concat(paths, inputs.Parsed, inputs.Data.EnvSources, chart.AdditionalValuesFiles, []string{chart.ValuesFile})
		for _, entry := range inputs.Data.FileSources {
			paths = append(paths, pathOfFileSource(entry))
		}
	}
	return slices.DeleteFunc(paths, func(name string) bool { return name == "" })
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

// pathOfFileSource returns the path in an entry of a generator's files, which is written as PATH or KEY=PATH.
func pathOfFileSource(entry string) string { return entry[strings.Index(entry, "=")+1:] }
