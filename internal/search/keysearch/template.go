package keysearch

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/search/templatereads"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// readTemplate sets g.read, unless the goal's template is unknown.
func (s *search) readTemplate(ctx context.Context, g *goal) {
	template, isKnown := s.templates[g.template]
	if !isKnown {
		if trees, isParsed := s.Trees(ctx, g.template); isParsed {
			template = templatereads.Of(trees, g.template, s.effective)
		}
		s.templates[g.template] = template
	}
	if template == nil {
		g.read = templatereads.Field{File: g.template}
		return
	}
	g.read = template.Field(g.objectBefore, g.Path)
	// A key that is a part of the object's name makes another object, whatever else it does.
	name := treediff.Path{{Key: "metadata"}, {Key: "name"}}
	isInName := map[string]bool{}
	for _, key := range template.Field(g.objectBefore, name).Printed {
		if key.Depth == len(name) {
			isInName[itempath.String(key.Path)] = true
		}
	}
	g.read.Printed = slices.DeleteFunc(g.read.Printed, func(key templatereads.Key) bool { return isInName[itempath.String(key.Path)] })
}

// routesByTemplate returns a route for each key that the template reads at the goal's field, and that can make its change.
func (s *search) routesByTemplate(g *goal) (routes []route) {
	add := func(key templatereads.Key, form shape) {
		routes = append(routes, route{valuesPath: key.Path, depth: key.Depth, shape: form, isRead: true, guards: key.Guards})
	}
	for _, key := range g.read.Printed {
		if form, fits := g.printedShape(key, treediff.At(s.effective, key.Path)); fits {
			add(key, form)
		}
	}
	for _, key := range g.read.Ranged {
		if form, fits := g.rangedShape(key, treediff.At(s.effective, key.Path)); fits {
			add(key, form)
		}
	}
	for _, key := range g.read.Tested { // A template can write "true" itself, if a key is set.
		present := treediff.At(s.effective, key.Path)
		_, isSwitch := present.(bool)
		mayBeSwitch := isSwitch || present == nil || treediff.IsAbsent(present)
		if g.isBoolean() && mayBeSwitch && key.Depth == len(g.Path) {
			add(key, asInObject)
		}
	}
	return routes[:min(len(routes), maxCandidates)]
}

// printedShape returns the shape of a key that the template prints. It reports false if the key cannot make the goal's change.
func (g *goal) printedShape(key templatereads.Key, present any) (shape, bool) {
	if key.Depth < len(g.Path) {
		return g.shapeAround(key, present)
	}
	switch {
	case treediff.IsScalar(g.Before) && isEmpty(present):
		return asInObject, true
	case treediff.IsScalar(g.Before):
		form, held := g.shareOf(itempath.Key(key.Path), present, true)
		isTemplate := treediff.IsScalar(present) && countActions(present) > 0
		return form, held != noShare || isTemplate || g.offsetOf(present) != 0
	case treediff.IsItem(g.Path): // The key holds another item, which has to stay.
		return asInObject, false
	case treediff.IsScalar(g.After):
		return asInObject, true
	}
	return asInObject, isMapOrList(present)
}

// shapeAround is printedShape for a key that the template prints as a map or a list around the field.
func (g *goal) shapeAround(key templatereads.Key, present any) (shape, bool) {
	needsList := treediff.IsItem(g.Path[:key.Depth+1])
	switch items := present.(type) {
	case string:
		return asYAML, true
	case []any: // Some charts have [] as the default of a map.
		return asInObject, needsList || (len(items) == 0 && g.fitsByName(key.Path, key.Depth))
	}
	return asInObject, !treediff.IsScalar(present)
}

// rangedShape returns the shape of a map or a list that the template ranges over. It reports false if the key cannot make the
// goal's change.
func (g *goal) rangedShape(key templatereads.Key, present any) (shape, bool) {
	entries, _ := present.(map[string]any)
	items, _ := present.([]any)
	isMap := len(entries) > 0 || (key.HasNames && len(items) == 0)
	depthOfTexts := len(g.Path) - oneIf(treediff.IsItem(g.Path))
	makesTexts := key.Depth == depthOfTexts && g.changedTexts() != nil
	switch {
	case makesTexts && isMap:
		return asTextsOfMap, true
	case makesTexts:
		return asTextsOfList, true
	case key.Depth == len(g.Path):
		return asInObject, isMapOrList(g.Before)
	case isMap && treediff.IsItem(g.Path[:key.Depth+1]):
		return asEntries, true
	}
	return asInObject, true
}
