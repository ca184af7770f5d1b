package keysearch

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/search/templatereads"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// MaxTraced limits the scalars of a map or a list that Trace follows.
const MaxTraced = 100

// Source is a key that reaches a field.
type Source struct {
	// Field is the traced field, or a scalar inside it.
	Field treediff.Path
	Key   treediff.Path
	// IsSet is false for an empty key, which would replace the template's default or add the field.
	IsSet bool
	// Takes is an example of what the key takes: a map, a list or a scalar. It is nil for a string of several lines.
	Takes any
}

// Origin holds the keys that reach a field, or that would add it.
type Origin struct {
	Sources []Source
	// Place is where the template has the field.
	Place templatereads.Place
	// IsComplete is false if the search has stopped at a limit.
	IsComplete bool
}

// Trace finds the keys of a field in the same way as Find. It ignores object.After. Its error is that of the context.
func (r Release) Trace(ctx context.Context, object Want, field treediff.Path) (Origin, error) {
	object.After = object.Before
	s := r.newSearch([]Want{object})
	blank := object.blankGoal()
	value := treediff.At(blank.objectBefore, field)
	whole := blank.with(treediff.Change{Path: field})
	s.readTemplate(ctx, whole)
	origin := Origin{Place: whole.read.Place}
	if isEmpty(value) {
		origin.Sources = s.traceEmpty(ctx, field, blank)
		origin.IsComplete = !s.isOver()
		return origin, ctx.Err()
	}
	leaves := group.Where(itempath.Leaves(value, nil), func(leaf itempath.Leaf) bool { return treediff.IsScalar(leaf.Value) })
	// Each scalar becomes a goal that changes nothing, since only its keys are of interest.
	for _, leaf := range leaves[:min(len(leaves), MaxTraced)] {
		isItemName := len(leaf.Path) >= 2 && namesItem(leaf.Path)
		if !isItemName {
			s.goals = append(s.goals, blank.with(treediff.Change{Path: slices.Concat(field, leaf.Path), Before: leaf.Value, After: leaf.Value}))
		}
	}
	s.explore(ctx)
	for _, g := range s.goals {
		origin.Sources = append(origin.Sources, s.sourcesOf(ctx, g)...)
	}
	origin.IsComplete = !s.isOver() && len(leaves) <= MaxTraced
	return origin, ctx.Err()
}

// sourcesOf returns each key that reaches the scalar of an explored goal. The key that Find would choose comes first.
func (s *search) sourcesOf(ctx context.Context, g *goal) (sources []Source) {
	found := slices.Concat(g.sources, g.guardedSources())
	if !slices.ContainsFunc(found, func(p *probe) bool { return p.isSet }) {
		found = append(s.traceSwitch(ctx, g), found...)
	}
	if !lacksOption(g) && slices.Contains(found, g.options[0].steps[0].probe) {
		found = slices.Insert(found, 0, g.options[0].steps[0].probe)
	}
	for _, atOnePlace := range group.By(found, func(p *probe) string { return itempath.String(p.place) }) {
		first := atOnePlace[0]
		source := Source{Field: g.Path, Key: first.place, IsSet: first.isSet, Takes: g.Before}
		isListOrMultiline := overridestate.IsMergeable(treediff.At(s.effective, source.Key))
		if isListOrMultiline {
			source.Takes = nil // The field's scalar is no example of what such a key takes.
		}
		sources = append(sources, source)
	}
	if g.valueTemplate != nil {
		sources = append(sources, s.templateSource(g))
	}
	return sources
}

// namesItem reports whether a path ends in the field by which it names its last item, as env[name=A].name does.
func namesItem(path treediff.Path) bool {
	item, field := path[len(path)-2], path[len(path)-1]
	return slices.ContainsFunc(item.Item, func(f treediff.Field) bool { return f.Name == field.Key })
}

// traceSwitch looks for a boolean key that decides the goal's field, by flipping one key at a time. It returns the first
// probe whose key changes the field, or nil. Markers miss such a key if the template only tests it.
func (s *search) traceSwitch(ctx context.Context, g *goal) []*probe {
	switches := g.probesWith(func(m *mark) bool { return m.present == true || m.present == false })
	slices.SortStableFunc(switches, func(a, b *probe) int {
		return cmp.Or(oneIf(b.isRead)-oneIf(a.isRead), affinity(b.valuesPath, g.object.Name)-affinity(a.valuesPath, g.object.Name))
	})
	for _, p := range switches[:min(len(switches), maxSwitches)] {
		key := itempath.Key(p.place)
		if len(key) < len(p.place) { // The boolean is inside a list.
			continue
		}
		opposite := p.present == false
		out, err := s.render(ctx, values.With(s.Supplied, key, opposite))
		if err != nil {
			continue
		}
		object := out.object(g.object)
		if g.hasPlaceIn(object) && !g.isMetBy(object) {
			return []*probe{p}
		}
	}
	return nil
}

// traceEmpty finds the keys that would fill an empty field. The type of the field is unknown, so it tries a scalar, a map and
// a list. It starts with the type that most keys of that name have.
func (s *search) traceEmpty(ctx context.Context, field treediff.Path, blank goal) (sources []Source) {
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
		change := withSplitMaps(treediff.Changes(map[string]any{}, map[string]any{name: example}))[0]
		change.Path = slices.Concat(parentOf(field), change.Path)
		g := blank.with(change)
		s.goals = []*goal{g}
		s.explore(ctx)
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
func (s *search) emptySource(field treediff.Path, r route, example any) Source {
	belowKey := field[min(r.depth, len(field)):] // The route's key stands for the first r.depth steps of the field.
	source := Source{Field: field, Key: slices.Concat(r.valuesPath, belowKey), Takes: example}
	switch r.shape {
	case asEntries, asTextsOfMap: // The key takes a map in place of the list.
		source.Takes = map[string]any{}
	case asYAML, asLines: // The key takes a string, which has no keys below it.
		source.Key = r.valuesPath
		source.Takes = nil
	}
	return source
}
