package apicheck

import (
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// applied returns the object that results from applying manifest over live. before is the earlier manifest, which created
// live. The result keeps the defaults that live already has, even where manifest alone would get other defaults.
func applied(live runtime.Object, before, manifest map[string]any, serverSide bool) map[string]any {
	tree, err := runtime.DefaultUnstructuredConverter.ToUnstructured(live)
	if err != nil || before["apiVersion"] != manifest["apiVersion"] {
		return manifest
	}
	// Client-side apply replaces this field whole, so a Deployment can go from RollingUpdate to Recreate.
	if !serverSide && manifest["kind"] == "Deployment" {
		delete(kubefields.NestedMap(tree, "spec"), "strategy")
	}
	merged := keepDefaults(tree, before, manifest, serverSide)
	if manifest["kind"] == "Secret" {
		keepStringData(merged, before)
	}
	return merged
}

// keepStringData copies the stringData keys of the earlier manifest into the given Secret, unless it sets them itself.
// This imitates the API server: it has moved those keys to data, where an apply does not remove them.
func keepStringData(secret, before map[string]any) {
	kept := map[string]any{}
	for key, value := range kubefields.NestedMap(before, "stringData") {
		if kubefields.Nested[any](secret, "data", key) == nil {
			kept[key] = value
		}
	}
	maps.Copy(kept, kubefields.NestedMap(secret, "stringData"))
	secret["stringData"] = kept
}

// withStoredSource returns the manifest of a claim with the data source that it has dropped, if the API server keeps that.
// The server fills in dataSource and dataSourceRef from each other, and an apply removes only what the earlier manifest had.
func withStoredSource(before, manifest map[string]any) map[string]any {
	if manifest["kind"] != "PersistentVolumeClaim" {
		return manifest
	}
	sourcesOf := func(claim map[string]any) []string {
		return group.Where([]string{"dataSource", "dataSourceRef"}, func(key string) bool { return kubefields.Nested[any](claim, "spec", key) != nil })
	}
	had, spec := sourcesOf(before), maps.Clone(kubefields.NestedMap(manifest, "spec"))
	dropsOnlySource := len(had) == 1 && len(sourcesOf(manifest)) == 0
	if spec == nil || !dropsOnlySource {
		return manifest
	}
	spec[had[0]] = kubefields.Nested[any](before, "spec", had[0])
	claim := maps.Clone(manifest)
	claim["spec"] = spec
	return claim
}

// withoutEmptied returns a copy of a part of a manifest, in which each newly emptied map is null. Server-side apply removes
// such a map, unless it is atomic. before is the same part of the earlier manifest. List items are paired by their index.
func withoutEmptied(before, value any) any {
	switch v := value.(type) {
	case map[string]any:
		if len(v) == 0 && len(kubefields.NestedMap(before)) > 0 {
			return nil
		}
		out := make(map[string]any, len(v))
		for key, child := range v {
			out[key] = withoutEmptied(kubefields.Nested[any](before, key), child)
		}
		return out
	case []any:
		old, _ := before.([]any)
		out := slices.Clone(v)
		for i := range min(len(old), len(v)) {
			out[i] = withoutEmptied(old[i], v[i])
		}
		return out
	}
	return value
}

// keepDefaults returns a copy of the manifest with the live object's defaults added. A live field counts as a default if
// neither this manifest nor the earlier one sets it. Of the lists, only those of containers are searched for defaults.
func keepDefaults(live, before, manifest map[string]any, serverSide bool) map[string]any {
	out := map[string]any{}
	maps.Copy(out, manifest)
	for key, liveValue := range live {
		value, inManifest := manifest[key]
		_, inBefore := before[key]
		child, isMap := value.(map[string]any)
		isDefault := !inManifest && !inBefore
		isNull := inManifest && value == nil
		isMapOfDefaults := before[key] == nil && len(kubefields.NestedMap(liveValue)) > 0
		// Server-side apply does not own a map of defaults, so a null does not remove it.
		survivesNull := serverSide && isNull && isMapOfDefaults
		if isDefault || survivesNull {
			out[key] = liveValue
		} else if isMap {
			out[key] = keepDefaults(kubefields.NestedMap(live, key), kubefields.NestedMap(before, key), child, serverSide)
		} else if containers, isList := value.([]any); isList && (key == "containers" || key == "initContainers") {
			out[key] = keepContainerDefaults(liveValue, before[key], containers, serverSide)
		}
	}
	return out
}

// keepContainerDefaults is keepDefaults for each container that has kept its name and place. The default of imagePullPolicy
// follows the tag of the image. A Pod may change its image, but not that field.
func keepContainerDefaults(live, before any, containers []any, serverSide bool) []any {
	stored, earlier := kubefields.Nested[[]any](live), kubefields.Nested[[]any](before)
	out := slices.Clone(containers)
	for i := range min(len(stored), len(earlier), len(out)) {
		container, isMap := out[i].(map[string]any)
		if isMap && kubefields.NestedString(container, "name") == kubefields.NestedString(earlier[i], "name") {
			out[i] = keepDefaults(kubefields.NestedMap(stored[i]), kubefields.NestedMap(earlier[i]), container, serverSide)
		}
	}
	return out
}

// duplicateKeys returns the list items that server-side apply refuses, because they lack a key or repeat one. The
// errors of structured-merge-diff quote the values of items, so this does not ask that library.
func duplicateKeys(manifest map[string]any, gvk schema.GroupVersionKind) []dryrun.Problem {
	return duplicatesIn(manifest, listFieldsOf(gvk.ToAPIVersionAndKind()), nil)
}

func duplicatesIn(value any, fields map[string]ListField, at values.Path) (problems []dryrun.Problem) {
	for name, field := range fields {
		switch child := kubefields.Nested[any](value, name); {
		case child == nil: // The manifest does not set this field.
		case field.IsList:
			problems = append(problems, duplicateItems(kubefields.Nested[[]any](child), field, at.Key(name))...)
		default:
			problems = append(problems, duplicatesIn(child, field.fields(), at.Key(name))...)
		}
	}
	return problems
}

func duplicateItems(items []any, list ListField, at values.Path) (problems []dryrun.Problem) {
	seen := map[string]bool{}
	for i, item := range items {
		problems = append(problems, duplicatesIn(item, list.fields(), at.Index(i))...)
		if !list.IsUnique {
			continue
		}
		key := itemKey(item, list)
		if key == "" { // The item has none of the fields that identify it, such as name.
			problems = append(problems, dryrun.Problem{At: at.Index(i).Key(list.Keys[0]), Message: "required value"})
		} else if seen[key] {
			problems = append(problems, duplicate(at.Index(i), item, list.Keys))
		}
		seen[key] = true
	}
	return problems
}

// itemKey returns a string that identifies an item in its list: the values of the key fields or, if the list has no keys,
// the item itself. A missing key field counts with its default. itemKey returns "" if no key field has a value or a
// default.
func itemKey(item any, list ListField) string {
	if len(list.Keys) == 0 {
		return fmt.Sprintf("%q", fmt.Sprint(item))
	}
	key := ""
	for _, name := range list.Keys {
		value := kubefields.Nested[any](item, name)
		if value == nil {
			value = list.Defaults[name]
		}
		if value != nil {
			key += fmt.Sprintf("%s=%q", name, fmt.Sprint(value))
		}
	}
	return key
}

func duplicate(at values.Path, item any, keys []string) dryrun.Problem {
	if len(keys) > 0 && kubefields.Nested[any](item, keys[0]) != nil {
		at = at.Key(keys[0])
	}
	return dryrun.Problem{
		Code: apitypes.RepeatedEntry, At: at,
		Message: "the list has this entry twice, which server-side apply refuses", Next: "keep only one of them",
	}
}
