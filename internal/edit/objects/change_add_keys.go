package objects

import (
	"context"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/search/templatereads"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file finds the keys through which a chart can get a further object.

var (
	// furtherObjectsKey matches the keys under which charts take objects beside their own.
	furtherObjectsKey = regexp.MustCompile(`(?i)^(extra|additional)(k8s|kubernetes)?(objects|manifests|deploy|resources|templates)$`)
	// rawObjectsKey matches the lists of a chart that only prints what it is given, as App Platform's raw chart does.
	rawObjectsKey = regexp.MustCompile(`^(objects|manifests|resources|templates)$`)
)

// keysForObjects returns the keys of a chart and of its subcharts that may take whole objects, those of the chart first.
func keysForObjects(effective map[string]any) []values.Path {
	var own, ofSubcharts []values.Path
	for _, key := range slices.Sorted(maps.Keys(effective)) {
		if mayTakeObjects(key, effective[key]) {
			own = slices.Insert(own, 0, values.PathOf(key))
		}
		inner := kubefields.NestedMap(effective, key)
		for _, name := range slices.Sorted(maps.Keys(inner)) {
			if mayTakeObjects(name, inner[name]) {
				ofSubcharts = append(ofSubcharts, values.PathOf(key, name))
			}
		}
	}
	if len(own) == 0 { // A template can read a key that has no default.
		ofSubcharts = append(ofSubcharts, values.PathOf("extraObjects"), values.PathOf("extraManifests"), values.PathOf("extraDeploy"))
	}
	return append(own, ofSubcharts...)
}

// mayTakeObjects reports whether a key is named like one for whole objects, or holds such objects already.
func mayTakeObjects(name string, value any) bool {
	items, isList := value.([]any)
	if entries, isMap := value.(map[string]any); isMap {
		items = slices.Collect(maps.Values(entries))
	}
	isObject := func(item any) bool {
		return kubefields.NestedString(item, "apiVersion") != "" && kubefields.NestedMap(item, "metadata") != nil
	}
	isNamedForObjects := furtherObjectsKey.MatchString(name) || (isList && rawObjectsKey.MatchString(name))
	return isNamedForObjects || slices.ContainsFunc(items, isObject)
}

// needsEntryError means that a chart takes no whole object, but makes one of that kind for each entry of some keys.
type needsEntryError struct {
	kind string
	keys []string
}

func (e needsEntryError) Error() string {
	return "the chart renders one " + e.kind + " for each entry of the " + phrase.AllNamed("key", e.keys, maxKeysRead) + "; add an entry to the app's values"
}

// keysThatMake returns the maps and lists of the values for each entry of which the chart makes an object of the same kind. Such a
// template takes the object's name from the entry. The chart must have been rendered since its parsed templates were last dropped.
func (r *renderedApp) keysThatMake(ctx context.Context, object map[string]any) (keys []string) {
	effective, err := r.Effective()
	if err != nil {
		return nil
	}
	name := itempath.Of(values.PathOf("metadata", "name"))
	for _, file := range r.input.Engine.Parsed.Files() {
		trees, isParsed := r.trees(ctx, file)
		if !isParsed || !strings.Contains(trees.Text(file), "kind: "+kubefields.NestedString(object, "kind")) {
			continue
		}
		for _, key := range templatereads.Of(trees, file, values.AsInFile(effective)).Field(object, name).Ranged {
			if key.Depth == len(name) {
				keys = append(keys, r.shownPath(key.Path))
			}
		}
	}
	return group.Once(keys)
}
