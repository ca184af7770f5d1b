package argoapps

import (
	"bytes"
	"context"
	"iter"
	"maps"
	"math"
	"regexp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file edits a value where the generator of an ApplicationSet has it: in the element of a list generator, or in the file of a
// git generator. It reads no template. It changes one scalar, and generates the set's Applications again to see what that does.
// A parent chart counts as a generator here, whose scalars are those of its values and of its other files.

// maxGenerations limits how often a set is generated again for one value.
const maxGenerations = 40

// GeneratorFiles returns the files from which the app's ApplicationSet takes parameters, or its parent chart values. It returns nil
// for an app with neither.
func (a *App) GeneratorFiles() []string {
	if parent := a.parent(); parent != nil {
		return parent.files
	}
	return a.filesOfSet()
}

func (a *App) filesOfSet() []string {
	if !a.Pair.HasSetAsOwner() {
		return nil
	}
	return a.Pair.Owner.After.GeneratorFiles()
}

// generatorEdit changes one value of a generator.
type generatorEdit struct {
	at linesearch.Place
	// change is what the edit does to the values of a parent chart. It has no key for any other edit.
	change Change
	// texts holds all edited files, also those of earlier edits.
	texts, earlier linesearch.Texts
	// ownerBefore and ownerAfter are the app's ApplicationSet or parent chart without and with the edit.
	ownerBefore, ownerAfter *graph.Node
}

// generatorEdits returns the edits that change the app's Application, and that may turn one of its values into another. The
// likeliest comes first. Only a render or the app's values show whether an edit reaches that value. The key of the value can be nil.
func (a *App) generatorEdits(ctx context.Context, earlier linesearch.Texts, key values.Path, before, after any) iter.Seq[generatorEdit] {
	return a.editsOf(ctx, earlier, func(application *graph.Node) []generatorCandidate {
		if a.parent() != nil {
			return a.scalarCandidatesInParent(application, earlier, key, before, after)
		}
		return a.generatorCandidates(application, earlier, before, after)
	})
}

// editsOf returns the edits of those candidates that change the app's Application. The function gets that Application as it is
// after the earlier edits.
func (a *App) editsOf(ctx context.Context, earlier linesearch.Texts, candidatesFor func(*graph.Node) []generatorCandidate) iter.Seq[generatorEdit] {
	return func(yield func(generatorEdit) bool) {
		if len(a.GeneratorFiles()) == 0 {
			return
		}
		owner, err := a.Pair.Owner.After.Regenerated(ctx, earlier)
		if err != nil {
			return
		}
		current := owner.Child(a.Pair.After.Name)
		if current == nil {
			return
		}
		candidates := candidatesFor(current)
		for _, c := range candidates[:min(len(candidates), maxGenerations)] {
			edit, err := a.tryCandidate(ctx, c, owner, earlier)
			if err != nil { // Most candidates are not the source of the value, so their errors say nothing about it.
				continue
			}
			generated := edit.ownerAfter.Child(current.Name)
			isChanged := generated != nil && !values.Equal(generated.Tree, current.Tree)
			if isChanged && !yield(edit) {
				return
			}
		}
	}
}

func (a *App) tryCandidate(ctx context.Context, c generatorCandidate, owner *graph.Node, earlier linesearch.Texts) (generatorEdit, error) {
	text, err := c.target.Write(c.text, c.change.Value)
	if err != nil {
		return generatorEdit{}, err
	}
	at := c.target.Place()
	at.Line = firstChangedLine(c.text, text) // The value can stand at an anchor, or in a block of text.
	texts := joinTexts(earlier, linesearch.Texts{at.File: text})
	after, err := a.Pair.Owner.After.Regenerated(ctx, texts)
	return generatorEdit{at: at, change: c.change, texts: texts, earlier: earlier, ownerBefore: owner, ownerAfter: after}, err
}

// firstChangedLine returns the number of the first line in which two texts differ.
func firstChangedLine(before, after []byte) int {
	same := 0
	for same < min(len(before), len(after)) && before[same] == after[same] {
		same++
	}
	return 1 + bytes.Count(before[:same], []byte("\n"))
}

// joinTexts returns a new map with the files of both. A file that both have gets the later text.
func joinTexts(earlier, later linesearch.Texts) linesearch.Texts {
	texts := linesearch.Texts{}
	maps.Copy(texts, earlier)
	maps.Copy(texts, later)
	return texts
}

// placeOfEdit returns the place of an edited scalar. Its readers are the apps whose Applications the edit changes.
func (a *App) placeOfEdit(ctx context.Context, edit generatorEdit, scope Scope) Place {
	if a.parent() != nil {
		return a.placeOfEditInParent(ctx, edit)
	}
	place := a.placeOfGenerator(edit.at.File)
	place.Line = edit.at.Line
	before, after := edit.ownerBefore, edit.ownerAfter
	if place.Obstacle == "" {
		place.Obstacle = a.whyMoreThanValues(before, after)
	}
	if place.Obstacle != "" {
		return place
	}
	for i, app := range before.Children {
		if app.Name != a.Pair.After.Name && !values.Equal(app.Tree, after.Children[i].Tree) {
			place.Apps = append(place.Apps, a.siblingName(app.Name, scope))
		}
	}
	unknownBefore, _ := before.UnknownApps(ctx)
	unknownAfter, _ := after.UnknownApps(ctx)
	if !slices.EqualFunc(unknownBefore, unknownAfter, func(x, y map[string]any) bool { return values.Equal(x, y) }) {
		place.UnknownAppsOf = a.Pair.Owner.Name()
		place.Apps = append(place.Apps, place.UnknownAppsOf)
	}
	return place
}

// placeOfGenerator returns the place of one of the GeneratorFiles, whose readers are the app and the other overlays that make its set.
func (a *App) placeOfGenerator(file string) Place {
	set := a.Pair.Owner
	isInSet := file == set.After.File
	readers := []*App{a}
	if isInSet {
		for _, other := range a.index.found.Map.AlsoMadeFrom(set) {
			if other.Root().StandsFor == nil { // Only an edit shows whether the apps that git does not show change.
				readers = append(readers, a.index.appsOf(other)...)
			}
		}
	}
	place := a.placeWith(file, generatorValue, newReaderList(readers...))
	if isInSet {
		place.isOwn = ownsManifest(set, values.PathOf("spec", "template", "spec", "destination"))
	} else {
		own := a.ownership()
		place.isOwn = own.name.mark(file).isOwn(own.marks) || a.isGeneratedAloneBy(own.name, file)
	}
	place.Obstacle = obstacleOf(a.Pair.After, a.Input, file, true)
	if !set.After.UpdatesApps() {
		place.Obstacle = "applicationsSync keeps the ApplicationSet " + set.Name() + " from updating its apps"
	}
	return place
}

// valueField matches the fields of an Application that an edit of a generator may change. Any other field, such as the destination
// or the version of the chart, says which app it is or where its files are.
var valueField = regexp.MustCompile(`^(metadata\.(labels|annotations)|spec\.info|spec\.sources?(\[\d+\])?\.(kustomize|helm\.(parameters|values|valuesObject)))\b`)

// whyMoreThanValues says what differs between two states of a set or a parent chart besides the values of its apps, or returns "".
func (a *App) whyMoreThanValues(before, after *graph.Node) string {
	hasSameName := func(x, y *graph.Node) bool { return x.Name == y.Name }
	if !slices.EqualFunc(before.Children, after.Children, hasSameName) {
		return "it also determines which apps the " + a.kindOfOwner() + " " + a.Pair.Owner.Name() + " generates"
	}
	for i, app := range before.Children {
		for _, field := range values.Differences(app.Tree, after.Children[i].Tree, math.MaxInt) {
			if !valueField.MatchString(field.String()) {
				return "it also sets " + a.index.Request.Detector.MaskPath(field).String() + " of the Application " + app.Name
			}
		}
	}
	return ""
}

// kindOfOwner returns the word for what generates the app's Application.
func (a *App) kindOfOwner() string {
	if a.parent() != nil {
		return "parent chart"
	}
	return graph.KindSet
}

// siblingName returns the name of another app of the set, given that of its Application. Of several sources, it prefers one that
// the command edits.
func (a *App) siblingName(application string, scope Scope) string {
	name := application
	for _, sibling := range a.withSiblings() {
		if sibling.Pair.After.Name != application {
			continue
		}
		name = sibling.Pair.Name()
		for _, source := range Names(append(ChartsAmong(sibling), sibling)) {
			if slices.Contains(scope.Apps, source) {
				return source
			}
		}
	}
	return name
}

// checkGeneratorEdit returns a NoPlaceError if a command may not make an edit. The key can be nil.
func (a *App) checkGeneratorEdit(ctx context.Context, edit generatorEdit, key values.Path, scope Scope) error {
	if place := a.placeOfEdit(ctx, edit, scope); !scope.mayWrite(place) {
		return NoPlaceError{Key: key, Decides: &place, Places: []Place{place}}
	}
	return nil
}

// linesGenerator returns the generator for a search in the app's files, which starts from some edited files.
func (a *App) linesGenerator(earlier linesearch.Texts, scope Scope) linesearch.Generator {
	return func(ctx context.Context, edited linesearch.Texts, before, after any) iter.Seq[linesearch.GeneratorEdit] {
		return func(yield func(linesearch.GeneratorEdit) bool) {
			for edit := range a.generatorEdits(ctx, joinTexts(earlier, edited), nil, before, after) {
				check := func() error { return a.checkGeneratorEdit(ctx, edit, nil, scope) }
				if !yield(linesearch.GeneratorEdit{Place: edit.at, Text: edit.texts[edit.at.File], Check: check}) {
					return
				}
			}
		}
	}
}
