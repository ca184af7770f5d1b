package trial

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// fewKeys is the size of a group whose keys are tried one by one. Removing a whole group can cause another failure,
// which hides the culprit.
const fewKeys = 6

// Culprit returns the one of the keys without which the app renders, or nil if it finds none. Call it after a failed
// render. Booleans come last: switching a feature off also avoids a mistake in that feature's values.
func (a App) Culprit(ctx context.Context, keys []values.Path) values.Path {
	var switches, others []values.Path
	for _, key := range a.removable(keys) {
		if v, _ := values.Lookup(a.Values, key); v == true || v == false {
			switches = append(switches, key)
		} else {
			others = append(others, key)
		}
	}
	if key := a.bisect(ctx, others); key != nil {
		return key
	}
	return a.bisect(ctx, switches)
}

// Blame is like Culprit for all keys of one layer of the values. If no single leaf is at fault, it tries their parents.
func (a App) Blame(ctx context.Context, layer map[string]any) values.Path {
	var keys []values.Path
	depth := 0
	for _, leaf := range values.Leaves(layer, nil) {
		keys, depth = append(keys, leaf.Path), max(depth, len(leaf.Path))
	}
	for level := keys; depth > 0; depth-- {
		if key := a.Culprit(ctx, level); key != nil {
			return key
		}
		level = nil
		for _, key := range keys {
			if len(key) >= depth {
				level = append(level, key[:depth-1])
			}
		}
		level = slices.CompactFunc(level, slices.Equal)
	}
	return nil
}

func (a App) bisect(ctx context.Context, keys []values.Path) values.Path {
	if len(keys) == 0 || ctx.Err() != nil {
		return nil
	}
	if len(keys) == 1 || len(keys) > fewKeys {
		if _, err := a.Render(ctx, keys...); err != nil {
			return nil
		}
	}
	if len(keys) == 1 {
		return keys[0]
	}
	if key := a.bisect(ctx, keys[:len(keys)/2]); key != nil {
		return key
	}
	return a.bisect(ctx, keys[len(keys)/2:])
}
