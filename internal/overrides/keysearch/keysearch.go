// Package keysearch finds the edits of a chart's values that give its objects some wanted fields. It knows nothing about
// any chart: it gives each likely key another marker, looks where the markers arrive, and proves the edits by a render.
package keysearch

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	// MaxRenders limits the renders of one search.
	MaxRenders = 120
	// MaxFields is the most fields of one object that a caller should ask for.
	MaxFields = 200
)

var errStopped = errors.New("too many renders")

// Release is a chart with its values.
type Release struct {
	marker.Release
	// Templates returns the text of each template that contains a word.
	Templates func(word string) []string
	// Subcharts holds the key of each subchart, at any depth.
	Subcharts []values.Path
	// Edited returns the supplied values after some edits. Its error means that the app does not take them.
	Edited func(ctx context.Context, edits []customedit.ItemEdit) (map[string]any, error)
}

// Want is an object as it is rendered, and as it should be.
type Want struct {
	ID            manifest.ID
	Before, After map[string]any
	// Shown is Before with masks for secrets and random fields, or nil. The search copies no masked field into an override.
	Shown map[string]any
}

// Result holds the edits for each wanted object that can get all its fields.
type Result struct {
	Edits []customedit.ItemEdit
	// Misses holds the fields of the other objects that no edit was found for.
	Misses []Miss
	// Others holds the further objects that the edits change, apart from their checksum annotations.
	Others []manifest.ID
}

// Miss is a field that no edit was found for. If it has only Object and Field, no key reaches the field.
type Miss struct {
	Object manifest.ID
	Field  merge.Path
	// Switch keeps the keys from the field while it is IsOn. Instead holds the keys that apply until then.
	Switch  values.Path
	IsOn    bool
	Instead []values.Path
	// Key reaches the field, but does not give it the wanted value. Err may say why.
	Key merge.Path
	Err error
	// Stopped is true if the search ended at MaxRenders.
	Stopped bool
}

type search struct {
	Release
	// effective is Release.Effective with the types of a parsed file, and nodes holds each of its keys.
	effective map[string]any
	nodes     []node
	leaves    []itempath.Leaf   // It is nil until a key is looked for by its value.
	named     map[string][]node // It holds the keys that fit the name of a field.
	mentions  []mentions        // It is nil until a template-only key is looked for.

	goals   []*goal
	marks   map[string]*mark // The key is the place that a mark is put at.
	numbers marker.Numbers
	renders int
	parsed  map[string][]manifest.Object // The key is the text of a document.
}

func (r Release) newSearch(wants []Want) *search {
	s := &search{Release: r, named: map[string][]node{}, marks: map[string]*mark{}, parsed: map[string][]manifest.Object{}}
	s.effective = withoutPrivate(tree.AsInFile(r.Effective))
	s.addNodes(s.effective, nil)
	for _, want := range wants {
		// Markers are made of numbers, which must not occur in the object already.
		s.numbers.Avoid(want.Before)
	}
	return s
}

// Find searches for the edits that give each object all its wanted fields. Its error is that of the context.
func (r Release) Find(ctx context.Context, wants []Want) (Result, error) {
	s := r.newSearch(wants)
	for _, want := range wants {
		s.goals = append(s.goals, goalsOf(want)...)
	}
	if len(s.goals) == 0 {
		return Result{}, nil
	}
	s.explore(ctx, len(wants) > 1)
	chosen := s.choose(ctx)
	missed := slices.DeleteFunc(slices.Clone(s.goals), func(g *goal) bool { return g.miss == nil })
	stopped := s.isOver()
	s.findSwitches(ctx, missed)
	result := Result{Edits: chosen.edits, Others: s.others(chosen)}
	for _, g := range missed {
		g.miss.Stopped = stopped
		result.Misses = append(result.Misses, *g.miss)
	}
	return result, ctx.Err()
}

// Lacks returns the path of the first wanted change that the object in documents does not have. It returns nil if the
// object has all wanted changes.
func (w Want) Lacks(documents []manifest.Text) merge.Path {
	s := &search{parsed: map[string][]manifest.Object{}}
	object := s.objectIn(documents, w.ID)
	for _, g := range goalsOf(w) {
		if !g.isMetBy(object) {
			return g.Path
		}
	}
	return nil
}

func (s *search) isOver() bool { return s.renders >= MaxRenders }

// explore renders the chart with markers, in several rounds, to find the options of each goal. The first rounds try keys
// by their names. The later rounds run only for the goals that still lack a good option.
func (s *search) explore(ctx context.Context, hasSeveralObjects bool) {
	s.markRound(ctx, s.goals, s.byName)
	// The key of one object can hide a key that all objects share, so try the shared keys again.
	if hasSeveralObjects {
		s.markRound(ctx, s.goals, func(g *goal) []*probe { return g.probesWith(mayBeHidden) })
	}
	// Add the keys whose current value occurs in the field.
	withValues := func(g *goal) []*probe { return slices.Concat(g.probesWith(isAccepted), s.byValue(g)) }
	s.markRound(ctx, s.open(lacksExactPart), withValues)
	// The marker of an empty key for all workloads can hide the marker of the workload's own key.
	mayHideOwnKey := func(g *goal) bool { return !g.hasExactOption() && len(g.sources) > 0 }
	s.markRound(ctx, s.open(mayHideOwnKey), func(g *goal) []*probe {
		// So try again without the empty keys whose markers have reached a field.
		return g.probesWith(func(m *mark) bool { return m.isSet || !m.arrived })
	})
	s.markRound(ctx, s.open(needsLastResort), s.lastResorts)
	for _, g := range s.goals {
		g.addUntestedOptions()
		g.keepBestOptions()
	}
}

// hasExactOption reports whether the goal has an option whose markers appeared only at wanted fields.
func (g *goal) hasExactOption() bool {
	return slices.ContainsFunc(g.options, func(o option) bool { return o.sideEffects == 0 })
}

// open returns the goals for which isOpen is true.
func (s *search) open(isOpen func(*goal) bool) []*goal {
	return slices.DeleteFunc(slices.Clone(s.goals), func(g *goal) bool { return !isOpen(g) })
}

func lacksOption(g *goal) bool { return len(g.options) == 0 }

func needsLastResort(g *goal) bool {
	isInexactImage := g.isImage() && lacksExactPart(g)
	return lacksOption(g) || isInexactImage
}

// lacksExactPart reports whether the goal's field has a scalar now, and the goal has no option that changes only wanted
// fields.
func lacksExactPart(g *goal) bool { return isScalar(g.Before) && !g.hasExactOption() }
