// Package linesearch finds the lines of manifests, patches and kustomizations that give an object its fields, and edits them. It
// has two rules. A field that exists is changed where it is set: the search tries the scalars that equal its value, the one with
// the most similar path first. A field is added or removed in the manifest that declares its object. Only a render proves either.
package linesearch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// MaxRenders limits the renders for one field.
const MaxRenders = 20

// MaxFields limits the fields of one search, since each takes a render of the whole app.
const MaxFields = 300

// Texts holds the content of files by their names.
type Texts = map[string][]byte

// App is the files of an app, with a function to render them.
type App struct {
	// Files holds those that can set a field. Objects is what they render to.
	Files   Texts
	Objects []manifest.Text
	// Render returns the objects that the app has if some files have other texts.
	Render func(ctx context.Context, edited Texts) ([]manifest.Text, error)
	// Kustomization is the file that can get an entry in images or replicas, or "".
	Kustomization string
	// Access says whether a file may be edited. Only Find calls it.
	Access func(file string) Access
}

// Access is the right to edit a file.
type Access int

// The kinds of access.
const (
	Own Access = iota
	// Joint is for a file that other apps read, which are all edited too.
	Joint
	// Shared is for a file that further apps read. An entry of the kustomization may override it.
	Shared
	// Closed is for a file that is never written, such as an encrypted one.
	Closed
)

// Place is a value in a file.
type Place struct {
	File         string
	Line, Column int
	// Path is that of the value in its document, and Value what stands there.
	Path  merge.Path
	Value any
}

// Result holds the edits for each wanted object that can get all its fields.
type Result struct {
	Edited Texts
	Misses []Miss
	// Others holds the further objects that change.
	Others []manifest.ID
}

// Miss is a field that no edit was found for.
type Miss struct {
	Object manifest.ID
	Field  merge.Path
	// Blocked is a place that would give the field its value, but whose file may not be edited. It can be nil.
	Blocked *Place
	// Err says why the likeliest place could not be edited, or is ErrStopped. It can be nil.
	Err error
}

// ErrStopped means that further places were left after MaxRenders.
var ErrStopped = errors.New("the search has stopped")

// state is an app after some edits. Nothing modifies a state.
type state struct {
	*App
	edited  Texts
	objects []manifest.Text
}

// candidate is one edit that may change a field.
type candidate struct {
	// places holds the values that it writes. The first is the one that a report names.
	places []place
	// isOverride is true if the candidate adds to a kustomization what another file has, and renames if it changes an image's name.
	isOverride, renames bool
	rank                int
}

// Find searches for the edits that give each object all its wanted fields. With eachField, it keeps those of an object that
// misses others. It fails for more than MaxFields, and with the context.
func (a App) Find(ctx context.Context, wants []keysearch.Want, eachField bool) (Result, error) {
	fields := 0
	for _, want := range wants {
		fields += len(want.Fields())
	}
	if fields > MaxFields {
		return Result{}, fmt.Errorf("the command changes %d of its fields, and the limit is %d; name fewer objects at once", fields, MaxFields)
	}
	var result Result
	current := state{App: &a, objects: a.Objects}
	for _, want := range wants {
		next, missed := current, len(result.Misses)
		for _, change := range stepsOf(want) {
			var miss *Miss
			next, miss = next.reach(ctx, want, change)
			if miss != nil {
				result.Misses = append(result.Misses, *miss)
			}
		}
		if eachField || len(result.Misses) == missed {
			current = next
		}
	}
	result.Edited = current.edited
	differences, _ := manifest.Compare(a.Objects, current.objects) // The preview reports a document that is no object.
	for _, d := range differences {
		isWanted := slices.ContainsFunc(wants, func(w keysearch.Want) bool { return w.ID == d.Object })
		if !isWanted && !slices.Contains(result.Others, d.Object) {
			result.Others = append(result.Others, d.Object)
		}
	}
	return result, ctx.Err()
}

// reach returns the state with one more change of an object, or else the same state and the reason.
func (s state) reach(ctx context.Context, want keysearch.Want, c merge.Change) (state, *Miss) {
	want.Only = []merge.Change{c}
	if want.Lacks(s.objects) == nil { // An earlier edit has set this field too.
		return s, nil
	}
	object := s.object(want.ID)
	miss := &Miss{Object: want.ID, Field: c.Path}
	candidates := s.candidatesFor(object, c, want.After)
	// Another overlay may name the image of a joint base in its own images, so an override is safer for a new name.
	isLastResort := func(option candidate) bool { return option.renames && s.Access(option.places[0].file) == Joint }
	var lastResort *state
	for i, option := range candidates {
		isFound := miss.Blocked != nil || lastResort != nil
		mayOverride := lastResort != nil || (isFound && s.Access(miss.Blocked.File) == Shared)
		switch {
		case option.isOverride && !mayOverride, ctx.Err() != nil:
			continue
		case !option.isOverride && i >= MaxRenders:
			miss.Err = ErrStopped
			continue
		case !option.isOverride && isFound && merge.IsScalar(c.Before): // Only one place sets it.
			continue
		}
		next, err := s.try(ctx, option)
		if i == 0 {
			miss.Err = err
		}
		if err != nil || want.Lacks(next.objects) != nil {
			continue
		}
		if err := checkRest(want, c, object.Tree, next.object(want.ID).Tree); err != nil {
			miss.Err = err
			continue
		}
		switch blocked := slices.IndexFunc(option.places, func(p place) bool { return s.Access(p.file) >= Shared }); {
		case blocked >= 0:
			miss.Blocked = cmp.Or(miss.Blocked, new(option.places[blocked].describe()))
		case isLastResort(option):
			lastResort = &next
		default:
			return next, nil
		}
	}
	if lastResort != nil {
		return *lastResort, nil
	}
	return s, miss
}

// try makes the edits of a candidate, and renders the result.
func (s state) try(ctx context.Context, option candidate) (next state, err error) {
	next = state{App: s.App, edited: Texts{}}
	maps.Copy(next.edited, s.edited)
	for _, p := range option.places {
		next.edited[p.file], err = p.write(next.text(p.file))
		if err != nil {
			return s, err
		}
	}
	rendered, err := s.Render(ctx, next.edited)
	next.objects = WithNamesOf(s.Objects, rendered)
	return next, err
}

func (s state) text(file string) []byte {
	if text, isEdited := s.edited[file]; isEdited {
		return text
	}
	return s.Files[file]
}

// object returns the last copy of an object, which is the one that Argo CD applies. It has no tree if the app lacks it.
func (s state) object(id manifest.ID) manifest.Object {
	for _, o := range slices.Backward(objectsNamed(s.objects, id.Kind, id.Name)) {
		if o.ID == id {
			return manifest.Object{ID: id, Tree: tree.AsInFile(o.Tree)}
		}
	}
	return manifest.Object{ID: id}
}

func objectsNamed(texts []manifest.Text, kind, name string) []manifest.Object {
	hasWords := func(text manifest.Text) bool {
		return strings.Contains(text.Content, name) && strings.Contains(text.Content, kind)
	}
	objects, _ := manifest.Objects(group.Where(texts, hasWords)) // The preview reports a document that is no object.
	return group.Where(objects, func(o manifest.Object) bool { return o.ID.Kind == kind && o.ID.Name == name })
}
