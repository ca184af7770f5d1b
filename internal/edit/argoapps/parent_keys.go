package argoapps

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// This file finds the keys of a parent chart's values that may become a key of a child. A template passes on whole maps, as with
// toYaml, so a map that has values of the child shows where its other keys belong.

// parentKey is a key in a layer of a parent chart. It need not be set.
type parentKey struct {
	parent *Stack
	layer  *Layer
	// at leads to the key, or to a string of YAML that has the key inText.
	at, inText values.Path
	// nearness is that of the path to the child's entries. overlap counts the child's values that stand beside the key.
	nearness, overlap int
	// hasWholeKey is true if the path ends in the child's whole key.
	hasWholeKey bool
}

// keySearch finds the parentKeys of one child.
type keySearch struct {
	parent  *Stack
	entries []entry
	// passed holds the values that the parent writes into the child's Application.
	passed map[string]any
	// holders holds the maps, lists and strings of YAML among the parent's values.
	holders []parentValue
}

// newKeySearch returns the search in the parent chart with the stack's edits. It finds nothing if that cannot be loaded.
func (s *Stack) newKeySearch(ctx context.Context) keySearch {
	parent, err := s.App.parent().stack.WithFiles(ctx, s.Edited)
	if err != nil {
		return keySearch{}
	}
	search := keySearch{parent: parent, entries: s.App.entriesIn(indexEntries(parent.Layers)), passed: s.passedValues()}
	if !slices.ContainsFunc(search.entries, func(e entry) bool { return s.App.hasPassedValue(e.value) }) {
		if e, exists := s.App.entryOfTwin(parent); exists {
			search.entries = append([]entry{e}, search.entries...)
		}
	}
	walkValues(slices.Concat(s.App.dataLayers(parent), parent.Layers), func(v parentValue) {
		if !treediff.IsScalar(v.value) || valuesInText(v.value) != nil {
			search.holders = append(search.holders, v)
		}
	})
	return search
}

// dataLayers returns a layer for each YAML file with the app's name that a template of the parent chart can read. Helm does not merge
// those into the parent's values, but a template can pass one on as a whole.
func (a *App) dataLayers(parent *Stack) (layers []Layer) {
	for _, file := range a.dataFilesWithName() {
		text, _ := parent.Text(file) // A file that cannot be read has no values.
		if document, err := values.Parse(file, text); err == nil {
			layers = append(layers, Layer{Layer: rendered.FileLayer(document, text), Place: Place{File: file, kind: generatorValue}})
		}
	}
	return layers
}

// isData reports whether a layer is one of the dataLayers.
func (l Layer) isData() bool { return l.Place.kind == generatorValue }

// passedValues returns the values or the valuesObject that the parent chart gives the app.
func (s *Stack) passedValues() map[string]any {
	for _, layer := range s.Layers {
		if s.isMadeByParent(layer) && layer.Place.kind != parameters {
			return layer.Values
		}
	}
	return nil
}

// valuesInText returns the map that a string of YAML holds, or nil.
func valuesInText(value any) map[string]any {
	text, _ := value.(string)
	if !strings.Contains(text, ": ") {
		return nil
	}
	fields, _ := values.DecodeObject("", []byte(text)) // Any other string has no values.
	return fields
}

// besidePassedValues returns the keys that match a key of the child, in each holder that has some of the child's values. For
// image.tag, that is apps.shop.image.tag if apps.shop or apps.shop.image has one. The likeliest comes first.
func (s keySearch) besidePassedValues(key values.Path) (keys []parentKey) {
	for _, holder := range s.holders {
		held := holder.value
		inText := valuesInText(held)
		if inText != nil {
			held = inText
		}
		for depth := range len(key) + 1 {
			found := parentKey{parent: s.parent, layer: holder.layer, at: slices.Concat(holder.at, key[depth:]), hasWholeKey: depth == 0}
			found.overlap = overlap(held, values.At(s.passed, key[:depth]))
			if found.overlap == 0 || len(found.at) == 0 {
				continue
			}
			if inText != nil {
				found.at, found.inText = holder.at, key[depth:]
			}
			found.nearness = nearness(s.entries, found.at)
			if holder.layer.isData() {
				found.nearness = inEntry
			}
			keys = append(keys, found)
		}
	}
	slices.SortStableFunc(keys, func(x, y parentKey) int { return cmp.Or(y.rank()-x.rank(), y.overlap-x.overlap) })
	return distinctKeys(keys)
}

// rank is higher the likelier the key is the child's. A whole key outweighs the child's own entry, where an alias can have the value too.
func (k parentKey) rank() int {
	if k.hasWholeKey && k.nearness != inEntryOfSibling {
		return k.nearness + 2
	}
	return k.nearness
}

// overlap counts the scalars and lists that two values have at the same keys.
func overlap(held, passed any) (count int) {
	heldFields, isMap := held.(map[string]any)
	if !isMap {
		if held != nil && values.Equal(held, passed) {
			return 1
		}
		return 0
	}
	passedFields, _ := passed.(map[string]any)
	for key, value := range passedFields {
		if inner, isHeld := heldFields[key]; isHeld {
			count += overlap(inner, value)
		}
	}
	return count
}

func distinctKeys(keys []parentKey) (distinct []parentKey) {
	type identity struct {
		layer      *Layer
		at, inText string
	}
	for _, same := range group.By(keys, func(k parentKey) identity { return identity{k.layer, k.at.String(), k.inText.String()} }) {
		distinct = append(distinct, same[0])
	}
	return distinct
}

// sources returns the keys of the parent that have the value of a key of the child, the likeliest first.
func (s keySearch) sources(key values.Path) []parentKey {
	old, isPassed := values.Lookup(s.passed, key)
	if !isPassed {
		return nil
	}
	return group.Where(s.besidePassedValues(key), func(k parentKey) bool { return values.Equal(k.value(), old) })
}

// newKeys returns the keys of the parent that may give a key of the child another value, the likeliest first.
func (s keySearch) newKeys(key values.Path) []parentKey {
	beside := s.besidePassedValues(key)
	at := func(where int) []parentKey {
		return group.Where(beside, func(k parentKey) bool { return k.nearness == where })
	}
	keys := at(inEntry)
	if len(keys) == 0 || !keys[0].hasWholeKey {
		keys = append(keys, s.likeSiblings(key)...)
	}
	return append(keys, at(outsideOfEntries)...)
}

// likeSiblings returns the keys for an entry that has none of the child's values yet: those below the maps that most other entries
// have, and those in the entry itself.
func (s keySearch) likeSiblings(key values.Path) (keys []parentKey) {
	const usualMaps = 3
	if len(s.entries) == 0 {
		return nil
	}
	own := s.entries[0]
	allApps := own.at[:len(own.at)-1]
	var inEntries []values.Path
	for _, holder := range s.holders {
		_, isMap := holder.value.(map[string]any)
		depth := len(holder.at) - len(own.at)
		if isMap && holder.at.HasPrefix(allApps) && (depth == 1 || depth == 2) {
			inEntries = append(inEntries, holder.at[len(own.at):])
		}
	}
	byUse := group.By(inEntries, values.Path.String)
	slices.SortStableFunc(byUse, func(x, y []values.Path) int { return len(y) - len(x) })
	var paths []values.Path
	for _, same := range byUse[:min(len(byUse), usualMaps)] {
		paths = append(paths, slices.Concat(same[0], key))
	}
	for _, below := range append(paths, key, key[len(key)-1:]) {
		keys = append(keys, parentKey{parent: s.parent, layer: own.layer, at: slices.Concat(own.at, below)})
	}
	return keys
}

// inOwnLayer returns the key in the layer that takes an edit of the parent itself. It stays in its layer if the parent has no such
// layer yet, or if it is in a list, which the other layer would have to copy.
func (k parentKey) inOwnLayer(file string) parentKey {
	if isInList(k.at) || k.inText != nil || k.layer.isData() {
		return k
	}
	chosen, _, err := k.parent.editorFor(Scope{File: file}).choose(Change{Key: k.at, Value: map[string]any{}}, len(k.parent.Layers))
	if err != nil || chosen < 0 {
		return k
	}
	if layer := &k.parent.Layers[chosen]; isInPlainFile(*layer) && layer.Place.kind != newValuesObject {
		k.layer = layer
	}
	return k
}

// aboveShared returns a key of the parent's values in its own layer, and reports whether a lower layer sets that key now.
func (s keySearch) aboveShared(key values.Path, file string) (parentKey, bool) {
	if key == nil || s.parent == nil {
		return parentKey{}, false
	}
	highest := s.parent.highestThatSets(key)
	if highest < 0 {
		return parentKey{}, false
	}
	shared := parentKey{parent: s.parent, layer: &s.parent.Layers[highest], at: key}
	own := shared.inOwnLayer(file)
	return own, own.layer != shared.layer
}

// value returns the value of the key, or treediff.Absent.
func (k parentKey) value() any {
	value := values.At(k.layer.Values, k.at)
	if k.inText != nil {
		return values.At(valuesInText(value), k.inText)
	}
	return value
}

// Place implements valueInFile.
func (k parentKey) Place() linesearch.Place {
	return linesearch.Place{File: k.layer.Place.File}
}

// Write implements valueInFile. treediff.Absent removes the key.
func (k parentKey) Write(text []byte, value any) ([]byte, error) {
	e := k.parent.editorFor(Scope{})
	if k.inText == nil {
		return e.editText(k.layer.Place, text, []Change{{Key: k.at, Value: value}})
	}
	block, _ := values.At(k.layer.Values, k.at).(string)
	edited, err := e.editBlock(k.layer.File, block, []Change{{Key: k.inText, Value: value}})
	if err != nil {
		return nil, err
	}
	revised, err := e.editText(k.layer.Place, text, []Change{{Key: k.at, Value: edited}})
	if err != nil {
		return nil, err
	}
	return yamltext.WithUnchangedLinesOf(text, revised), nil
}

// candidatesOf returns the candidates that give the likeliest of some keys a value.
func candidatesOf(keys []parentKey, value any) (candidates []generatorCandidate) {
	keys = distinctKeys(keys)
	for _, k := range keys[:min(len(keys), maxRenders)] {
		text, _ := k.parent.Text(k.Place().File) // The parent has been loaded from it.
		c := generatorCandidate{target: k, change: Change{Value: value}, text: text}
		if k.inText == nil && !k.layer.isData() {
			c.change.Key = k.at
		}
		candidates = append(candidates, c)
	}
	return candidates
}
