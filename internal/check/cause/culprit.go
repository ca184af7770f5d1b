package cause

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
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

// renderSearch looks for the key that makes a render fail.
type renderSearch struct {
	App
	bisection
	stop context.CancelFunc
}

func (a App) newSearch(ctx context.Context) renderSearch {
	ctx, stop := context.WithCancel(ctx)
	stopSoon := sync.OnceFunc(func() { time.AfterFunc(afterLimit, stop) })
	without := func(keys []values.Path) effect {
		if len(keys) > 1 && len(keys) <= fewKeys {
			return unknown
		}
		_, err := a.Without(keys...).Documents(ctx)
		if errors.Is(err, limit.ErrLimit) {
			stopSoon()
		}
		if err != nil {
			return remains
		}
		return cured
	}
	return renderSearch{App: a, without: without, isOver: func() bool { return ctx.Err() != nil }, stop: stop}
}

func (s renderSearch) culprit(keys []values.Path) values.Path {
	var switches, others []values.Path
	for _, key := range s.removable(keys) {
		if v, _ := values.Lookup(s.Values, key); v == true || v == false {
			switches = append(switches, key)
		} else {
			others = append(others, key)
		}
	}
	if key := s.among(others); key != nil {
		return key
	}
	return s.among(switches)
}

// Blame is like Culprit for all keys of one layer of the values. If no single leaf is at fault, it tries their parents.
func (a App) Blame(ctx context.Context, layer map[string]any) values.Path {
	s := a.newSearch(ctx)
	defer s.stop()
	var keys []values.Path
	depth := 0
	for _, leaf := range values.Leaves(layer, nil) {
		keys = append(keys, leaf.Path)
		depth = max(depth, len(leaf.Path))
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

// Failure describes a failed render of an app with custom values, and returns the key that causes it or nil. Without a
// key, the finding has no place. The caller sets rule and severity.
func (a App) Failure(ctx context.Context, cause error, showPath func(values.Path) string) (finding.Finding, values.Path) {
	f := finding.Finding{Message: cause.Error(), Next: "correct the values or the chart; until you do, Argo CD cannot sync the app"}
	if !errors.Is(cause, chart.ErrRender) { // After a timeout, each further render would take as long.
		return f, nil
	}
	key := a.Blame(ctx, a.Custom.Values)
	if key != nil {
		f.File = a.Custom.Name
		f.Path = showPath(key)
		f.Line, f.Column = a.Custom.Position(key)
		f.Next = "correct this value; the app renders successfully when the value is removed"
	}
	return f, key
}
