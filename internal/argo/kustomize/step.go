package kustomize

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"

	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	"sigs.k8s.io/kustomize/api/filters/replacement"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/api/resource"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/kio"
	"sigs.k8s.io/kustomize/kyaml/utils"
	kyaml "sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/limit"
)

const (
	// lastStep is a transformer that changes nothing. It gives the budget a look at the objects before vars are filled in.
	lastStep     = "{apiVersion: builtin, kind: AnnotationsTransformer, metadata: {name: " + lastStepName + "}}"
	lastStepName = "kubectl-apl-last-step"
	lastStepFile = "/kubectl-apl/last-step"
	// maxImage limits an entry of images, which can be written to any number of containers. Registries allow half of it.
	maxImage = 1024
)

// step is a transformer of the library that keeps to the budget of its build.
type step struct {
	plugin resmap.TransformerPlugin
	budget *budget
	isLast bool
}

func (s *step) Config(helpers *resmap.PluginHelpers, config []byte) error {
	s.budget = budgetOf(helpers)
	s.isLast = bytes.Contains(config, []byte(lastStepName))
	if s.budget != nil && bytes.ContainsRune(config, '&') && bytes.ContainsRune(config, '*') {
		inputs, _ := Plugin{YAML: config}.Inputs() // The plugin refuses a field of the wrong type.
		for _, patch := range inputs.Inline {
			if err := s.budget.spend(textSize(patch)); err != nil {
				return err
			}
		}
	}
	return s.plugin.Config(helpers, config)
}

func (s *step) Transform(objects resmap.ResMap) error {
	if s.budget == nil {
		return s.plugin.Transform(objects)
	}
	if s.isLast {
		if err := s.budget.affordVars(objects); err != nil {
			return err
		}
	}
	if err := s.affordFields(objects); err != nil {
		return err
	}
	return s.budget.measure(func() int { return objectsSize(objects) }, func() error { return s.run(objects) })
}

// run transforms the objects. It applies a JSON patch to one after the other, since only the result shows its cost.
func (s *step) run(objects resmap.ResMap) error {
	view := &stepObjects{ResMap: objects, budget: s.budget}
	err := s.plugin.Transform(view)
	for err == nil && len(view.selected) > 1 {
		if err := s.budget.spend(treeSize(view.selected[0].YNode()) - view.sizeBefore); err != nil {
			return err
		}
		view.selected = view.selected[1:]
		err = s.plugin.Transform(view)
	}
	if _, isTooLarge := errors.AsType[*jsonpatch.AccumulatedCopySizeError](err); isTooLarge {
		s.budget.stop(errCopied)
	}
	return err
}

// affordFields returns an error if a transformer would write its labels, its prefix or the like to too many fields.
func (s *step) affordFields(objects resmap.ResMap) error {
	var fields struct {
		Labels, Annotations map[string]string
		Prefix, Suffix      string
		Metadata            struct{ Namespace string }
		ImageTag            types.Image
		FieldSpecs          []types.FieldSpec
	}
	if err := convert(s.plugin, &fields); err != nil {
		return err
	}
	if image := fields.ImageTag; len(image.NewName+image.NewTag+image.TagSuffix+image.Digest) > maxImage {
		s.budget.stop(limit.Errorf("an entry of images has more than %d characters", maxImage))
	}
	size := len(fields.Prefix) + len(fields.Suffix) + len(fields.Metadata.Namespace)
	for _, pairs := range []map[string]string{fields.Labels, fields.Annotations} {
		for key, value := range pairs {
			size += 2*nodeSize + len(key) + len(value)
		}
	}
	if size == 0 {
		return s.budget.afford(0, 0)
	}
	all := objects.Resources()
	count := len(all)
	for _, spec := range fields.FieldSpecs {
		path := utils.PathSplitter(spec.Path, "/")
		for _, object := range all {
			if spec.Kind == "" || spec.Kind == object.GetKind() {
				count += places(object.YNode(), path)
			}
		}
	}
	return s.budget.afford(count, size)
}

// convert copies the exported fields of a value whose type is internal to the library.
func convert(from, to any) error {
	text, err := json.Marshal(from)
	if err != nil {
		return err
	}
	return json.Unmarshal(text, to)
}

// stepObjects is what a transformer sees of the objects.
type stepObjects struct {
	resmap.ResMap
	budget *budget
	// selected holds the targets of a patch that are still to do, and sizeBefore the size of the first.
	selected   []*resource.Resource
	sizeBefore int
}

// Select returns only the next target of a patch.
func (o *stepObjects) Select(selector types.Selector) (next []*resource.Resource, err error) {
	if len(o.selected) == 0 {
		o.selected, err = o.ResMap.Select(selector)
	}
	if len(o.selected) == 0 {
		return nil, err
	}
	o.sizeBefore = treeSize(o.selected[0].YNode())
	return slices.Clone(o.selected[:1]), nil
}

// ApplySmPatch applies a strategic merge patch to all its targets at once.
func (o *stepObjects) ApplySmPatch(targets *resource.IdSet, patch *resource.Resource) error {
	if len(o.selected) > 1 {
		targets = resource.MakeIdSet(o.selected)
	}
	o.selected = nil
	if err := o.budget.afford(targets.Size(), treeSize(patch.YNode())); err != nil {
		return err
	}
	return o.ResMap.ApplySmPatch(targets, patch)
}

// ApplyFilter applies replacements field by field, and other filters as they are.
func (o *stepObjects) ApplyFilter(filter kio.Filter) error {
	replacements, ok := filter.(replacement.Filter)
	if !ok {
		return o.ResMap.ApplyFilter(filter)
	}
	return o.ResMap.ApplyFilter(kio.FilterFunc(func(objects []*kyaml.RNode) ([]*kyaml.RNode, error) {
		for _, r := range replacements.Replacements {
			if err := o.budget.replace(objects, r); err != nil {
				return nil, err
			}
		}
		return objects, nil
	}))
}
