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
		field := emptiedBy(c, after)
		switch {
		case field == nil:
			whole = append(whole, c)
		case !slices.ContainsFunc(whole, func(other treediff.Change) bool { return isSamePath(other.Path, field) }):
			whole = append(whole, treediff.Change{Path: field, Before: treediff.At(before, field), After: treediff.At(after, field)})
		}
	}
	return whole
}

// emptiedBy returns the field that a change leaves empty or missing in the wanted object, if that difference matters. It also matters
// if the field is the only content of one for which it does, as matchLabels is of a selector. It returns nil otherwise.
func emptiedBy(c treediff.Change, after map[string]any) treediff.Path {
	field := parentOf(c.Path)
	if len(field) > 0 && treediff.IsAbsent(treediff.At(after, field)) { // A list goes with its items.
		if differsFromMissing(after, field, []any{}) && !values.IsEmpty(treediff.At(after, parentOf(field))) {
			return field
		}
		field = parentOf(field)
	}
	for around := field; len(around) > 0 && isHollow(treediff.At(after, around)); around = parentOf(around) {
		if differsFromMissing(after, around, treediff.At(after, around)) && values.IsEmpty(treediff.At(after, field)) {
			return field
		}
	}
	return nil
}

// isStoredAlike reports whether a change only adds or removes an empty field that makes no difference to the API server, such as
// env: []. An edit that removes the last item can leave either form, so the same request would otherwise never be done.
func isStoredAlike(c treediff.Change, before, after map[string]any) bool {
	switch {
	case treediff.IsItem(c.Path):
		return false
	case treediff.IsAbsent(c.After):
		return isHollow(c.Before) && !differsFromMissing(before, c.Path, c.Before)
	case treediff.IsAbsent(c.Before):
		return isHollow(c.After) && !differsFromMissing(after, c.Path, c.After)
	}
	return false
}

// isHollow reports whether a value is empty, or is a map that has only such values.
func isHollow(value any) bool {
	return !slices.ContainsFunc(values.Leaves(value, nil), func(leaf values.Leaf) bool { return !values.IsEmpty(leaf.Value) })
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
