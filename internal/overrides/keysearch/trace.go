package keysearch

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// MaxTraced limits the scalars of a map or a list that Trace follows.
const MaxTraced = 100

// Source is a key that reaches a field.
type Source struct {
	// Field is the traced field, or a scalar inside it.
	Field merge.Path
	Key   merge.Path
	// IsSet is false for an empty key, which would replace the template's default or add the field.
	IsSet bool
	// Takes is an example of what the key takes: a map, a list or a scalar. It is nil for a string of several lines.
	Takes any
}

// Trace returns the keys that reach a field of an object, or that would add it. It reports whether the search was
// complete. Its error is that of the context.
func (r Release) Trace(ctx context.Context, object manifest.Object, field merge.Path) (sources []Source, isComplete bool, err error) {
	s := r.newSearch([]Want{{Before: object.Tree}})
	fields := asObject(object.Tree)
	newGoal := func(c merge.Change) *goal {
		return &goal{Change: c, object: object.ID, objectBefore: fields, objectAfter: fields}
	}
	value := merge.At(fields, field)
	if isEmpty(value) {
		sources = s.traceEmpty(ctx, field, newGoal)
		return sources, !s.isOver(), ctx.Err()
	}
	var leaves []itempath.Leaf
	for _, leaf := range itempath.Leaves(value, nil) {
		if isScalar(leaf.Value) {
			leaves = append(leaves, leaf)
		}
	}
	// Each scalar becomes a goal that changes nothing, since only its keys are of interest.
	for _, leaf := range leaves[:min(len(leaves), MaxTraced)] {
		isItemName := len(leaf.Path) >= 2 && namesItem(leaf.Path)
		if !isItemName {
			s.goals = append(s.goals, newGoal(merge.Change{Path: slices.Concat(field, leaf.Path), Before: leaf.Value, After: leaf.Value}))
		}
	}
	s.traceScalars(ctx)
	for _, g := range s.goals {
		// Report each key once, even if several probes have found it.
		for _, atOnePlace := range group.By(g.sources, func(p *probe) string { return itempath.String(p.place) }) {
			first := atOnePlace[0]
			source := Source{Field: g.Path, Key: first.place, IsSet: first.isSet, Takes: g.Before}
			isListOrMultiline := state.IsMergeable(merge.At(s.effective, source.Key))
			if isListOrMultiline {
				source.Takes = nil // The field's scalar is no example of what such a key takes.
			}
			sources = append(sources, source)
		}
	}
	return sources, !s.isOver() && len(leaves) <= MaxTraced, ctx.Err()
}

// namesItem reports whether a path ends in the field by which it names its last item, as env[name=A].name does.
func namesItem(path merge.Path) bool {
	item, field := path[len(path)-2], path[len(path)-1]
	return slices.ContainsFunc(item.Item, func(f merge.Field) bool { return f.Name == field.Key })
}

// traceScalars finds the keys that reach each goal's scalar, and adds them to the goal's sources. It first tries the keys
// that have a value, and then flips booleans. Empty keys come last, because the marker of an empty key can hide the other
// markers.
func (s *search) traceScalars(ctx context.Context) {
	isSet := func(m *mark) bool { return m.isSet }
	s.markRound(ctx, s.goals, func(g *goal) []*probe {
		s.byName(g)
		return g.probesWith(isSet)
	})
	// A goal stays open until a key is found that holds the field's whole value, and not only a piece of it.
	lacksWholeSource := func(g *goal) bool {
		hasWholeValue := func(p *probe) bool {
			fieldValue := typedLike(p.present, g.Before)
			return values.Equal(fieldValue, p.present)
		}
		return !slices.ContainsFunc(g.sources, hasWholeValue)
	}
	s.markRound(ctx, s.open(lacksWholeSource), func(g *goal) []*probe {
		s.byValue(g)
		return g.probesWith(isSet)
	})
	lacksSource := func(g *goal) bool { return len(g.sources) == 0 }
	for _, g := range s.open(lacksSource) {
		s.traceSwitch(ctx, g)
	}
	isUnset := func(m *mark) bool { return !m.isSet }
	s.markRound(ctx, s.open(lacksWholeSource), func(g *goal) []*probe { return g.probesWith(isUnset) })
}

// traceSwitch looks for a boolean key that decides the goal's field, by flipping one key at a time. The first key that changes
// the field becomes a source. Markers miss such a key if the template only tests it.
func (s *search) traceSwitch(ctx context.Context, g *goal) {
	switches := g.probesWith(func(m *mark) bool { return m.present == true || m.present == false })
	slices.SortStableFunc(switches, func(a, b *probe) int {
		return affinity(b.valuesPath, g.object.Name) - affinity(a.valuesPath, g.object.Name)
	})
	for _, p := range switches[:min(len(switches), maxSwitches)] {
		key := itempath.Key(p.place)
		if len(key) < len(p.place) { // The boolean is inside a list.
			continue
		}
		opposite := p.present == false
		out, err := s.render(ctx, tree.With(s.Supplied, key, opposite))
		if err != nil {
			continue
		}
		object := out.object(g.object)
		if g.hasPlaceIn(object) && !g.isMetBy(object) {
			g.sources = append(g.sources, p)
			return
		}
	}
}

// traceEmpty finds the keys that would fill an empty field. The type of the field is unknown, so it tries a scalar, a map and
// a list. It starts with the type that most keys of that name have.
func (s *search) traceEmpty(ctx context.Context, field merge.Path, newGoal func(merge.Change) *goal) (sources []Source) {
	name := field[len(field)-1].Key
	var maps, lists int
	for _, n := range s.keysNamed(name) {
		_, isMap := n.value.(map[string]any)
		_, isList := n.value.([]any)
		maps += oneIf(isMap)
		lists += oneIf(isList)
	}
	examples := []any{"value", map[string]any{"name": "value"}, []any{map[string]any{"name": "name", "value": "value"}}}
	if lists > maps || name == "env" {
		slices.Reverse(examples) // list, map, scalar
	} else if maps > 0 {
		examples = append(examples[1:], examples[0]) // map, list, scalar
	}
	for _, example := range examples {
		// Search as if the user wanted to add the example at the field.
		change := changesBetween(map[string]any{}, map[string]any{name: example})[0]
		change.Path = slices.Concat(parentOf(field), change.Path)
		g := newGoal(change)
		s.goals = []*goal{g}
		s.markRound(ctx, s.goals, s.byName)
		g.addUntestedOptions()
		g.keepBestOptions()
		tested := slices.DeleteFunc(g.options, func(o option) bool { return o.isUntested })
		for _, o := range tested {
			sources = append(sources, s.emptySource(field, o.steps[0].route, example))
		}
		if sources != nil {
			return sources
		}
	}
	return nil
}

// emptySource returns the Source for a route that would fill an empty field. The parameter example is a value of the type
// that has reached the field.
func (s *search) emptySource(field merge.Path, r route, example any) Source {
	belowKey := field[min(r.depth, len(field)):] // The route's key stands for the first r.depth steps of the field.
	source := Source{Field: field, Key: slices.Concat(r.valuesPath, belowKey), Takes: example}
	switch r.shape {
	case asEntries: // The key takes a map in place of the list.
		source.Takes = map[string]any{}
	case asYAML, asLines: // The key takes a string, which has no keys below it.
		source.Key = r.valuesPath
		source.Takes = nil
	}
	return source
}
