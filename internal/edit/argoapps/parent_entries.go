package argoapps

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/environment"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file finds, by names alone, where a parent chart has the values of one child. A search looks there first.

// parentValue is a value in a layer of a parent chart.
type parentValue struct {
	layer *Layer
	at    values.Path
	value any
}

// walkValues calls a function for each value of the layers that stand in plain files, a map or a list before what it holds.
func walkValues(layers []Layer, visit func(parentValue)) {
	var walk func(parentValue)
	walk = func(v parentValue) {
		visit(v)
		for _, inner := range v.inner() {
			walk(inner)
		}
	}
	for i, layer := range slices.Backward(layers) {
		if isInPlainFile(layer) && layer.Place.kind != parameters {
			walk(parentValue{layer: &layers[i], value: layer.Values})
		}
	}
}

// inner returns the values of a map, or the items of a list.
func (v parentValue) inner() (inner []parentValue) {
	fields, _ := v.value.(map[string]any)
	for _, key := range values.Keys(fields, nil) {
		inner = append(inner, parentValue{layer: v.layer, at: v.at.Key(key), value: fields[key]})
	}
	items, _ := v.value.([]any)
	for i, item := range items {
		inner = append(inner, parentValue{layer: v.layer, at: v.at.Index(i), value: item})
	}
	return inner
}

// labels returns what can name the value: its key, the name of an item, or else each string of that item.
func (v parentValue) labels() (labels []string) {
	if len(v.at) == 0 {
		return nil
	}
	if last := v.at[len(v.at)-1]; !last.IsIndex {
		return []string{last.Key}
	}
	fields, _ := v.value.(map[string]any)
	if name, hasName := fields["name"].(string); hasName {
		return []string{name}
	}
	for _, key := range values.Keys(fields, nil) {
		if text, isString := fields[key].(string); isString {
			labels = append(labels, text)
		}
	}
	return labels
}

// entryIndex holds the values of a parent chart by their labels, without separators and in lower case. So certManager and
// cert-manager are one label.
type entryIndex map[string][]parentValue

func indexEntries(layers []Layer) entryIndex {
	index := entryIndex{}
	walkValues(layers, func(v parentValue) {
		for _, label := range v.labels() {
			joined := strings.Join(environment.Words(label), "")
			index[joined] = append(index[joined], v)
		}
	})
	return index
}

// entry is a value of a parent chart that is named for a child, as apps.shop and apps[name=shop] are for shop-prod.
type entry struct {
	parentValue
	// words holds those of the child's name that the labels on the path to the value have.
	words []string
}

// maxEntries limits the entries of one child.
const maxEntries = 4

// entriesIn returns the app's entries in a state of its parent chart. The one with the most words comes first, and of two such the
// one nearer to the top.
func (a *App) entriesIn(index entryIndex) (entries []entry) {
	words := environment.Words(a.Pair.After.Name)
	for start := range words {
		for end := start + 1; end <= len(words); end++ {
			for _, v := range index[strings.Join(words[start:end], "")] {
				entries = append(entries, entry{parentValue: v, words: words[start:end]})
			}
		}
	}
	labelled := slices.Clone(entries)
	for i, e := range entries {
		for _, outer := range labelled {
			if outer.layer == e.layer && e.at.HasPrefix(outer.at) {
				entries[i].words = group.Once(slices.Concat(entries[i].words, outer.words))
			}
		}
	}
	slices.SortStableFunc(entries, func(x, y entry) int { return cmp.Or(len(y.words)-len(x.words), len(x.at)-len(y.at)) })
	return entries[:min(len(entries), maxEntries)]
}

// The results of nearness.
const (
	inEntryOfSibling = -1
	outsideOfEntries = 0
	inEntry          = 1
)

// nearness says where a path of the parent's values lies, given the entries of an app.
func nearness(entries []entry, at values.Path) int {
	if len(entries) == 0 {
		return outsideOfEntries
	}
	best := entries[0]
	if slices.ContainsFunc(entries, func(e entry) bool { return len(e.words) == len(best.words) && at.HasPrefix(e.at) }) {
		return inEntry
	}
	allApps := best.at[:len(best.at)-1]
	if len(allApps) > 0 && len(at) > len(allApps) && at.HasPrefix(allApps) {
		return inEntryOfSibling
	}
	return outsideOfEntries
}

// fileInParent returns the file of the parent chart that seems to have values for the app alone, or "". That is the file of its
// entry, or else a file with its name. It renders nothing, so only an edit proves the result.
func (a *App) fileInParent() string {
	parent := a.parent()
	if parent == nil || a.Pair.After.DoubtOfRepo() != nil {
		return ""
	}
	name := group.Where(a.wordsApartFromSiblings(), func(word string) bool { return !environment.Is(word) }) // An only child needs none.
	mayTakeEdit := func(file string) bool { return Scope{}.mayWrite(a.placeInParent(file)) }
	for _, e := range a.entriesIn(parent.entries()) {
		file := e.layer.Place.File
		if hasAll(e.words, name) && a.seemsPassedOn(e) && mayTakeEdit(file) {
			return file
		}
	}
	if e, exists := a.entryOfTwin(parent.stack); exists && mayTakeEdit(e.layer.Place.File) {
		return e.layer.Place.File
	}
	isPassedOn := func(file string) bool {
		text, _ := parent.stack.Text(file) // A file that cannot be read has no value.
		passed, others := a.countPassedValues(contentOf(file, text))
		return passed > 0 && others == 0 && mayTakeEdit(file)
	}
	files := group.Where(a.dataFilesWithName(), isPassedOn)
	if len(files) > 1 { // Several environments have the same values.
		files = group.Where(files, func(file string) bool { return hasAll(environment.Words(a.Name), wordsApartIn(file, files)) })
	}
	if len(files) != 1 {
		return ""
	}
	return files[0]
}

// entryOfTwin returns the key at which another environment of the parent chart has values for the same child, in an own value file
// of a state of the app's parent. It reports false if there is none, or if it is in a list.
func (a *App) entryOfTwin(parent *Stack) (entry, bool) {
	own := slices.IndexFunc(parent.Layers, func(l Layer) bool { return l.Place.kind == valueFile && isInPlainFile(l) && a.ownsInParent(l.File) })
	if own < 0 {
		return entry{}, false
	}
	for _, other := range a.otherReadersInParent(parent.chart.DefaultsFile()) {
		for _, twin := range a.index.owned[other.Pair] {
			if twin.parent() == nil || !slices.Equal(twin.ownWords(), a.ownWords()) {
				continue
			}
			for _, e := range twin.entriesIn(twin.parent().entries()) {
				isPassedOn := twin.hasPassedValue(e.value) && !twin.siblingHasWhole(e)
				if hasAll(e.words, a.ownWords()) && !isInList(e.at) && isPassedOn {
					return entry{parentValue: parentValue{layer: &parent.Layers[own], at: e.at}, words: e.words}, true
				}
			}
		}
	}
	return entry{}, false
}

func isInList(at values.Path) bool {
	return slices.ContainsFunc(at, func(step values.Step) bool { return step.IsIndex })
}

// wordsApartIn returns the words of a path that one of some other paths lacks.
func wordsApartIn(file string, all []string) []string {
	return group.Where(environment.Words(file), func(word string) bool {
		return slices.ContainsFunc(all, func(other string) bool { return !slices.Contains(environment.Words(other), word) })
	})
}

// ownWords returns the words that tell the app from its siblings, or all of its name if it has none. It leaves out environments.
func (a *App) ownWords() []string {
	words := a.wordsApartFromSiblings()
	if len(words) == 0 {
		words = a.nameWords()
	}
	return group.Where(words, func(word string) bool { return !environment.Is(word) })
}

// dataFilesWithName returns the files of the parent chart that a template can read, and whose paths have the app's ownWords.
func (a *App) dataFilesWithName() []string {
	words := a.ownWords()
	return group.Where(a.parent().dataFiles, func(file string) bool {
		return len(words) > 0 && strings.Contains(strings.ToLower(file), words[0]) && hasAll(environment.Words(file), words)
	})
}

// seemsPassedOn reports whether the app has a value of its entry. If the entry is a map without one, it counts if that is so for a
// sibling whose entry is in the same list or map of apps.
func (a *App) seemsPassedOn(own entry) bool {
	if a.hasPassedValue(own.value) {
		return !a.siblingHasWhole(own)
	}
	_, isMap := own.value.(map[string]any)
	allApps := own.at[:len(own.at)-1]
	if !isMap || len(allApps) == 0 {
		return false
	}
	return slices.ContainsFunc(a.withSiblings(), func(sibling *App) bool {
		isBeside := func(e entry) bool {
			return len(e.at) == len(own.at) && e.at.HasPrefix(allApps) && sibling.hasPassedValue(e.value)
		}
		return sibling.Input != nil && slices.ContainsFunc(sibling.entriesIn(a.parent().entries()), isBeside)
	})
}

// siblingHasWhole reports whether an entry is a top-level key that a sibling gets too, as when a template passes on all of .Values.
func (a *App) siblingHasWhole(own entry) bool {
	if len(own.at) != 1 {
		return false
	}
	return slices.ContainsFunc(a.withSiblings(), func(sibling *App) bool {
		if sibling.Pair == a.Pair || sibling.Input == nil {
			return false
		}
		_, others := sibling.countPassedValues(own.value)
		return others == 0 && slices.Contains(tokensOf(sibling.optionsIn(sibling.Pair.After)...), own.at[0].Key)
	})
}

func (a *App) hasPassedValue(tree any) bool {
	passed, _ := a.countPassedValues(tree)
	return passed > 0
}

// countPassedValues counts the scalars of a tree that stand in the app's options for Helm or Kustomize, and the others. A switch and
// a part of the app's name do not count.
func (a *App) countPassedValues(tree any) (passed, others int) {
	tokens := tokensOf(a.optionsIn(a.Pair.After)...)
	for _, leaf := range itempath.Leaves(tree, nil) {
		_, isSwitch := leaf.Value.(bool)
		switch text := printed(leaf.Value); {
		case isSwitch, !treediff.IsScalar(leaf.Value), strings.Contains(a.Pair.After.Name, text):
		case hasAll(tokens, tokensOf(text)):
			passed++
		default:
			others++
		}
	}
	return passed, others
}

// tokensOf splits texts at spaces, quotes and the separators of YAML and of an image.
func tokensOf(texts ...string) []string {
	return strings.FieldsFunc(strings.Join(texts, " "), func(r rune) bool { return strings.ContainsRune(" \r\n\"':=@,{}[]", r) })
}
