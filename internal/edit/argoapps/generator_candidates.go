package argoapps

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file finds the scalars of a set's generators from which a value of an app may come.

// valueInFile is a value that can be replaced in the text of its file.
type valueInFile interface {
	Place() linesearch.Place
	Write(text []byte, value any) ([]byte, error)
}

// generatorCandidate is a value of a generator with what is to replace it.
type generatorCandidate struct {
	target valueInFile
	// change has the new value. It has a key only if the target is among the values of a parent chart.
	change Change
	// text is the content of the target's file.
	text []byte
	// rank comes before the likeness. It is 0 for the generator of a set.
	rank int
	// likeness is higher the likelier the scalar's element belongs to the app. isWhole is true if the scalar is the whole old value.
	likeness int
	isWhole  bool
}

// generatorCandidates returns the candidates that may turn one value of an Application into another, the likeliest first.
func (a *App) generatorCandidates(application *graph.Node, edited linesearch.Texts, before, after any) (candidates []generatorCandidate) {
	options := a.optionsIn(application)
	if len(options) == 0 {
		return nil
	}
	allOptions := strings.Join(options, "\n")
	allFields := strings.Join(textsIn(application.Tree), "\n")
	for _, file := range group.Once(a.GeneratorFiles()) {
		text := edited[file]
		if text == nil {
			text, _ = a.Text(file) // A file that cannot be read has no candidates.
		}
		for _, scalar := range linesearch.ScalarsIn(file, text) {
			element := scalar.Object()
			if file == a.Pair.Owner.After.File {
				element = scalar.ItemOf("elements")
			}
			old := printed(scalar.Value)
			if element == nil || !strings.Contains(allOptions, old) {
				continue
			}
			for _, value := range newValues(scalar.Value, fmt.Sprint(before), fmt.Sprint(after)) {
				words := slices.Concat(textsIn(element), strings.FieldsFunc(file, isPathSeparator))
				candidates = append(candidates, generatorCandidate{
					target: scalar, change: Change{Value: value}, text: text,
					likeness: likeness(words, application.Name, allFields), isWhole: old == fmt.Sprint(before),
				})
			}
		}
	}
	return likeliestFirst(candidates)
}

// optionsIn returns the scalars of the options for Helm and Kustomize that the app's source has in a state of its Application.
func (a *App) optionsIn(application *graph.Node) []string {
	source := values.At(application.Tree, graph.PathOf(a.Input.Source.Source))
	return textsIn([]any{kubefields.NestedMap(source, render.ToolHelm), kubefields.NestedMap(source, render.ToolKustomize)})
}

func likeliestFirst(candidates []generatorCandidate) []generatorCandidate {
	slices.SortStableFunc(candidates, func(x, y generatorCandidate) int {
		return cmp.Or(y.rank-x.rank, y.likeness-x.likeness, y.wholeness()-x.wholeness())
	})
	return candidates
}

func (c generatorCandidate) wholeness() int {
	if c.isWhole {
		return 1
	}
	return 0
}

func isPathSeparator(r rune) bool { return r == '/' || r == '.' }

// likeness rates how likely an element with some words has made an Application, given its name and the texts of all its fields. A
// word in the name outweighs the others.
func likeness(words []string, name, allFields string) (rating int) {
	const weightOfName = 1000
	for _, word := range group.Once(words) {
		switch {
		case strings.Contains(name, word):
			rating += weightOfName * len(word)
		case strings.Contains(allFields, word):
			rating++
		}
	}
	return rating
}

// textsIn returns the scalars of a tree as texts.
func textsIn(tree any) (texts []string) {
	for _, leaf := range itempath.Leaves(tree, nil) {
		if treediff.IsScalar(leaf.Value) {
			texts = append(texts, printed(leaf.Value))
		}
	}
	return texts
}

// printed returns a scalar of a YAML file as a template prints it. A template gets each number as a float64.
func printed(scalar any) string {
	if number, isNumber := scalar.(json.Number); isNumber {
		float, _ := number.Float64() // A number that is too large prints as infinity.
		return fmt.Sprint(float)
	}
	return fmt.Sprint(scalar)
}

// newValues returns the values for a scalar that may turn one text into another. The scalar can be a part of the text, as 1.9 is of
// web:1.9, or contain the text, as a block of Helm values does. A string stays a string. A number or a boolean keeps its type if
// the new text allows that.
func newValues(scalar any, before, after string) (found []any) {
	old := printed(scalar)
	var texts []string
	for _, at := range indexesOf(before, old) {
		rest, hasPrefix := strings.CutPrefix(after, before[:at])
		part, hasSuffix := strings.CutSuffix(rest, before[at+len(old):])
		if hasPrefix && hasSuffix {
			texts = append(texts, part)
		}
	}
	if before != "" {
		for _, at := range indexesOf(old, before) {
			texts = append(texts, old[:at]+after+old[at+len(before):])
		}
	}
	_, isString := scalar.(string)
	for _, text := range group.Once(texts) {
		var typed any
		if !isString && json.Valid([]byte(text)) {
			parsed, _ := values.DecodeObject("", []byte("value: "+text)) // After an error, the text stays a string.
			typed = parsed["value"]
		}
		if treediff.IsScalar(typed) && printed(typed) == text {
			found = append(found, typed)
		} else {
			found = append(found, text)
		}
	}
	return found
}

// indexesOf returns each offset at which a text has a part.
func indexesOf(text, part string) (offsets []int) {
	for at := 0; at+len(part) <= len(text); at++ {
		if strings.HasPrefix(text[at:], part) {
			offsets = append(offsets, at)
		}
	}
	return offsets
}
