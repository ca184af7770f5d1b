package cause

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxTrials limits the renders that look for the keys of one app. The problems that are left get no key.
const maxTrials = 100

// search looks for the custom keys that cause problems.
type search struct {
	*run
	problems []Problem
	// keys has the custom keys of both states, because a change can also do harm by removing one.
	keys map[string]any
	// effects holds the effect on each problem, for each set of keys that was tried.
	effects map[string][]effect
	left    int
}

// blame sets Custom and Key of the problems.
func (r *run) blame(ctx context.Context, problems []Problem) {
	s := &search{run: r, problems: problems, keys: r.after.custom(), effects: map[string][]effect{}, left: maxTrials}
	if r.before != nil {
		s.keys = values.Merge(r.before.custom(), s.keys)
	}
	if len(s.keys) == 0 {
		return
	}
	top := children(s.keys, nil)
	for i, alone := range s.without(ctx, top) {
		if alone == remains {
			continue
		}
		problems[i].Key = s.key(ctx, i, alone)
		problems[i].Custom = alone == cured || problems[i].Key != nil
	}
}

// key returns the deepest key that causes a problem, or nil. It first tries the one that resembles the field most.
// alone is the effect of removing all keys.
func (s *search) key(ctx context.Context, problem int, alone effect) values.Path {
	likely, score := s.likeliest(s.problems[problem], nil)
	if score >= sameValue {
		removal := s.without(ctx, []values.Path{likely})[problem]
		undecided := removal == unknown || alone == cured // The chart requires the key, or its removal leaves a like problem.
		if removal == cured || undecided && s.reaches(ctx, likely, problem) {
			return likely
		}
	}
	return bisection{
		without: func(keys []values.Path) effect { return s.without(ctx, keys)[problem] },
		below:   func(key values.Path) []values.Path { return s.ranked(problem, key) },
		isOver:  func() bool { return s.left == 0 || ctx.Err() != nil },
	}.among(s.ranked(problem, nil))
}

// without returns the effect on each problem of removing keys.
func (s *search) without(ctx context.Context, keys []values.Path) []effect {
	keys = slices.SortedFunc(slices.Values(keys), values.Path.Compare)
	id := fmt.Sprint(keys)
	if s.effects[id] != nil {
		return s.effects[id]
	}
	effects := make([]effect, len(s.problems))
	s.effects[id] = effects
	others, rendered := s.try(ctx, func(path values.Path, v any) (any, bool) {
		_, isRemoved := slices.BinarySearchFunc(keys, path, values.Path.Compare)
		return v, !isRemoved
	})
	if !rendered {
		return effects
	}
	for i, trace := range traces(s.problems, others) {
		effects[i] = cured
		if trace.Shared() {
			effects[i] = remains
		}
	}
	return effects
}

// reaches reports whether the value of a key ends up in the field of a problem.
func (s *search) reaches(ctx context.Context, key values.Path, problem int) bool {
	others, rendered := s.try(ctx, func(path values.Path, v any) (any, bool) {
		if !slices.Equal(key, path) {
			return v, true
		}
		if _, isText := v.(string); isText {
			return "other", true
		}
		return 1, true
	})
	if !rendered {
		return false
	}
	trace := traces(s.problems, others)[problem]
	return trace.Partner == nil || trace.Rewritten
}

// try returns the app's problems with edited custom values, and whether the chart renders with them.
func (s *search) try(ctx context.Context, edit values.Rewriter) ([]Problem, bool) {
	if s.left == 0 {
		return nil, false
	}
	s.left--
	problems, err := s.vary(ctx, s.problems, func(a *App) {
		a.Values = values.Merge(a.Below, values.Rewrite(a.custom(), edit))
	})
	if errors.Is(err, limit.ErrLimit) { // Each further render can take as long.
		s.left = 0
	}
	return problems, err == nil
}
