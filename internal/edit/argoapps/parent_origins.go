package argoapps

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file gives the values that a parent chart passes to a child their lines in the parent's files.

// keyOrigin is the line of a parent chart's file that sets a key of a child. The key is that of a scalar or of a whole list.
type keyOrigin struct {
	key  values.Path
	file string
	line int
	// lineOf returns the line of a path inside a list. It is nil if only the line of the key is known.
	lineOf func(below values.Path) int
}

func (s *Stack) withOrigins(origins []keyOrigin) *Stack {
	located := *s
	located.origins = origins
	return &located
}

// LayersByFile returns the layers for a report. One that a parent chart makes is split by the files that are known to set its keys.
func (s *Stack) LayersByFile() (layers []Layer) {
	for i, layer := range s.Layers {
		isInLayer := func(o keyOrigin) bool {
			_, isSet := values.Lookup(layer.Values, o.key)
			return isSet && s.highestThatSets(o.key) == i
		}
		var parts []Layer
		rest := layer
		for _, origins := range group.By(group.Where(s.origins, isInLayer), func(o keyOrigin) string { return o.file }) {
			part := layer
			part.File = origins[0].file
			part.Field = ""
			part.Values = map[string]any{}
			part.Position = func(key values.Path) (line, column int) { return lineAmong(origins, key), 0 }
			for _, o := range origins {
				values.Put(part.Values, o.key, values.At(layer.Values, o.key))
				rest.Values = values.Reset(rest.Values, nil, []values.Path{o.key})
			}
			parts = append(parts, part)
		}
		layers = append(append(layers, rest), parts...)
	}
	return layers
}

// lineAmong returns the line of the last origin that is at, above or below a key, or 0.
func lineAmong(origins []keyOrigin, key values.Path) int {
	for _, o := range slices.Backward(origins) {
		switch {
		case key.HasPrefix(o.key) && o.lineOf != nil:
			return o.lineOf(key[len(o.key):])
		case key.HasPrefix(o.key), o.key.HasPrefix(key):
			return o.line
		}
	}
	return 0
}

// WithLinesOfParent returns the stack with the origins that a few renders of the parent chart prove. Any other value that the parent
// makes stays at its template.
func (s *Stack) WithLinesOfParent(ctx context.Context) *Stack {
	if !slices.ContainsFunc(s.Layers, s.isMadeByParent) {
		return s
	}
	search := s.newKeySearch(ctx)
	var inOwnEntry, elsewhere []probe
	for _, leaf := range values.Leaves(search.passed, nil) {
		sources := search.sources(leaf.Path)
		switch {
		case len(leaf.Path) == 0 || len(sources) == 0:
		case sources[0].nearness == inEntry:
			inOwnEntry = append(inOwnEntry, probe{key: leaf.Path, source: sources[0]})
		default:
			elsewhere = append(elsewhere, probe{key: leaf.Path, source: sources[0]})
		}
	}
	// A value for all apps can be a part of their names, so its probe must not spoil those of the entry.
	origins := slices.Concat(s.proven(ctx, inOwnEntry), s.proven(ctx, elsewhere))
	return s.withOrigins(slices.Concat(origins, s.originsOfScalars(ctx, origins)))
}

// probe is a key of a child with its likeliest source.
type probe struct {
	key    values.Path
	source parentKey
}

// proven changes all sources at once, each to a value of its own, and returns the origins of the keys that follow. It leaves out the
// sources that are no plain keys of a value file.
func (s *Stack) proven(ctx context.Context, probes []probe) (origins []keyOrigin) {
	probes = group.Where(probes, func(p probe) bool { return p.source.inText == nil && p.source.layer.Field == "" })
	trees := map[string]map[string]any{}
	for i, p := range probes {
		layer := p.source.layer
		if trees[layer.File] == nil {
			trees[layer.File] = layer.Values
		}
		edit := valuesedit.ItemEdit{Operation: valuesedit.Set, Path: itempath.Of(p.source.at), Value: probeValue(p.source.value(), i)}
		if tree, err := edit.Apply(trees[layer.File]); err == nil {
			trees[layer.File] = tree
		}
	}
	texts := joinTexts(s.Edited, nil)
	for file, tree := range trees {
		texts[file], _ = values.Marshal(tree) // These values were parsed from YAML.
	}
	next, err := s.WithFiles(ctx, texts)
	if err != nil {
		return nil
	}
	for i, p := range probes {
		old := p.source.value()
		if got := next.valueAt(p.key); values.Equal(got, old) || !values.Equal(got, probeValue(old, i)) {
			continue
		}
		layer := p.source.layer
		lineOf := func(below values.Path) int { return layer.Line(slices.Concat(p.source.at, below)) }
		origins = append(origins, keyOrigin{key: p.key, file: layer.File, line: lineOf(nil), lineOf: lineOf})
	}
	return origins
}

// probeValue returns another value of the same type, which differs for each number as far as the type allows. A list gets its first item
// again, so that a template can still read each item.
func probeValue(value any, number int) any {
	switch value := value.(type) {
	case string:
		return value + "x" + strconv.Itoa(number)
	case json.Number:
		return json.Number(strconv.Itoa(70_000 + number))
	case bool:
		return !value
	case []any:
		return slices.Concat(value, value[:min(len(value), 1)])
	}
	return value
}

// originsOfScalars looks for the scalars without an origin that equal a scalar in the parent's files, such as a tag in a file of its own.
// It takes a render for each, so it tries only the likeliest source, and only a few keys.
func (s *Stack) originsOfScalars(ctx context.Context, known []keyOrigin) (origins []keyOrigin) {
	renders := 0
	for _, leaf := range values.Leaves(s.Release.Values, nil) {
		highest := s.highestThatSets(leaf.Path)
		isOpen := treediff.IsScalar(leaf.Value) && s.isMadeByParent(s.Layers[highest]) && lineAmong(known, leaf.Path) == 0
		if !isOpen || renders >= maxRenders {
			continue
		}
		other := linesearch.OtherValue(leaf.Value)
		likeliest := func(application *graph.Node) []generatorCandidate {
			candidates := s.App.scalarCandidatesInParent(application, s.Edited, leaf.Path, leaf.Value, other)
			if len(candidates) == 0 || !candidates[0].isWhole {
				return nil
			}
			renders++
			return candidates[:1]
		}
		for edit := range s.App.editsOf(ctx, s.Edited, likeliest) {
			if next, err := s.WithFiles(ctx, edit.texts); err == nil && fmt.Sprint(next.valueAt(leaf.Path)) == fmt.Sprint(other) {
				origins = append(origins, keyOrigin{key: leaf.Path, file: edit.at.File, line: edit.at.Line})
			}
		}
	}
	return origins
}
