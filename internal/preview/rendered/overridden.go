package rendered

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Overridden is an edit that does not reach an app, because another place wins. It holds no value, but its key is not masked.
type Overridden struct {
	Key treediff.Path
	// Object names the object that has the key, as in "Deployment web". It is empty for a value or an option.
	Object         string
	Edited, Winner Location
	// IsDefault is true if the edit is in the chart's own values.yaml.
	IsDefault bool
}

// Location is a line of a file. The line is 0 if the value is generated.
type Location struct {
	File string
	Line int
	// Field names the field that holds the values, such as helm.parameters. It is empty for a whole file.
	Field string
}

func (l Layer) locationOf(key values.Path) Location {
	location := Location{File: l.File, Line: l.Line(key)}
	if l.Field != "" {
		location.Field = render.FieldName(l.Field)
	}
	return location
}

// OverriddenValues returns the keys that get a new value in one layer, while the chart gets the same value as before from a
// higher one. It leaves out what the platform sets, which package overridestate checks. It renders nothing.
func OverriddenValues(before, after *Release) (found []Overridden) {
	earlier, layers := slices.Concat(before.Defaults, before.Layers), slices.Concat(after.Defaults, after.Layers)
	first := 0
	if after.Managed() > 0 {
		first = len(after.Defaults) + after.Managed()
	}
	for i := first; i < len(layers)-1; i++ {
		layer, isDefault := layers[i], i < len(after.Defaults)
		for _, leaf := range editedLeaves(earlier, layer, isDefault) {
			winner, at := winnerOver(layers[i+1:], leaf.Path)
			if winner == nil || !keepsOtherValue(before, after, leaf) {
				continue
			}
			found = append(found, Overridden{
				Key: itempath.Of(leaf.Path), Edited: layer.locationOf(leaf.Path), Winner: winner.locationOf(at), IsDefault: isDefault,
			})
		}
	}
	return found
}

// editedLeaves returns the new and changed values of a layer that the app had before too. A new default of a chart is left out,
// because it is meant to be overridden.
func editedLeaves(earlier []Layer, layer Layer, isDefault bool) (edited []values.Leaf) {
	i := slices.IndexFunc(earlier, func(old Layer) bool { return old.File == layer.File && old.Field == layer.Field })
	if i < 0 || values.Equal(earlier[i].Values, layer.Values) {
		return nil
	}
	for _, leaf := range values.Leaves(layer.Values, nil) {
		old, wasSet := values.Lookup(earlier[i].Values, leaf.Path)
		_, isEmptyMap := leaf.Value.(object)
		isEdited := !isDefault
		if wasSet {
			isEdited = !values.Equal(old, leaf.Value)
		}
		if isEdited && !isEmptyMap {
			edited = append(edited, leaf)
		}
	}
	return edited[:min(len(edited), MaxValues)]
}

// winnerOver returns the layer that decides a key, or nil, and the path that it sets. That path is shorter than the key if the
// layer replaces a whole map, as "resources: null" does.
func winnerOver(layers []Layer, key values.Path) (*Layer, values.Path) {
	for at := key; len(at) > 0; at = at[:len(at)-1] {
		i := Origin(layers, at)
		if i < 0 {
			continue
		}
		if _, isMap := values.At(layers[i].Values, at).(object); len(at) == len(key) || !isMap {
			return &layers[i], at
		}
	}
	return nil, nil
}

// keepsOtherValue reports whether the user's values are the same at a key on both sides, and differ from an edited value.
func keepsOtherValue(before, after *Release, edited values.Leaf) bool {
	old, wasSet := values.Lookup(before.Values, edited.Path)
	now, isSet := values.Lookup(after.Values, edited.Path)
	return wasSet == isSet && values.Equal(old, now) && !values.Equal(now, edited.Value)
}

// OverriddenOptions returns the edited Helm and Kustomize options of an Application that Argo CD does not use. An override file
// replaces a whole list, such as helm.parameters, and helm.valuesObject replaces all of helm.values.
func OverriddenOptions(p *graph.Pair) (found []Overridden) {
	if p.Before == nil || p.After == nil || p.SameSpec() {
		return nil
	}
	if len(p.Before.Inputs) != len(p.After.Inputs) {
		return nil
	}
	for i, in := range p.After.Inputs {
		earlier := p.Before.Inputs[i]
		at := graph.PathOf(in.Source.Source).Key(in.Tool)
		was := kubefields.NestedMap(values.At(p.Before.Tree, graph.PathOf(earlier.Source.Source).Key(in.Tool)))
		is := kubefields.NestedMap(values.At(p.After.Tree, at))
		for _, name := range values.Keys(is, nil) {
			if values.Equal(was[name], is[name]) {
				continue
			}
			option := values.PathOf(in.Tool, name)
			winner, isReplaced := replacedBy(in, option, is[name])
			isReplaced = isReplaced && in.Options == earlier.Options
			if name == render.FieldValues && hasSameValuesObject(was, is) {
				winner = optionLocation(p.After, at.Key(render.FieldValuesObject), render.FieldName(render.FieldValuesObject))
				isReplaced = true
			}
			if isReplaced {
				found = append(found, Overridden{Key: itempath.Of(option), Edited: optionLocation(p.After, at.Key(name), option.String()), Winner: winner})
			}
		}
	}
	return found
}

// replacedBy returns the last override file that sets an option, and reports whether it has another value than the Application.
func replacedBy(in *graph.Input, option values.Path, value any) (Location, bool) {
	for _, override := range slices.Backward(in.Overrides) {
		if field := fieldIn(override, option); field.value != nil {
			return Location{File: field.file, Line: field.lineOf(nil)}, !values.Equal(field.value, value)
		}
	}
	return Location{}, false
}

func hasSameValuesObject(was, is object) bool {
	return is[render.FieldValuesObject] != nil && values.Equal(was[render.FieldValuesObject], is[render.FieldValuesObject])
}

func optionLocation(n *graph.Node, at values.Path, field string) Location {
	return Location{File: n.File, Line: n.WrittenLine(at), Field: field}
}
