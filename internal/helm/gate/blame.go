package gate

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxTrials limits the renders that look for the keys of one app. The problems that are left get no key.
const maxTrials = 100

// effect is what the removal of custom keys does to a problem.
type effect int

const (
	unknown effect = iota // The chart does not render without the keys.
	remains
	cured
)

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
	return s.among(ctx, problem, s.ranked(problem, nil))
}

// among bisects keys of one parent, and then descends into the key without which the problem is gone.
func (s *search) among(ctx context.Context, problem int, keys []values.Path) values.Path {
	if len(keys) == 0 || s.left == 0 || ctx.Err() != nil {
		return nil
	}
	removal := s.without(ctx, keys)[problem]
	if removal == remains {
		return nil
	}
	if len(keys) > 1 {
		if key := s.among(ctx, problem, keys[:len(keys)/2]); key != nil {
			return key
		}
		return s.among(ctx, problem, keys[len(keys)/2:])
	}
	deeper := s.among(ctx, problem, s.ranked(problem, keys[0]))
	if deeper == nil && removal == cured {
		return keys[0]
	}
	return deeper
}

// without returns the effect on each problem of removing keys.
func (s *search) without(ctx context.Context, keys []values.Path) []effect {
	id := fmt.Sprint(slices.SortedFunc(slices.Values(keys), values.Path.Compare))
	if s.effects[id] != nil {
		return s.effects[id]
	}
	effects := make([]effect, len(s.problems))
	s.effects[id] = effects
	others, rendered := s.try(ctx, func(path values.Path, v any) (any, bool) {
		return v, !slices.ContainsFunc(keys, func(key values.Path) bool { return slices.Equal(key, path) })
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
func (s *search) try(ctx context.Context, edit tree.Edit) ([]Problem, bool) {
	if s.left == 0 {
		return nil, false
	}
	s.left--
	problems, err := s.vary(ctx, func(a *App) {
		a.Values = values.Merge(a.Below, tree.Rewrite(a.custom(), edit))
	})
	if errors.Is(err, limit.ErrLimit) { // Each further render can take as long.
		s.left = 0
	}
	return problems, err == nil
}
