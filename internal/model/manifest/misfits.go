package manifest

import (
	"github.com/argoproj/argo-cd/gitops-engine/v3/pkg/utils/kube/scheme"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// normaliseAroundMisfits gives an object the defaults and the spelling that it would have without its misfits: the fields
// that the Go type of its kind lacks or cannot hold. One is enough to keep gitops-engine from normalising anything.
func normaliseAroundMisfits(object *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	typed, err := scheme.Scheme.New(object.GroupVersionKind())
	if err != nil {
		return object, nil //nolint:nilerr // a custom resource has no Go type
	}
	misfits := apitypes.Decode(object.Object, typed)
	if len(misfits) == 0 {
		return object, nil
	}
	rest := object.DeepCopy()
	for _, m := range misfits {
		remove(rest.Object, m.At)
	}
	rest, err = canonical(rest)
	if err != nil {
		return nil, err
	}
	form, err := normalised(rest, rest)
	if err != nil {
		return nil, err
	}
	for _, m := range misfits {
		value, _ := values.Lookup(object.Object, m.At)
		put(form.live, m.At, value)
	}
	return &unstructured.Unstructured{Object: form.live}, nil
}

// remove deletes a field that exists. A list keeps null in the place of an item.
func remove(object map[string]any, at values.Path) {
	if len(at) == 0 {
		return
	}
	parent := any(object)
	if len(at) > 1 {
		parent, _ = values.Lookup(object, at[:len(at)-1])
	}
	last := at[len(at)-1]
	switch parent := parent.(type) {
	case map[string]any:
		delete(parent, last.Key)
	case []any:
		parent[last.Index] = nil
	}
}

// put sets a value below a parent, and returns the parent. It adds the maps and list items that are missing.
func put(parent any, at values.Path, value any) any {
	if len(at) == 0 {
		return value
	}
	step := at[0]
	if step.IsIndex {
		items, _ := parent.([]any)
		for len(items) <= step.Index {
			items = append(items, nil)
		}
		items[step.Index] = put(items[step.Index], at[1:], value)
		return items
	}
	fields, _ := parent.(map[string]any)
	if fields == nil {
		fields = map[string]any{}
	}
	fields[step.Key] = put(fields[step.Key], at[1:], value)
	return fields
}
