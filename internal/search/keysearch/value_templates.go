package keysearch

import (
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file keeps the templates that stand in the values, such as "{{ .Values.image.tag }}" for a chart that runs tpl. A constant in
// their place would no longer follow the keys that they read, so the search looks for those keys instead.

// ErrTemplate means that the key of a Miss holds a template, and that no other key gives the field its value.
var ErrTemplate = errors.New("its value is a template, which must not be replaced by a fixed value")

// countActions returns the number of template actions in the strings of a value.
func countActions(value any) (count int) {
	for _, leaf := range itempath.Leaves(map[string]any{"": value}, nil) {
		text, _ := leaf.Value.(string)
		count += strings.Count(text, "{{")
	}
	return count
}

// replacesTemplate reports whether an edit of the values, which is to make a change of an object, loses a template action. A
// removed field or item may take its actions along. So may a text that the chart prints as it is, such as that of an alert, since the
// user has then changed the action itself.
func replacesTemplate(before map[string]any, edit valuesedit.ItemEdit, c treediff.Change) bool {
	key := itempath.Of(itempath.Key(edit.Path))
	actions := countActions(treediff.At(before, key))
	if actions == 0 || values.IsEmpty(c.After) {
		return false
	}
	after, err := edit.Apply(before)
	if err != nil {
		return false
	}
	lostInValues := actions - countActions(treediff.At(after, key))
	lostInObject := countActions(c.Before) - countActions(c.After)
	return lostInValues > max(lostInObject, 0)
}

// findTemplate sets g.valueTemplate if the template in a key makes the goal's field. It returns the number of further places that
// this template reaches. Each key gets a render of its own, because its marker hides the keys that its template reads.
func (s *search) findTemplate(ctx context.Context, g *goal) (sideEffects int) {
	for _, p := range g.templates[:min(len(g.templates), maxOptions)] {
		out, err := s.render(ctx, s.withMarks([]*probe{p}))
		if err != nil || !p.arrivesIn(out.object(g.object)) {
			continue
		}
		g.valueTemplate = p
		hasSameKey := func(other *probe) bool { return other.mark == p.mark }
		sharing := s.open(func(other *goal) bool { return slices.ContainsFunc(other.templates, hasSameKey) })
		return max(out.countMarkers(map[*mark]bool{p.mark: true})[p.mark]-len(sharing), 0)
	}
	return 0
}

// limitOptionsOfTemplates finds the goals that a template makes, and drops their options that change more than the template's own
// fields. A new image for a migration alone must not go to image.repository, which the main container reads too. An option stays if
// another goal needs its keys anyway.
func (s *search) limitOptionsOfTemplates(ctx context.Context) {
	allowed := map[*goal]int{}
	for _, g := range s.goals {
		allowed[g] = s.findTemplate(ctx, g)
	}
	isNeeded := map[*mark]bool{}
	for _, g := range s.open(func(g *goal) bool { return g.valueTemplate == nil && !lacksOption(g) }) {
		for _, next := range g.bestOption().steps {
			isNeeded[next.mark] = true
		}
	}
	for _, g := range s.open(func(g *goal) bool { return g.valueTemplate != nil }) {
		g.options = slices.DeleteFunc(g.options, func(o option) bool {
			hasFurtherKey := slices.ContainsFunc(o.steps, func(next step) bool { return !isNeeded[next.mark] })
			reachesFurther := o.isUntested || o.sideEffects > allowed[g]*len(o.steps)
			return hasFurtherKey && reachesFurther
		})
	}
}

// templateSource returns the key whose template makes the goal's field. For a field inside a text, that is the key of the text.
func (s *search) templateSource(g *goal) Source {
	key := g.valueTemplate.place
	if treediff.IsAbsent(treediff.At(s.effective, key)) {
		key = g.valueTemplate.valuesPath
	}
	return Source{Field: g.Path, Key: key, IsSet: true}
}
