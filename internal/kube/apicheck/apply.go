package apicheck

import (
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"
	smdschema "sigs.k8s.io/structured-merge-diff/v6/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// applied returns the object that results from applying a manifest over a live object, which the earlier manifest has
// created. An apply keeps the defaults of the live object, although the new manifest alone would get others.
func applied(live runtime.Object, before, manifest map[string]any, serverSide bool) map[string]any {
	tree, err := runtime.DefaultUnstructuredConverter.ToUnstructured(live)
	if err != nil || before["apiVersion"] != manifest["apiVersion"] {
		return manifest
	}
	// Client-side apply replaces this field whole, so a Deployment can go from RollingUpdate to Recreate.
	if !serverSide && manifest["kind"] == "Deployment" {
		delete(kube.NestedMap(tree, "spec"), "strategy")
	}
	merged := keepDefaults(tree, before, manifest, serverSide)
	if manifest["kind"] == "Secret" {
		keepStringData(merged, before)
	}
	return merged
}

// keepStringData gives a Secret the keys that were in stringData before. The API server has moved them to data, where
// an apply does not remove them.
func keepStringData(secret, before map[string]any) {
	kept := map[string]any{}
	for key, value := range kube.NestedMap(before, "stringData") {
		if kube.Nested[any](secret, "data", key) == nil {
			kept[key] = value
		}
	}
	maps.Copy(kept, kube.NestedMap(secret, "stringData"))
	secret["stringData"] = kept
}

// withoutEmptied returns a value of a manifest with null for each map that has lost all its fields. Server-side apply
// removes such a map, unless it is atomic. List items are paired by their index.
func withoutEmptied(before, value any) any {
	switch v := value.(type) {
	case map[string]any:
		if len(v) == 0 && len(kube.NestedMap(before)) > 0 {
			return nil
		}
		out := make(map[string]any, len(v))
		for key, child := range v {
			out[key] = withoutEmptied(kube.Nested[any](before, key), child)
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

// keepDefaults adds to a manifest the fields that only the live object has. It does not look into lists. Server-side
// apply does not own those fields, so a null in place of their map does not remove them.
func keepDefaults(live, before, manifest map[string]any, serverSide bool) map[string]any {
	out := map[string]any{}
	maps.Copy(out, manifest)
	for key, liveValue := range live {
		value, inManifest := manifest[key]
		_, inBefore := before[key]
		child, isMap := value.(map[string]any)
		isNullForDefaults := serverSide && value == nil && before[key] == nil && len(kube.NestedMap(liveValue)) > 0
		if (!inManifest && !inBefore) || (inManifest && isNullForDefaults) {
			out[key] = liveValue
		} else if isMap {
			out[key] = keepDefaults(kube.NestedMap(live, key), kube.NestedMap(before, key), child, serverSide)
		}
	}
	return out
}

// duplicateKeys returns the list items that server-side apply refuses, because they lack a key or repeat one. The
// errors of structured-merge-diff quote the values of items, so this takes only the schema from that library.
func duplicateKeys(manifest map[string]any, gvk schema.GroupVersionKind) []dryrun.Problem {
	empty := &unstructured.Unstructured{}
	empty.SetGroupVersionKind(gvk)
	typed, err := applyconfigurations.NewTypeConverter(scheme.Scheme).ObjectToTyped(empty)
	if err != nil {
		return nil
	}
	walk := keyWalk{schema: typed.Schema()}
	walk.visit(manifest, typed.TypeRef(), nil)
	return walk.problems
}

type keyWalk struct {
	schema   *smdschema.Schema
	problems []dryrun.Problem
}

func (w *keyWalk) visit(value any, ref smdschema.TypeRef, at values.Path) {
	atom, _ := w.schema.Resolve(ref)
	if m, ok := value.(map[string]any); ok && atom.Map != nil {
		for key, child := range m {
			if field, known := atom.Map.FindField(key); known {
				w.visit(child, field.Type, at.Key(key))
			}
		}
	}
	list, ok := value.([]any)
	if !ok || atom.List == nil {
		return
	}
	seen := map[string]bool{}
	for i, item := range list {
		w.visit(item, atom.List.ElementType, at.Index(i))
		if atom.List.ElementRelationship != smdschema.Associative {
			continue
		}
		key := w.keyOf(item, atom.List)
		if key == "" {
			w.problems = append(w.problems, dryrun.Problem{At: at.Index(i).Key(atom.List.Keys[0]), Message: "required value"})
		} else if seen[key] {
			w.problems = append(w.problems, duplicate(at.Index(i), item, atom.List.Keys))
		}
		seen[key] = true
	}
}

// keyOf returns what identifies a list item. A key field that is missing has its default. It is empty if the
// item has no key at all.
func (w *keyWalk) keyOf(item any, list *smdschema.List) string {
	element, _ := w.schema.Resolve(list.ElementType)
	if len(list.Keys) == 0 || element.Map == nil {
		return fmt.Sprintf("%q", fmt.Sprint(item))
	}
	key := ""
	for _, name := range list.Keys {
		value := kube.Nested[any](item, name)
		if value == nil {
			field, _ := element.Map.FindField(name)
			value = field.Default
		}
		if value != nil {
			key += fmt.Sprintf("%s=%q", name, fmt.Sprint(value))
		}
	}
	return key
}

const repeatedEntry = "the list has this entry twice, which server-side apply refuses"

func duplicate(at values.Path, item any, keys []string) dryrun.Problem {
	if len(keys) > 0 && kube.Nested[any](item, keys[0]) != nil {
		at = at.Key(keys[0])
	}
	return dryrun.Problem{At: at, Message: repeatedEntry, Next: "keep only one of them"}
}
