package appedit

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// applyToMerged is like apply, for the merged values of all layers. The returned app has those as its only layer, without a text.
// The editor parses its text in each step, so that text has only the values that the request depends on.
func applyToMerged(ctx context.Context, a App, request valuesedit.Request) (_ App, _ *valuesedit.Edit, err error) {
	near, others := splitAt(a.Supplied(), withSubchartSwitches(a, request.DependsOn()))
	text := []byte{} // An empty map would be written as {}, and all that is added to it on the same line.
	if len(near) > 0 {
		text, err = values.Marshal(near)
		if err != nil {
			return App{}, nil, err
		}
	}
	a.Layers = []Layer{{File: a.EditFile, Text: text}}
	wanted, applied, err := apply(ctx, a, request)
	if inText, hasPlace := errors.AsType[*values.Error](err); hasPlace && inText.Name == a.EditFile {
		return App{}, nil, errors.New(inText.Message) // No file has that line.
	}
	if err != nil {
		return App{}, nil, err
	}
	merged := *wanted.Custom()
	merged.Values = values.Merge(others, merged.Values)
	return wanted.withLayer(0, nil, &merged), applied, nil
}

// splitAt divides a tree into two that merge to it. The first has the values at or below some keys, each value on the way to a key
// that is no map, and the key "global" of each map on the way. Neither has a map that has become empty.
func splitAt(tree map[string]any, keys []values.Path) (near, others map[string]any) {
	isWhole := slices.ContainsFunc(keys, func(key values.Path) bool { return len(key) == 0 })
	if isWhole {
		return tree, nil
	}
	below := map[string][]values.Path{"global": {nil}}
	for _, key := range keys {
		below[key[0].Key] = append(below[key[0].Key], key[1:])
	}
	near, others = map[string]any{}, map[string]any{}
	for name, value := range tree {
		inner, _ := value.(map[string]any)
		switch {
		case below[name] == nil:
			others[name] = value
		case len(inner) == 0:
			near[name] = value
		default:
			innerNear, innerOthers := splitAt(inner, below[name])
			if len(innerNear) > 0 {
				near[name] = innerNear
			}
			if len(innerOthers) > 0 {
				others[name] = innerOthers
			}
		}
	}
	return near, others
}
