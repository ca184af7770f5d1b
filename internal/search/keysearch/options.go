package keysearch

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxOptions limits the options that are tried for one field.
const maxOptions = 6

// option is a way to reach a goal.
type option struct {
	steps []step
	// sideEffects counts the places outside the goals that its markers have reached.
	sideEffects  int
	goalsReached int
	// replacesBlock is true if it takes the place of what other keys, the defaults or the template give the object.
	replacesBlock bool
	// oddness rates how unlike their present values the new values of its keys are, if each key holds a piece of the field.
	oddness int
	// isRespelt is true if it gives the wanted image with the host of Docker Hub.
	isRespelt bool
	// isUntested is true if no marker has shown that it works.
	isUntested bool
}

// step is a change that is made on the route of a probe.
type step struct {
	*probe
	change treediff.Change
}

// optionsFor returns the ways to set the goal's field, judging by one rendered object (tree). The given probes are those
// whose markers appear in that field.
func (g *goal) optionsFor(arrived []*probe, tree map[string]any) (options []option) {
	var parts []*probe
	for _, p := range arrived {
		isWhole := slices.ContainsFunc(valuesAt(tree, g.Path), func(value any) bool { return fmt.Sprint(value) == p.Text() })
		setsFieldAlone := isWhole || !g.isOfScalar() || p.shape == asLines
		switch {
		case p.shape.isOfTexts():
			if steps := p.stepsForTexts(p.markedText(tree)); steps != nil {
				options = append(options, option{steps: steps})
			}
		case p.arrivesWithOffset(tree):
			options = append(options, p.optionWithOffset())
		case setsFieldAlone:
			options = append(options, option{steps: []step{{probe: p, change: g.Change}}})
		default:
			parts = append(parts, p)
		}
	}
	// Keys that each hold a piece of the field, such as an image's repository and tag, form one option together.
	return append(options, g.optionsForParts(parts, fmt.Sprint(treediff.At(tree, g.Path)))...)
}

// replacesBlock reports whether an option would hide the later updates of other values. A custom probe hides the other
// fields of the probe, a key for the whole image hides the tag, and a new item in a default list needs a copy of that list.
func (g *goal) replacesBlock(o option, renderWithMarker *output) bool {
	first := o.steps[0]
	if first.isInUse {
		return first.holdsDefaults && treediff.IsAbsent(first.change.Before)
	}
	isSetPiece := func(p *probe) bool { return p.isSet && g.isPieceOfField(p) }
	hidesPieces := first.wasRenderedAsValue && values.Equal(first.change.After, g.After) && slices.ContainsFunc(g.sources, isSetPiece)
	return hidesPieces || len(g.restoringSteps(o, renderWithMarker)) > 0
}

// isPieceOfField reports whether the probe's key holds a part of the goal's scalar, and not all of it.
func (g *goal) isPieceOfField(p *probe) bool {
	_, held := g.shareOf(itempath.Key(p.place), p.present, p.isRead)
	return treediff.IsScalar(g.Before) && held == pieceOfField
}

// addUntestedOptions adds an option for each key that a marker cannot test: either the chart has refused the marker, or
// the field is a boolean, whose key a template may check without printing it.
func (g *goal) addUntestedOptions() {
	pieces := group.Where(g.probes, func(p *probe) bool { return p.isRead && g.isPieceOfField(p) })
	if slices.ContainsFunc(pieces, func(p *probe) bool { return p.refused }) {
		for _, o := range g.optionsForParts(pieces, withMarkersFor(pieces, g.text)) {
			o.isUntested = true
			g.options = append(g.options, o)
		}
	}
	for _, p := range g.probes {
		mayBeCondition := g.isBoolean() && !p.wasRenderedAsValue
		takesField := !p.shape.isOfTexts() && !slices.Contains(pieces, p)
		if takesField && (p.refused || mayBeCondition) {
			g.options = append(g.options, option{steps: []step{{probe: p, change: g.Change}}, isUntested: true})
		}
	}
}

// keepBestOptions sorts the goal's options, best first, drops duplicates, and keeps at most maxOptions.
func (g *goal) keepBestOptions() {
	slices.SortStableFunc(g.options, g.compare)
	var distinct []option
	for _, duplicates := range group.By(g.options, option.id) {
		distinct = append(distinct, duplicates[0])
	}
	g.options = distinct[:min(len(distinct), maxOptions)]
}

// bestOption needs a goal that has an option.
func (g *goal) bestOption() option { return slices.MinFunc(g.options, g.compare) }

func (g *goal) compare(a, b option) int { return slices.Compare(g.rank(a), g.rank(b)) }

// The tiers of options, best first.
const (
	setsItToday = iota
	ordinary
	hidesUpdates
	untested
)

// tierOf returns the tier of an option. The key that sets a field today wins, with one exception: a default of the chart that
// other fields share has to compete with the unset keys, since one of those may be meant for this field alone.
func (g *goal) tierOf(o option) int {
	isSource := g.isSetBy(o)
	isOwn := o.sideEffects == 0 || o.steps[0].isSupplied
	switch {
	case o.isUntested && !(isSource && o.steps[0].isRead):
		return untested
	case isSource && isOwn && !g.isInBulk:
		return setsItToday
	case treediff.IsScalar(g.Before) && o.replacesBlock:
		return hidesUpdates
	}
	return ordinary
}

// isSetBy reports whether each key of an option gives the goal's field its present value, or a piece of it.
func (g *goal) isSetBy(o option) bool {
	return treediff.IsScalar(g.Before) && !slices.ContainsFunc(o.steps, func(s step) bool { return !s.isSet })
}

// rank returns the sort key of an option, most important criterion first. A lower rank is better.
func (g *goal) rank(o option) []int {
	first := o.steps[0]
	if o.isUntested {
		const behindTested = 1
		return []int{g.tierOf(o), behindTested, oneIf(!first.isRead), -affinity(first.valuesPath, g.object.Name)}
	}
	byEffect := []int{g.tierOf(o), 0, oneIf(o.isRespelt), o.sideEffects, -o.goalsReached, oneIf(o.replacesBlock), oneIf(!g.movesRegistry(o)), len(o.steps), o.oddness}
	byKey := []int{oneIf(!g.fitsByName(first.valuesPath, first.depth)), oneIf(!first.isInUse)}
	return slices.Concat(byEffect, first.distance(), byKey)
}

// id returns a text that is equal for two options that write the same values at the same places.
func (o option) id() (id string) {
	for _, s := range o.steps {
		id += fmt.Sprintf("%s=%v\n", s.Number, s.change.After) // Number identifies the marker, and so its place.
	}
	return id
}

func oneIf(condition bool) int {
	if condition {
		return 1
	}
	return 0
}
