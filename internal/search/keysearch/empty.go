package keysearch

import (
	"bytes"
	"encoding/json"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file tells an empty map or list from a missing field. An empty selector selects everything, and a missing one nothing.

// withWholeEmptied replaces the removals that empty a map or a list by one change of that whole field, if it matters whether the
// field is empty or missing afterwards. An edit that removes the last entry can leave either.
func withWholeEmptied(changes []treediff.Change, before, after map[string]any) (whole []treediff.Change) {
	for _, c := range changes {
		parent := parentOf(c.Path)
		isEmptied := len(parent) > 0 && values.IsEmpty(treediff.At(after, parent))
		if !isEmptied {
			whole = append(whole, c)
			continue
		}
		var empty any = map[string]any{}
		if treediff.IsItem(c.Path) {
			empty = []any{}
		}
		if differsFromMissing(after, parent, empty) {
			c = treediff.Change{Path: parent, Before: treediff.At(before, parent), After: treediff.At(after, parent)}
		}
		isRepeated := slices.ContainsFunc(whole, func(other treediff.Change) bool { return isSamePath(other.Path, parent) })
		if !isRepeated {
			whole = append(whole, c)
		}
	}
	return whole
}

func isSamePath(a, b treediff.Path) bool { return itempath.String(a) == itempath.String(b) }

// differsFromMissing reports whether the API server stores an object differently if a field has an empty value than if the field is
// missing. It stores a custom resource as it comes, apart from its metadata.
func differsFromMissing(object map[string]any, field treediff.Path, empty any) bool {
	at, err := itempath.Resolve(object, field)
	if err != nil || treediff.IsItem(field) || field[0].Key == "metadata" {
		return false
	}
	withField, isBuiltIn := storedForm(withValue(object, at, empty))
	withoutField, _ := storedForm(withValue(object, at, nil))
	return !isBuiltIn || !bytes.Equal(withField, withoutField)
}

// withValue returns a copy of an object with a value at a path that ends in a key.
func withValue(object map[string]any, at values.Path, value any) map[string]any {
	copied := values.Copy(object)
	if parent := kubefields.NestedMap(values.At(copied, at[:len(at)-1])); parent != nil {
		parent[at[len(at)-1].Key] = value
	}
	return copied
}

// storedForm returns an object as its Go type prints it, and reports whether it is a valid object of a built-in kind.
func storedForm(object map[string]any) (_ []byte, isBuiltIn bool) {
	kind := schema.FromAPIVersionAndKind(kubefields.NestedString(object, "apiVersion"), kubefields.NestedString(object, "kind"))
	typed, _ := apitypes.New(kind, 0)
	text, err := json.Marshal(object)
	if typed == nil || err != nil || json.Unmarshal(text, typed) != nil {
		return nil, false
	}
	stored, err := json.Marshal(typed)
	return stored, err == nil
}
