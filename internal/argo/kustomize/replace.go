package kustomize

import (
	"cmp"
	"errors"
	"slices"

	"sigs.k8s.io/kustomize/api/filters/replacement"
	"sigs.k8s.io/kustomize/api/resource"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/resid"
	"sigs.k8s.io/kustomize/kyaml/utils"
	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"
)

// holderKind is the kind of an object that holds the value of a replacement, whatever becomes of its source.
const holderKind = "kubectl-apl-replacement"

// replace applies a replacement as the library does, which writes each field. It checks the budget between the fields,
// because a value that is written into itself doubles each time.
func (b *budget) replace(objects []*kyaml.RNode, r types.Replacement) error {
	withoutTargets := r
	if r.Targets != nil {
		withoutTargets.Targets = []*types.TargetSelector{}
	}
	if err := applyReplacement(objects, withoutTargets); err != nil { // The library finds the errors of the source.
		return err
	}
	holder := kyaml.NewMapRNode(&map[string]string{kyaml.KindField: holderKind})
	value, err := sourceValue(objects, r)
	if err != nil {
		return err
	}
	holder.YNode().Content = append(holder.YNode().Content, kyaml.NewStringRNode("value").YNode(), value)
	for _, selector := range r.Targets {
		targets, err := selectTargets(objects, selector)
		if err != nil {
			return err
		}
		paths := selector.FieldPaths
		if len(paths) == 0 {
			paths = []string{types.DefaultReplacementFieldPath}
		}
		for _, object := range targets {
			for _, path := range paths {
				if err := b.afford(places(object.YNode(), utils.SmarterPathSplitter(path, ".")), treeSize(value)); err != nil {
					return err
				}
				size := func() int { return treeSize(object.YNode()) }
				write := func() error {
					return applyReplacement([]*kyaml.RNode{holder, object}, fromHolder(r, path, selector.Options))
				}
				if err := b.measure(size, write); err != nil {
					return err
				}
			}
		}
	}
	return nil
}

func applyReplacement(objects []*kyaml.RNode, r types.Replacement) error {
	_, err := replacement.Filter{Replacements: []types.Replacement{r}}.Filter(objects)
	return err
}

// fromHolder returns a replacement from the holder to one field of all other objects.
func fromHolder(r types.Replacement, path string, options *types.FieldOptions) types.Replacement {
	holder := resid.ResId{Gvk: resid.Gvk{Kind: holderKind}}
	r.Targets = []*types.TargetSelector{{Select: &types.Selector{}, Reject: []*types.Selector{{ResId: holder}}, FieldPaths: []string{path}, Options: options}}
	if r.Source != nil {
		r.Source = &types.SourceSelector{ResId: holder, FieldPath: "value", Options: r.Source.Options}
	}
	return r
}

// sourceValue returns the field that a valid replacement reads. A part of it is taken once, and so from a copy.
func sourceValue(objects []*kyaml.RNode, r types.Replacement) (*kyaml.Node, error) {
	if r.SourceValue != nil {
		return kyaml.NewScalarRNode(*r.SourceValue).YNode(), nil
	}
	isSource := func(id resid.ResId) bool { return id.IsSelectedBy(r.Source.ResId) }
	i := slices.IndexFunc(objects, func(object *kyaml.RNode) bool { return slices.ContainsFunc(allIDs(object), isSource) })
	path := utils.SmarterPathSplitter(cmp.Or(r.Source.FieldPath, types.DefaultReplacementFieldPath), ".")
	value, err := objects[i].Pipe(kyaml.Lookup(path...))
	if r.Source.Options != nil && r.Source.Options.Delimiter != "" {
		value = value.Copy()
	}
	return value.YNode(), err
}

// allIDs returns the current and the earlier identities of an object.
func allIDs(object *kyaml.RNode) []resid.ResId {
	group, version := resid.ParseGroupVersion(object.GetApiVersion())
	current := resid.NewResIdWithNamespace(resid.Gvk{Group: group, Version: version, Kind: object.GetKind()}, object.GetName(), object.GetNamespace())
	return append((&resource.Resource{RNode: *object}).PrevIds(), current)
}

func selectTargets(objects []*kyaml.RNode, selector *types.TargetSelector) (targets []*kyaml.RNode, err error) {
	if selector.Select == nil {
		return nil, errors.New("a target has no select")
	}
	patterns, err := types.NewTargetSelectorRegex(selector)
	if err != nil {
		return nil, err
	}
	for _, object := range objects {
		isSelected, err := hasMetadata(object, selector.Select)
		for _, reject := range selector.Reject {
			if isSelected && reject.LabelSelector+reject.AnnotationSelector != "" {
				var isRejected bool
				isRejected, err = hasMetadata(object, reject)
				isSelected = !isRejected && err == nil
			}
		}
		if err != nil {
			return nil, err
		}
		ids := allIDs(object)
		if isSelected && slices.ContainsFunc(ids, patterns.Selects) && !patterns.RejectsAny(ids) {
			targets = append(targets, object)
		}
	}
	return targets, nil
}

// hasMetadata reports whether an object has the labels and the annotations that a selector asks for.
func hasMetadata(object *kyaml.RNode, selector *types.Selector) (bool, error) {
	if selector.LabelSelector+selector.AnnotationSelector == "" {
		return true, nil
	}
	hasAnnotations, err := object.MatchesAnnotationSelector(selector.AnnotationSelector)
	if err != nil {
		return false, err
	}
	hasLabels, err := object.MatchesLabelSelector(selector.LabelSelector)
	return hasAnnotations && hasLabels && err == nil, err
}
