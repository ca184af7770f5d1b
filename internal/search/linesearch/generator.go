package linesearch

import (
	"context"
	"fmt"
	"iter"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// This file is for the values that reach an app from the generators of its ApplicationSet.

// Generator returns the edits of an ApplicationSet's generators that may turn one value of an app into another, the likeliest
// first. They start from some edited files.
type Generator func(ctx context.Context, edited Texts, before, after any) iter.Seq[GeneratorEdit]

// GeneratorEdit gives one scalar of a generator another value.
type GeneratorEdit struct {
	Place Place
	// Text is the new content of the place's file.
	Text []byte
	// Check returns an error if the edit may not be written, as when it changes a further app.
	Check func() error
}

// inGenerator returns the first edit of the Generator whose render a function accepts, and the state after it. The edit is nil if
// there is none.
func (s state) inGenerator(ctx context.Context, c treediff.Change, accepts func(next state) bool) (*GeneratorEdit, state) {
	if s.Generator == nil || !treediff.IsScalar(c.Before) || !treediff.IsScalar(c.After) {
		return nil, s
	}
	for edit := range s.Generator(ctx, s.edited, c.Before, c.After) {
		next, err := s.try(ctx, candidate{created: Texts{edit.Place.File: edit.Text}})
		if err == nil && accepts(next) {
			return &edit, next
		}
	}
	return nil, s
}

// reachInGenerator is reach for a field that a generator sets. It reports false for any other field.
func (a attempt) reachInGenerator(ctx context.Context) (_ state, _ *Miss, isGenerated bool) {
	edit, next := a.inGenerator(ctx, a.change, func(next state) bool { return a.want.Lacks(next.objects) == nil })
	if edit == nil {
		return a.state, nil, false
	}
	if err := edit.Check(); err != nil {
		return a.state, &Miss{Object: a.want.ID, Field: a.change.Path, Blocked: &edit.Place, Err: err}, true
	}
	next.sources = append(slices.Clip(next.sources), Source{File: edit.Place.File, Line: edit.Place.Line})
	return next, nil, true
}

// Scalar is a scalar in a file of YAML or JSON documents.
type Scalar struct {
	At    values.Path
	Value any

	document *document
}

// ScalarsIn returns the scalars of a file, apart from those of Secrets and CRDs.
func ScalarsIn(file string, text []byte) (scalars []Scalar) {
	s := (&App{}).start(nil)
	for _, d := range s.documentsIn(document{file: file}, string(text), []string{":"}) {
		for _, leaf := range d.leaves {
			if d.holder == nil && treediff.IsScalar(leaf.Value) {
				scalars = append(scalars, Scalar{At: leaf.At, Value: leaf.Value, document: d})
			}
		}
	}
	return scalars
}

// ItemOf returns the outermost item of a list with a given key that has the scalar, or nil.
func (s Scalar) ItemOf(list string) any {
	for i := 1; i < len(s.At); i++ {
		if s.At[i].IsIndex && s.At[i-1].Key == list {
			return values.At(s.document.Values, s.At[:i+1])
		}
	}
	return nil
}

// Object returns the document that has the scalar. Of a document that is a list, it returns the item.
func (s Scalar) Object() any {
	if s.isInList() {
		return s.ItemOf(listKey)
	}
	return s.document.Values
}

// Place returns the scalar's file and line. In a document that is a list, the path starts at the item.
func (s Scalar) Place() Place {
	described := place{document: s.document, at: s.At}.describe()
	if s.isInList() {
		described.Path = described.Path[2:]
	}
	return described
}

func (s Scalar) isInList() bool { return len(s.At) > 2 && s.At[0].Key == listKey && s.At[1].IsIndex }

// Write returns the text of the scalar's file with another value for the scalar. All other lines stay as they are.
func (s Scalar) Write(text []byte, value any) ([]byte, error) {
	revised, err := s.document.set(s.At, value).write(text)
	if err != nil || !strings.Contains(fmt.Sprint(s.Value), "\n") {
		return revised, err
	}
	return yamltext.WithUnchangedLinesOf(text, revised), nil
}
