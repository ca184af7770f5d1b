package trial

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/limit"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// fewKeys is the size of a group whose keys are tried one by one. Removing a whole group can cause another failure,
// which hides the culprit.
const fewKeys = 6

// Culprit returns the one of the keys without which the app renders, or nil if it finds none. Call it after a failed
// render. Booleans come last: switching a feature off also avoids a mistake in that feature's values.
func (a App) Culprit(ctx context.Context, keys []values.Path) values.Path {
	s := a.newSearch(ctx)
	defer s.stop()
	return s.culprit(keys)
}

// afterLimit is how long a search goes on after a render has exceeded a limit. Each such render can take seconds.
const afterLimit = 3 * time.Second

// search looks for a culprit.
type search struct {
	App
	ctx      context.Context
	stop     context.CancelFunc
	stopSoon func()
}

func (a App) newSearch(ctx context.Context) search {
	ctx, stop := context.WithCancel(ctx)
	return search{App: a, ctx: ctx, stop: stop, stopSoon: sync.OnceFunc(func() { time.AfterFunc(afterLimit, stop) })}
}

func (s search) culprit(keys []values.Path) values.Path {
	var switches, others []values.Path
	for _, key := range s.removable(keys) {
		if v, _ := values.Lookup(s.Values, key); v == true || v == false {
			switches = append(switches, key)
		} else {
			others = append(others, key)
		}
	}
	if key := s.bisect(others); key != nil {
		return key
	}
	return s.bisect(switches)
}

// Blame is like Culprit for all keys of one layer of the values. If no single leaf is at fault, it tries their parents.
func (a App) Blame(ctx context.Context, layer map[string]any) values.Path {
	s := a.newSearch(ctx)
	defer s.stop()
	var keys []values.Path
	depth := 0
	for _, leaf := range values.Leaves(layer, nil) {
		keys, depth = append(keys, leaf.Path), max(depth, len(leaf.Path))
	}
	for level := keys; depth > 0; depth-- {
		if key := s.culprit(level); key != nil {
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

func (s search) bisect(keys []values.Path) values.Path {
	if len(keys) == 0 || s.ctx.Err() != nil {
		return nil
	}
	if len(keys) == 1 || len(keys) > fewKeys {
		_, err := s.Render(s.ctx, keys...)
		if errors.Is(err, limit.ErrLimit) {
			s.stopSoon()
		}
		if err != nil {
			return nil
		}
	}
	if len(keys) == 1 {
		return keys[0]
	}
	if key := s.bisect(keys[:len(keys)/2]); key != nil {
		return key
	}
	return s.bisect(keys[len(keys)/2:])
}
