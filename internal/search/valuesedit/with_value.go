package valuesedit

import (
	"errors"
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// withValue returns a copy of root that has the given value at path. It creates missing maps. The value treediff.Absent removes
// what is there.
func withValue(root map[string]any, path values.Path, value any) (map[string]any, error) {
	result, err := withValueBelow(root, path, 0, value)
	edited, _ := result.(map[string]any)
	return edited, err
}

// withValueBelow returns a copy of parent, which lies at path[:depth], with the given value at the rest of the path.
func withValueBelow(parent any, path values.Path, depth int, value any) (any, error) {
	if depth == len(path) {
		return value, nil
	}
	if path[depth].IsIndex {
		return withValueInList(parent, path, depth, value)
	}
	return withValueInMap(parent, path, depth, value)
}

// withValueInList returns a copy of the list at path[:depth], with the given value at the rest of the path.
func withValueInList(list any, path values.Path, depth int, value any) (any, error) {
	items, _ := list.([]any)
	index := path[depth].Index
	if index >= len(items) {
		return nil, errors.New(path[:depth+1].String() + " does not exist; add an item with --append")
	}
	item, err := withValueBelow(items[index], path, depth+1, value)
	copied := slices.Clone(items)
	copied[index] = item
	return slices.DeleteFunc(copied, treediff.IsAbsent), err
}

// withValueInMap returns a copy of the map at path[:depth], with the given value at the rest of the path. A nil parent counts
// as an empty map.
func withValueInMap(parent any, path values.Path, depth int, value any) (any, error) {
	fields, _ := parent.(map[string]any)
	if fields == nil && parent != nil {
		return nil, fmt.Errorf("cannot set %s, because %s is %s and not a map", path, path[:depth], phrase.Type(parent))
	}
	name := path[depth].Key
	field, err := withValueBelow(fields[name], path, depth+1, value)
	copied := maps.Clone(fields)
	if copied == nil {
		copied = map[string]any{}
	}
	if treediff.IsAbsent(field) {
		delete(copied, name)
	} else {
		copied[name] = field
	}
	return copied, err
}
