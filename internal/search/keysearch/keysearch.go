// Package keysearch finds the edits of a chart's values that give its objects some wanted fields. It knows nothing about
// any chart: it asks the object's template which keys it reads at each field, gives each of these keys another marker,
// looks where the markers arrive, and proves the edits by a render.
//
// Keys that have a value are tried first, because setting a new key can disable another: some charts ignore image.tag once
// image.digest is set. Some keys take effect only after another key is set, so the search is repeated on top of the edits so
// far.
package keysearch

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/search/templatereads"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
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
	// Trees returns the parsed templates of the chart. It reports false if they lack the named template file.
	Trees func(ctx context.Context, template string) (helmengine.Trees, bool)
	// Edited returns the app after some edits. Its error means that the app does not take them.
	Edited func(ctx context.Context, edits []valuesedit.ItemEdit) (Trial, error)
	// Bulk is nil unless one change is made to many fields, as when all images move to a mirror.
	Bulk *Bulk
}

// Trial is an app after some edits.
type Trial struct {
	Supplied map[string]any
	// Render is like that of the Release, but an edit of a chart's values.yaml gives another chart.
	Render func(context.Context, map[string]any) ([]manifest.Text, error)
}

// Bulk makes a search set each field that it can, even if it misses others of the same object. The search then prefers one
// key for many fields to the key that sets each field today.
type Bulk struct {
	// Check returns an error if the edits must not change an object in this way. For a new object, before is nil.
	Check func(before, after map[string]any) error
}

// Want is an object as it is rendered, and as it should be.
type Want struct {
	ID            manifest.ID
	Before, After map[string]any
	// Only holds the wanted changes, if they are not simply all differences between Before and After.
	Only []treediff.Change
	// Template is the chart's file that renders the object.
	Template string
	// Shown is Before with masks for secrets and random fields, or nil. The search copies no masked field into an override.
	Shown map[string]any
	// IsExact is true if the user has given After, and not only some fields. An empty map or list then differs from a missing field,
	// unless the API server stores both alike.
	IsExact bool
}

// Result holds the edits for each wanted object that can get all its fields.
type Result struct {
	Edits []valuesedit.ItemEdit
	// Misses holds the fields of the other objects that no edit was found for.
	Misses []Miss
	// Others holds the further objects that the edits change, apart from their checksum annotations.
	Others []manifest.ID
}

// Miss is a field that no edit was found for.
type Miss struct {
	Object manifest.ID
	Field  treediff.Path
	// Place is where the template has the field.
	Place templatereads.Place
	// Switch keeps the keys from the field while it is IsOn. Instead holds the keys that apply until then.
	Switch  values.Path
	IsOn    bool
	Instead []values.Path
	// Key reaches the field, but does not give it the wanted value. Err may say why.
	Key treediff.Path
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
	templates map[string]*templatereads.Template

	goals []*goal
	marks map[string]*mark // The key is the place that a mark is put at.
	// rendered holds each set of marks that a render has had.
	rendered map[string]bool
	numbers  marker.Numbers
	renders  int
	parsed   map[string][]manifest.Object // The key is the text of a document.
}

func (r Release) newSearch(wants []Want) *search {
	s := &search{Release: r, parsed: map[string][]manifest.Object{}}
	s.startFrom(withoutPrivate(values.AsInFile(r.Effective)))
	for _, want := range wants {
		// Markers are made of numbers, which must not occur in the object already.
		s.numbers.Avoid(want.Before)
	}
	return s
}

// startFrom gives the search its effective values, and drops what it knows of earlier ones.
func (s *search) startFrom(effective map[string]any) {
	s.effective = effective
	s.nodes = nil
	s.leaves = nil
	s.named = map[string][]node{}
	s.templates = map[string]*templatereads.Template{}
	s.marks = map[string]*mark{}
	s.rendered = map[string]bool{}
	s.addNodes(effective, nil)
}

// Find searches for the edits that give each object all its wanted fields. Its error is that of the context.
func (r Release) Find(ctx context.Context, wants []Want) (Result, error) {
	s := r.newSearch(wants)
	for _, want := range wants {
		s.goals = append(s.goals, goalsOf(want)...)
	}
	for _, g := range s.goals {
		g.isInBulk = r.Bulk != nil
	}
	if len(s.goals) == 0 {
		return Result{}, nil
	}
	s.explore(ctx)
	chosen := s.choose(ctx)
	missed := slices.DeleteFunc(slices.Clone(s.goals), func(g *goal) bool { return g.miss == nil })
	stopped := s.isOver()
	s.findSwitches(ctx, missed)
	result := Result{Edits: chosen.edits, Others: s.others(chosen)}
	for _, g := range missed {
		g.miss.Stopped = stopped
		g.miss.Place = g.read.Place
		result.Misses = append(result.Misses, *g.miss)
	}
	return result, ctx.Err()
}

// Lacks returns the path of each wanted change that the object in documents does not have.
func (w Want) Lacks(documents []manifest.Text) (fields []treediff.Path) {
	s := &search{parsed: map[string][]manifest.Object{}}
	object := s.objectIn(documents, w.ID)
	for _, g := range goalsOf(w) {
		if !g.isMetBy(object) {
			fields = append(fields, g.Path)
		}
	}
	return fields
}

func (s *search) isOver() bool { return s.renders >= MaxRenders }
