package argoapps

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file places a null, by which a layer removes a value of the layers below it. Not every layer passes a null on.

// setNull removes a key, starting at the layer that would take any other value for it.
func (e *editor) setNull(c Change, chosen int) error {
	layer := e.Layers[chosen]
	_, isSet := values.Lookup(layer.Values, c.Key)
	deletion := Change{Key: c.Key, Value: treediff.Absent{}}
	switch {
	case isSet && e.holdsDefaults(layer): // A null removes a default only from a layer above it.
		return e.give(chosen, deletion)
	case layer.IsDefaults() && e.App.index.Request.Helm.Is4(): // Helm 4 drops the nulls of a chart's own values.
		later := 1 + e.scope.firstChoice(func(mayWrite placeFilter) int { return placeForNewKey(e.layerPlaces()[1:], mayWrite) })
		if later > 0 && !e.dropsNulls(later) {
			return e.give(later, c)
		}
		return e.noPlaceForNull(c.Key, chosen, "Helm 4 drops a null there; give the app a value file")
	case !e.dropsNulls(chosen):
		return e.give(chosen, c)
	}
	if isSet {
		e.changes[chosen] = append(e.changes[chosen], deletion)
	}
	below, highest, err := e.choose(c, chosen)
	if err != nil {
		return err
	}
	defaults, _ := e.Release.Chart.Effective(nil) // The checks of the edit report this error.
	switch _, hasDefault := values.Lookup(defaults, c.Key); {
	case highest < 0 && !hasDefault:
		return nil
	case below < 0:
		return e.noPlaceForNull(c.Key, chosen, "client-side apply drops a null there; apply the Application with ServerSideApply=true, or give it a value file")
	}
	return e.setNull(c, below)
}

// dropsNulls reports whether a layer is a valuesObject that loses its nulls on the way to the cluster.
func (e *editor) dropsNulls(layer int) bool {
	place := e.Layers[layer].Place
	return place.Field == render.FieldValuesObject && place.kind == inlineValues && !e.App.Pair.KeepsNulls()
}

// placeToWrite returns the place of a layer. The first inline values of an Application become a text if they need a null.
func (e *editor) placeToWrite(layer int) Place {
	place := e.Layers[layer].Place
	hasNull := slices.ContainsFunc(e.changes[layer], func(c Change) bool { return c.Value == nil })
	if hasNull && place.Field == render.FieldValuesObject && !e.App.Pair.KeepsNulls() {
		place.Field = render.FieldValues
	}
	return place
}

func (e *editor) noPlaceForNull(key values.Path, layer int, obstacle string) error {
	places := e.layerPlaces()
	places[layer].Obstacle = obstacle
	return NoPlaceError{Key: key, Places: places}
}
