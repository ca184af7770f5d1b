package argoapps

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file chooses the layer that takes the change of a key.

// choose returns the layer that takes a change, and the highest layer that sets its key. It looks only at the layers before end.
// Each result can be -1. The error is a NoPlaceError for a layer that an assumed app reads too, and for an Application that would
// not be deployed.
func (e *editor) choose(c Change, end int) (chosen, highest int, err error) {
	highest = (&Stack{Layers: e.Layers[:end]}).highestThatSets(c.Key)
	chosen, isDeployed := e.App.choosePlace(e.layerPlaces(), highest, e.scope, func(mayWrite placeFilter) int {
		return e.chooseAmong(c, highest, end, mayWrite)
	})
	refusal := e.noPlace(c.Key, highest)
	switch {
	case chosen < 0:
	case !e.scope.mayWrite(e.Layers[chosen].Place): // Any other place would get a second copy, above the team's own line.
		refusal.Places = []Place{e.Layers[chosen].Place}
		if chosen != highest {
			refusal.Decides = nil
		}
		return -1, highest, refusal
	case !isDeployed:
		refusal.Places[chosen-max(highest, 0)].Obstacle = isUnapplied
		return -1, highest, refusal
	}
	return chosen, highest, nil
}

// chooseAmong returns the highest layer that sets the key of a change, if that may be written. Otherwise it returns the best of the
// later layers before end, or -1.
func (e *editor) chooseAmong(c Change, highest, end int, mayWrite placeFilter) int {
	if highest >= 0 && e.canTake(highest, c, mayWrite) && !e.isOnlyDefault(e.Layers[highest], c.Key, mayWrite) {
		return highest
	}
	first := highest + 1
	later := fileWithParent(c.Key, e.Layers[first:end], mayWrite)
	if later < 0 {
		later = placeForNewKey(e.layerPlaces()[first:end], mayWrite)
	}
	if later < 0 {
		return -1
	}
	return first + later
}

// fileWithParent returns the index of the value file that has the longest part of a key's path, or -1 if none has any. For
// auth.resources.limits, that is the file with auth.resources. Of two such files, it returns the later one.
func fileWithParent(key values.Path, layers []Layer, mayWrite placeFilter) int {
	for depth := len(key) - 1; depth > 0; depth-- {
		for i, layer := range slices.Backward(layers) {
			_, hasPart := values.Lookup(layer.Values, key[:depth])
			if hasPart && layer.Place.kind == valueFile && mayWrite(layer.Place) {
				return i
			}
		}
	}
	return -1
}

// canTake reports whether a layer may be written. Parameters take only a scalar, and only for the key of one of them.
func (e *editor) canTake(layer int, c Change, mayWrite placeFilter) bool {
	place := e.Layers[layer].Place
	if !mayWrite(place) {
		return false
	}
	if place.kind != parameters {
		return true
	}
	switch c.Value.(type) {
	case map[string]any, []any:
		return false
	}
	return rendered.ParameterOf(helmOptions(e.chart)[render.FieldParameters], c.Key) >= 0
}

// isOnlyDefault reports whether a layer is the chart's values.yaml, and an edit of a key belongs above it. The next copy of a
// chart replaces the defaults of its own templates, so those are edited only if the app has no better place.
func (e *editor) isOnlyDefault(layer Layer, key values.Path, mayWrite placeFilter) bool {
	switch {
	case !layer.IsDefaults():
		return false
	case !mayWrite(layer.Place):
		return true
	}
	isBestPlace := placeForNewKey(e.layerPlaces(), mayWrite) == 0
	return !isBestPlace && !e.isOverrideInDefaults(key)
}

// isOverrideInDefaults reports whether a key of the chart's values.yaml is no default of the chart's own templates. It is for a
// dependency, or the Application names that file as a value file.
func (s *Stack) isOverrideInDefaults(key values.Path) bool {
	return slices.ContainsFunc(s.Layers[1:], s.holdsDefaults) || s.isForDependency(key)
}
