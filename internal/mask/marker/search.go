// Package marker finds the values of a chart that reach a Secret. It renders the chart with markers in place of values,
// and looks whether the data of a Secret changes. So it does not matter how a template indents, encodes or hashes a value.
package marker

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Release is a chart with its values.
type Release struct {
	// Supplied holds the values that the user gives. Effective adds the defaults of the chart and its subcharts.
	Supplied, Effective map[string]any
	// Render renders the chart with other supplied values. It should skip the schema, and give the same output for the
	// same input: a Secret that changes by itself makes each value a secret.
	Render func(ctx context.Context, supplied map[string]any) ([]manifest.Text, error)
	// Rendered is what Render gives for the supplied values.
	Rendered []manifest.Text
}

// maxRenders limits the renders of one search. It is enough for about 30 secrets, or for 5 among 1,000 values.
const maxRenders = 100

var errTooManyRenders = errors.New("too many renders")

type search struct {
	Release
	renders int
	cache   dataCache
	data    []string // of the render without markers
}

// Secrets returns the candidates that reach the data of a Secret, or of a Secret template in another object. The
// candidates must be from Values(r.Effective). If none of them does, that takes one or two renders, and none without a Secret.
//
// A part of a rendered image is no secret. A candidate that cannot be tested counts as a secret: the chart rejects all its
// markers, the search is at its limit, or ctx is done.
func (r Release) Secrets(ctx context.Context, candidates []Value) []Value {
	if len(candidates) == 0 {
		return nil
	}
	s := &search{Release: r, cache: dataCache{}}
	var err error
	s.data, err = s.cache.read(r.Rendered)
	if err != nil {
		return candidates
	}
	if len(s.data) == 0 {
		return nil
	}
	var secrets, open []Value
	for _, v := range candidates {
		if s.holdsVerbatim(v) {
			secrets = append(secrets, v)
		} else {
			open = append(open, v)
		}
	}
	copies, open := s.splitCopies(ctx, open)
	return r.withoutImages(slices.Concat(secrets, copies, s.bisect(ctx, open)))
}

// holdsVerbatim reports whether a Secret has the very text of a value, and cannot have it by chance.
func (s *search) holdsVerbatim(v Value) bool {
	text := strings.TrimSpace(v.Text())
	return slices.ContainsFunc(s.data, func(entry string) bool { return strings.Contains(entry, text) }) && len(mask.Tokens(text)) > 0
}

// bisect returns the secrets among a group of values. It clears the whole group if marking it changes no Secret.
func (s *search) bisect(ctx context.Context, group []Value) []Value {
	switch {
	case len(group) == 0:
		return nil
	case len(group) == 1 && s.isSecret(ctx, group[0]):
		return group
	case len(group) == 1:
		return nil
	}
	data, err := s.dataWith(ctx, bestMarkers(group)...)
	if err == nil && slices.Equal(data, s.data) {
		return nil
	}
	middle := len(group) / 2
	return slices.Concat(s.bisect(ctx, group[:middle]), s.bisect(ctx, group[middle:]))
}

// isSecret tests one value. A value that is written to a Secret gives other data for each marker. One that a condition
// only compares does not: two markers take the same branch, or one of them takes that of the original.
func (s *search) isSecret(ctx context.Context, v Value) bool {
	for _, pair := range v.markers() {
		first, err := s.dataWith(ctx, marked{v, pair[0]})
		switch {
		case err != nil:
			continue
		case slices.Equal(first, s.data):
			return false
		case len(pair) == 1 || !v.canSwitch():
			return true
		}
		second, err := s.dataWith(ctx, marked{v, pair[1]})
		return err != nil || !slices.Equal(second, first) && !slices.Equal(second, s.data)
	}
	return true
}

func bestMarkers(group []Value) []marked {
	out := make([]marked, len(group))
	for i, v := range group {
		out[i] = marked{v, v.markers()[0][0]}
	}
	return out
}

func (s *search) dataWith(ctx context.Context, markers ...marked) ([]string, error) {
	documents, err := s.renderWith(ctx, markers)
	if err != nil {
		return nil, err
	}
	return s.cache.read(documents)
}

func (s *search) renderWith(ctx context.Context, markers []marked) ([]manifest.Text, error) {
	if s.renders == maxRenders {
		return nil, errTooManyRenders
	}
	if err := ctx.Err(); err != nil {
		return nil, err
	}
	s.renders++
	supplied := s.Supplied
	markers = slices.DeleteFunc(slices.Clone(markers), s.isInReplacedList)
	if len(markers) > 0 {
		supplied, _ = put(supplied, s.Effective, 0, markers).(map[string]any)
	}
	return s.Render(ctx, supplied)
}

// isInReplacedList reports whether a value is an item of a lower layer's list that a higher layer has shortened or replaced.
// It then has no place for a marker, and reaches no object.
func (s *search) isInReplacedList(m marked) bool {
	_, isSupplied := values.LookupInAny(s.Supplied, m.Path)
	_, isEffective := values.LookupInAny(s.Effective, m.Path)
	isInList := slices.ContainsFunc(m.Path, func(step values.Step) bool { return step.IsIndex })
	return isInList && !isSupplied && !isEffective
}
