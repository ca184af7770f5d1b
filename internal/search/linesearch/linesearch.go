// Package linesearch finds the lines of manifests, patches and kustomizations that give an object its fields, and edits them. It
// has three rules. A field that exists is changed where it is set: the search tries the scalars that equal its value, the one with
// the most similar path first. A field is added or removed in the manifest that declares its object. What belongs in a file that is
// not the app's own, such as a base, goes to the app's overlay instead. Only a render proves an edit.
package linesearch

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// MaxRenders limits the renders for one field.
const MaxRenders = 20

// MaxFields limits the fields of one search, since each can take a render of the whole app.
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
	// Kustomization is the file that can get an entry in images, replicas or patches, or "".
	Kustomization string
	// Application takes the entries in images and replicas if the Kustomization is shared. It can be empty.
	Application Application
	// Generator edits the values that an ApplicationSet puts into the app's options for Kustomize. It can be nil.
	Generator Generator
	// HasRemoteBase is true if some of the objects come from files that are not among the Files.
	HasRemoteBase bool
	// Access says whether a file may be edited, and Exists whether the repository has it without any edit. Only Find calls them.
	Access func(file string) Access
	Exists func(file string) bool
}

// Application is the manifest of an app's Application, in a file that can have others too.
type Application struct {
	File, Name string
	Text       []byte
	// Source is the path of the app's source in the manifest.
	Source values.Path
}

// Access is the right to edit a file.
type Access int

// The kinds of access. A file of an earlier kind is preferred.
const (
	Own Access = iota
	// Joint is for an own file that other apps read, which are all edited too.
	Joint
	// Uncertain is for an own file that assumed apps read too. An edit that belongs there is refused, and goes to no other file.
	Uncertain
	// Shared is for a file that is not the app's own, that further known apps read, or that is generated. The app's overlay may override it.
	Shared
	// Closed is for a file that is never written, such as an encrypted one.
	Closed
)

// Place is a value in a file.
type Place struct {
	File         string
	Line, Column int
	// Path is that of the value in its document, and Value what stands there.
	Path  treediff.Path
	Value any
}

// Result holds the edits for each wanted object that can get all its fields.
type Result struct {
	Edited Texts
	Misses []Miss
	// Others holds the further objects that change.
	Others []manifest.ID
	Copied []CopiedList
	// Sources has at least one entry for each changed field.
	Sources []Source
}

// Source is the location that set a field before an edit. For a new field, it is the manifest that does not have the field.
type Source struct {
	// File is the path of the file. It is empty if the file is unknown.
	File string `json:"file"`
	// Line is the line in the file.
	Line int `json:"line,omitempty"`
	// IsOverridden is true if the place keeps its value, and the edit has gone to a file above it.
	IsOverridden bool `json:"-"`
}

// CopiedList is a list or a text that a patch has copied from the base, because Kustomize replaces it as a whole.
type CopiedList struct {
	Object manifest.ID
	Field  treediff.Path
}

// Miss is a field that no edit was found for.
type Miss struct {
	Object manifest.ID
	Field  treediff.Path
	// Blocked is a place that would give the field its value, but whose file may not be edited. It can be nil. Its line
	// is 0 if the edit would add an entry to the file.
	Blocked *Place
	// Err says why the likeliest place could not be edited, or is ErrStopped or the error of GeneratorEdit.Check. It can be nil.
	Err error
	// OverlayErr says why the overlay cannot take the field either. It can be nil.
	OverlayErr error
}

// ErrStopped means that further places were left after MaxRenders.
var ErrStopped = errors.New("the search has stopped")

// state is an app after some edits. Nothing modifies a state, apart from its caches.
type state struct {
	*App
	edited  Texts
	objects []manifest.Text
	// wants holds all that the search is for, and copied the lists that its patches have copied so far.
	wants  []keysearch.Want
	copied []CopiedList
	// written holds the places of the last edit.
	written []place
	// sources holds the Sources of the fields that have been changed so far.
	sources []Source
	// parsed caches the documents by their texts, and accesses the results of Access. All states of a search share both.
	parsed   map[fileText]parsedText
	accesses map[string]Access
	// generatedNames looks for them on its first call.
	generatedNames func() GeneratedNames
}

// start returns the state without edits.
func (a *App) start(wants []keysearch.Want) state {
	s := state{App: a, objects: a.Objects, wants: wants, parsed: map[fileText]parsedText{}, accesses: map[string]Access{}}
	s.generatedNames = sync.OnceValue(s.findGeneratedNames)
	return s
}

// CheckSize returns an error if some objects have more than MaxFields wanted fields.
func CheckSize(wants []keysearch.Want) error {
	if fields := countFields(wants); fields > MaxFields {
		return fmt.Errorf("the command changes %d of its fields, and the limit is %d; name fewer objects at once", fields, MaxFields)
	}
	return nil
}

func countFields(wants []keysearch.Want) (count int) {
	for _, want := range wants {
		count += len(want.Fields())
	}
	return count
}

// Find searches for the edits that give each object all its wanted fields. With eachField, it keeps those of an object that
// misses others. It fails only with the context. Call CheckSize first.
func (a App) Find(ctx context.Context, wants []keysearch.Want, eachField bool) (Result, error) {
	current, misses := a.start(wants).reachAll(ctx, wants, eachField)
	result := Result{Edited: current.edited, Misses: misses, Copied: current.copied, Sources: current.sources}
	differences, _ := manifest.Compare(a.Objects, current.objects) // The preview reports a document that is no object.
	for _, d := range differences {
		isWanted := slices.ContainsFunc(wants, func(w keysearch.Want) bool { return w.ID == d.Object })
		if !isWanted && !slices.Contains(result.Others, d.Object) {
			result.Others = append(result.Others, d.Object)
		}
	}
	return result, ctx.Err()
}

// reachAll returns the state with the fields of some objects, and the fields that it lacks.
func (s state) reachAll(ctx context.Context, wants []keysearch.Want, eachField bool) (_ state, misses []Miss) {
	together := s.reachTogether(ctx, guessesOf(wants))
	current := together
	var complete []keysearch.Want
	hasPartialObject := false
	for _, want := range wants {
		next, missed := current, len(misses)
		for _, change := range stepsOf(want) {
			var miss *Miss
			next, miss = next.reach(ctx, want, change)
			if miss != nil {
				misses = append(misses, *miss)
			}
		}
		if eachField || len(misses) == missed {
			current = next
			complete = append(complete, want)
		} else if !values.Equal(together.object(want.ID).Tree, s.object(want.ID).Tree) {
			hasPartialObject = true
		}
	}
	if !hasPartialObject {
		return current, misses
	}
	// An object that misses a field must not keep the fields that were reached together, so the search starts again without it.
	current, further := s.reachAll(ctx, complete, eachField)
	return current, append(misses, further...)
}

// try makes the edits of a candidate, and renders the result.
func (s state) try(ctx context.Context, option candidate) (state, error) {
	next, err := s.with(option)
	if err != nil {
		return s, err
	}
	return next.rendered(ctx)
}

// with returns the state with the texts of a candidate. Its objects are still the old ones.
func (s state) with(option candidate) (state, error) {
	if option.err != nil {
		return s, option.err
	}
	next := s
	next.edited = Texts{}
	maps.Copy(next.edited, s.edited)
	maps.Copy(next.edited, option.created)
	for _, p := range option.places {
		p.edit.Value = s.withoutHashes(p.edit.Value)
		text, err := p.write(next.text(p.file))
		if err != nil {
			return s, err
		}
		next.edited[p.file] = text
	}
	next.written = option.places
	next.copied = slices.Concat(s.copied, option.copied)
	return next, nil
}

// rendered returns the state with the objects of its texts.
func (s state) rendered(ctx context.Context) (state, error) {
	objects, err := s.Render(ctx, s.edited)
	s.objects = WithNamesOf(s.Objects, objects)
	return s, err
}

func (s state) text(file string) []byte {
	if text, isEdited := s.edited[file]; isEdited {
		return text
	}
	if file == s.Application.File {
		return s.Application.Text
	}
	return s.Files[file]
}

// access returns the right to edit a file. A new patch is as much the app's own as its kustomization.
func (s state) access(file string) Access {
	if _, isKnown := s.accesses[file]; !isKnown {
		owner := file
		if !s.Exists(file) {
			owner = s.Kustomization
		}
		s.accesses[file] = s.Access(owner)
	}
	return s.accesses[file]
}

// blockedPlace returns the first place of a candidate whose file may not be edited, or nil.
func (s state) blockedPlace(option candidate) *Place {
	for _, p := range option.places {
		if s.access(p.file) >= Shared {
			return new(p.describe())
		}
	}
	return nil
}

// uncertainPlace returns the first place of the last edit whose file assumed apps read too, or nil.
func (s state) uncertainPlace() *Place {
	for _, p := range s.written {
		if s.access(p.file) != Uncertain {
			continue
		}
		if p.edit.Operation == valuesedit.Delete || treediff.IsScalar(p.value()) {
			return new(p.describe())
		}
		return &Place{File: p.file}
	}
	return nil
}

// object returns the last copy of an object, which is the one that Argo CD applies. It has no tree if the app lacks it.
func (s state) object(id manifest.ID) manifest.Object {
	for _, o := range slices.Backward(objectsNamed(s.objects, id.Kind, id.Name)) {
		if o.ID == id {
			return manifest.Object{ID: id, Tree: values.AsInFile(o.Tree)}
		}
	}
	return manifest.Object{ID: id}
}

func objectsNamed(texts []manifest.Text, kind, name string) []manifest.Object {
	return group.Where(objectsLike(texts, kind, name), func(o manifest.Object) bool { return o.ID.Kind == kind && o.ID.Name == name })
}

// objectsLike returns the objects of a kind whose names contain a name. An empty kind stands for any.
func objectsLike(texts []manifest.Text, kind, name string) []manifest.Object {
	hasWords := func(text manifest.Text) bool {
		return strings.Contains(text.Content, name) && strings.Contains(text.Content, kind)
	}
	objects, _ := manifest.Objects(group.Where(texts, hasWords)) // The preview reports a document that is no object.
	return group.Where(objects, func(o manifest.Object) bool {
		return (kind == "" || o.ID.Kind == kind) && strings.Contains(o.ID.Name, name)
	})
}
