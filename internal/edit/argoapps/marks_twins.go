package argoapps

import (
	"bytes"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/environment"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// This file learns the words that tell an app from the other known apps, such as a team's own word for an environment.

// twinShape is what two twins have in common. Their names and one of their paths differ in the same word, which the shapes lack.
type twinShape struct{ name, path, workloads string }

// knownWords holds the words of the known apps' names.
type knownWords struct {
	// inShape holds the words that stand in the gap of each shape.
	inShape map[twinShape]map[string]bool
	// hasEnvironment holds the shapes in whose gap a usual word for an environment stands.
	hasEnvironment map[twinShape]bool
	// ofSiblings counts the sources of each owner's apps whose name has a word.
	ofSiblings map[*graph.Pair]map[string]int
}

func (x *Index) findKnownWords() knownWords {
	known := knownWords{inShape: map[twinShape]map[string]bool{}, hasEnvironment: map[twinShape]bool{}, ofSiblings: map[*graph.Pair]map[string]int{}}
	for _, a := range x.Apps {
		if known.ofSiblings[a.Pair.Owner] == nil {
			known.ofSiblings[a.Pair.Owner] = map[string]int{}
		}
		for _, word := range a.nameWords() {
			known.ofSiblings[a.Pair.Owner][word]++
			for _, shape := range a.shapesWithout(word) {
				if known.inShape[shape] == nil {
					known.inShape[shape] = map[string]bool{}
				}
				known.inShape[shape][word] = true
				known.hasEnvironment[shape] = known.hasEnvironment[shape] || environment.Is(word)
			}
		}
	}
	return known
}

func (a *App) nameWords() []string { return group.Once(environment.Words(a.Pair.After.Name)) }

// markablePaths returns the folder of the app's source, and its value files that exist.
func (a *App) markablePaths() []string {
	if a.Input == nil {
		return nil
	}
	paths := []string{a.Input.Path}
	for _, file := range a.Input.ValueFiles {
		paths = append(paths, file.Name)
	}
	return paths
}

// shapesWithout returns a shape for each of the app's paths that has a word of its name.
func (a *App) shapesWithout(word string) (shapes []twinShape) {
	without := func(text string) string {
		words := environment.Words(text)
		for i := range words {
			if words[i] == word {
				words[i] = "*"
			}
		}
		return strings.Join(words, " ")
	}
	for _, name := range a.markablePaths() {
		if slices.Contains(environment.Words(name), word) {
			shapes = append(shapes, twinShape{name: without(a.Pair.After.Name), path: without(name), workloads: a.originOfWorkloads()})
		}
	}
	return shapes
}

// originOfWorkloads returns the app's chart, or else the first file of its kustomization that has containers. Two environments of an
// app have that in common, and two services do not.
func (a *App) originOfWorkloads() string {
	for _, file := range a.Input.Parts {
		if bytes.Contains(file.Text, []byte("containers")) {
			return file.Name
		}
	}
	return a.Input.Chart + " " + a.Input.Path
}

// findName returns the app's name with its teamWords. An app that names a usual environment has none. Among names of one word, such
// as cart and till, only a usual environment shows that they are twins.
func (a *App) findName() appName {
	name := appName{name: a.Pair.After.Name}
	if len(environment.In(name.name+" "+strings.Join(a.markablePaths(), " "))) > 0 {
		return name
	}
	known := a.index.knownWords()
	hasTwin := func(shape twinShape) bool {
		return known.hasEnvironment[shape] || (shape.name != "*" && len(known.inShape[shape]) > 1)
	}
	name.teamWords = group.Where(a.nameWords(), func(word string) bool { return slices.ContainsFunc(a.shapesWithout(word), hasTwin) })
	return name
}

// isTwinOf reports whether a known app has the same chart and value files, but for other words in place of some words of the app's
// name. Those stand both in its name and in the path of its last file.
func (a *App) isTwinOf(other *App, words []string) bool {
	if other.IsAssumed() || other.Pair == a.Pair || !other.IsChart() || other.originOfWorkloads() != a.originOfWorkloads() {
		return false
	}
	own, others := a.valueFiles(), other.valueFiles()
	last := len(own) - 1
	isSameFile := func(x, y render.Slot) bool { return x.Name == y.Name }
	if len(others) != len(own) || !slices.EqualFunc(own[:last], others[:last], isSameFile) {
		return false
	}
	otherWords := group.Where(other.nameWords(), func(word string) bool { return !slices.Contains(a.nameWords(), word) })
	without := func(text string, dropped []string) []string {
		return group.Where(environment.Words(text), func(word string) bool { return !slices.Contains(dropped, word) })
	}
	hasSameName := slices.Equal(without(a.Pair.After.Name, words), without(other.Pair.After.Name, otherWords))
	hasSamePath := slices.Equal(without(own[last].Name, words), without(others[last].Name, otherWords))
	return len(otherWords) > 0 && hasSameName && hasSamePath
}

// wordsApartFromSiblings returns the words of the app's name that another app of its owner lacks.
func (a *App) wordsApartFromSiblings() []string {
	counts := a.index.knownWords().ofSiblings[a.Pair.Owner]
	return group.Where(a.nameWords(), func(word string) bool { return counts[word] < len(a.index.owned[a.Pair.Owner]) })
}
