package syncrisk

import (
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// IsDefinition is the reason why a CRD counts as not checked.
const IsDefinition = "a CRD itself"

// Cache holds the work that several assessments of one app have in common, as in the search for a key. They must differ
// only in their texts. The zero value is empty.
type Cache struct {
	documents  concurrent.Cache[manifest.Text, document]
	answers    concurrent.Cache[question, dryrun.Answer]
	namespaces concurrent.Cache[string, bool]
}

type question struct {
	id     manifest.ID
	change manifest.Change
	texts  [2]string
}

func (c *Cache) answer(e Edit, ask func() dryrun.Answer) dryrun.Answer {
	return c.answers.Get(question{e.ID, e.Change, e.texts}, ask)
}

// document is a parsed YAML document. One that is a List has several objects.
type document struct {
	objects []manifest.Object
	err     error
}

func (c *Cache) parse(text manifest.Text) document {
	return c.documents.Get(text, func() (d document) {
		d.objects, d.err = manifest.Objects([]manifest.Text{text})
		return d
	})
}

// parsed is an object with its document.
type parsed struct {
	manifest.Object
	source, text string
}

// index holds objects of one side by their places in the cluster. As in Argo CD, the last copy of an object wins.
type index struct {
	objects map[manifest.ID]*parsed
	copies  map[manifest.ID]int
	// unparsed has an edit for each document that is a CRD, too large, or no object.
	unparsed []Edit
}

// indexSides parses both sides. That is slow, so it skips unchanged documents and CRDs where they cannot matter.
func (s *syncing) indexSides() (before, after index) {
	removesCRD := func(d manifest.Difference) bool {
		return d.Object.Kind == dryrun.DefinitionKind && d.Change == manifest.Removed
	}
	moves := !values.Equal(s.Before.destination(), s.After.destination())
	hasSeveralSources := s.Before.SeveralSources || s.After.SeveralSources
	all := moves || hasSeveralSources || slices.ContainsFunc(s.Differences, removesCRD)
	surplus := map[manifest.Text]int{}
	for _, text := range s.Before.Texts {
		surplus[text]--
	}
	for _, text := range s.After.Texts {
		surplus[text]++
	}
	isChanged := func(text manifest.Text) bool { return all || s.Everything || surplus[text] != 0 }
	before, after = s.index(s.Before, isChanged, all), s.index(s.After, isChanged, all)
	if all || s.Everything {
		return before, after
	}
	names := map[string][]string{}
	for _, x := range []index{before, after} {
		for id := range x.objects {
			names[id.Kind] = append(names[id.Kind], id.Name)
		}
	}
	isNeeded := func(text manifest.Text) bool { return isChanged(text) || mayHaveCopy(text.Content, names) }
	return s.index(s.Before, isNeeded, false), s.index(s.After, isNeeded, false)
}

// mayHaveCopy reports whether an unchanged document has the words of an object, whose names are given by kind. Of many
// objects it looks only for the kind, so that the time does not grow with the square of their number.
func mayHaveCopy(text string, names map[string][]string) bool {
	const few = 20
	has := func(word string) bool { return strings.Contains(text, word) }
	for kind, own := range names {
		if has(kind) && (len(own) > few || slices.ContainsFunc(own, has)) {
			return !OnlyCRDs(text)
		}
	}
	return false
}

func (s *syncing) index(side State, isNeeded func(manifest.Text) bool, withCRDs bool) index {
	x := index{objects: map[manifest.ID]*parsed{}, copies: map[manifest.ID]int{}}
	skip := func(text manifest.Text, answer dryrun.Answer) {
		x.unparsed = append(x.unparsed, Edit{Change: manifest.Added, Source: text.Source, Answer: answer})
	}
	for _, text := range side.Texts {
		if !isNeeded(text) {
			continue
		}
		skipsCRDs := s.Everything || (!withCRDs && onlyCurrentCRDs(text.Content)) // They can be megabytes.
		for _, text.Content = range yamltext.Split(text.Content) {
			if skipsCRDs && onlyCurrentCRDs(text.Content) {
				skip(text, dryrun.Answer{Unchecked: IsDefinition})
				continue
			}
			d := s.Cache.parse(text)
			if errors.Is(d.err, limit.ErrLimit) {
				skip(text, dryrun.Answer{Unchecked: "too large"})
			} else if d.err != nil {
				skip(text, dryrun.Answer{Invalid: []dryrun.Problem{{Message: strings.TrimPrefix(d.err.Error(), text.Source+": ")}}})
			}
			for _, o := range d.objects {
				id := side.Place(o.ID)
				x.objects[id] = &parsed{Object: o, source: text.Source, text: text.Content}
				x.copies[id]++
			}
		}
	}
	return x
}
