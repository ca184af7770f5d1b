// Package proof renders a release twice, with different values or charts, and compares the objects that Argo CD would
// apply. Its results contain no secrets.
package proof

import (
	"context"
	"fmt"
	"slices"
	"text/template"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Side is a chart and its rendering options. Name identifies it in errors.
type Side struct {
	Name string
	helmtemplate.Input
	Static []chart.Document // plain manifests, for a side without a chart
	More   []Side           // the other sources of an Application
}

// rendered is a side with its output, whose random functions are pinned.
type rendered struct {
	random.Side
	documents []chart.Document
}

// pinned renders the side. Its Known documents, and later those of this render, are not checked again.
func (s Side) pinned(ctx context.Context) (out rendered, err error) {
	out.Side, err = random.Pinned(ctx, func(ctx context.Context, functions template.FuncMap) ([]manifest.Text, error) {
		documents, err := s.render(ctx, helmengine.Options{Functions: functions, Parsed: s.Engine.Parsed})
		if err != nil {
			return nil, err
		}
		s.Known = documents
		s.SkipSchema = true
		texts, _ := helmtemplate.Applied(documents, s.Namespace)
		return texts, nil
	})
	out.documents = s.Known
	return out, err
}

func (s Side) render(ctx context.Context, options helmengine.Options) ([]chart.Document, error) {
	s.Engine = options
	documents := s.Static
	if s.Chart != nil {
		var err error
		documents, err = s.Chart.Render(ctx, s.Rendering)
		if err != nil {
			return nil, err
		}
	}
	for _, other := range s.More {
		more, err := other.render(ctx, options)
		if err != nil {
			return nil, err
		}
		documents = slices.Concat(documents, more)
	}
	return documents, nil
}

// Comparison is the input of a proof.
type Comparison struct {
	Before, After Side
	Detector      *secret.Detector
	Layers        []map[string]any               // more values whose secrets are masked
	Ignore        func(manifest.Difference) bool // may be nil
	// Rendered receives the outputs of both sides, which can contain secrets. It may be nil.
	Rendered func(before, after random.Side)
	// MayBeEmpty is set if the values ask for no object.
	MayBeEmpty bool
}

// Result describes how two sides differ. They are equal if Differences is empty.
type Result struct {
	Objects, ObjectsAfter int
	Hooks, Tests, Ignored int // hooks are also counted in Objects and ObjectsAfter; tests are not
	Count                 int // the total number of differences; the list below may be cut short
	Differences           []Difference
	Random                []string // fields that change with each render, and in nothing else
	Breaking, Immutable   []string // CRD changes that break stored objects, and changes to immutable fields
}

// Difference is one difference between two sets of rendered objects.
type Difference struct {
	// Object is the object that differs.
	Object string `json:"object,omitempty"`
	// Source is the template that renders the object.
	Source string `json:"source,omitempty"`
	// Change is `added`, `removed` or `changed`.
	Change string `json:"change"`
	// Path is the path of the field.
	Path string `json:"path,omitempty"`
	// Before is the old value as JSON text, which can be shortened or masked.
	Before string `json:"before,omitempty"`
	// After is the new value as JSON text, which can be shortened or masked.
	After string `json:"after,omitempty"`
}

// Run compares the sides. Unless MayBeEmpty is set, a side that renders no object is an error, never "equal".
func (c Comparison) Run(ctx context.Context) (Result, error) {
	parsed := &helmengine.Parsed{}
	defer parsed.Clear() // The caller can keep the outputs, which refer to it.
	c.Before.Engine.Parsed = parsed
	c.After.Engine.Parsed = parsed
	before, err := c.Before.pinned(ctx)
	if err != nil {
		return Result{}, fmt.Errorf("%s: %w", c.Before.Name, err)
	}
	c.After.Known = before.documents
	if c.Before.Chart == c.After.Chart && !c.Before.SkipSchema && values.Equal(c.Before.Values, c.After.Values) {
		c.After.SkipSchema = true // the same chart and values were just validated
	}
	after, err := c.After.pinned(ctx)
	if err != nil {
		return Result{}, fmt.Errorf("%s: %w", c.After.Name, err)
	}
	if err := bothHaveObjects(before.Texts, after.Texts); err != nil && !c.MayBeEmpty {
		return Result{}, err
	}
	if c.Rendered != nil {
		c.Rendered(before.Side, after.Side)
	}
	differences, noise, err := random.Compare(ctx, before.Side, after.Side)
	if err != nil {
		return Result{}, fmt.Errorf("rendered manifests: %w", err)
	}
	r := Result{Objects: len(before.Texts), ObjectsAfter: len(after.Texts), Hooks: hooks(before.documents)}
	_, r.Tests = helmtemplate.Applied(before.documents, c.Before.Namespace)
	if c.Ignore != nil {
		all := len(differences)
		differences = slices.DeleteFunc(differences, c.Ignore)
		r.Ignored = all - len(differences)
	}
	if len(differences)+len(noise) == 0 {
		return r, nil
	}
	m := c.newMasker(ctx, differences)
	for _, x := range differences {
		if x.Immutable {
			r.Immutable = append(r.Immutable, maskedField(x, m))
		}
		if x.Breaking != "" {
			r.Breaking = append(r.Breaking, x.Object.String()+": "+x.Breaking)
		}
	}
	r.Count, r.Differences = len(differences), maskedDifferences(differences, m)
	r.Random = randomFields(noise, m)
	return r, nil
}

func bothHaveObjects(before, after []manifest.Text) error {
	anyBefore, err := manifest.Any(before)
	if err != nil {
		return fmt.Errorf("rendered manifests: %w", err)
	}
	anyAfter, err := manifest.Any(after)
	if err != nil {
		return fmt.Errorf("rendered manifests: %w", err)
	}
	if !anyBefore || !anyAfter {
		return fmt.Errorf("nothing is rendered: %s before, %s after", objects(anyBefore, before), objects(anyAfter, after))
	}
	return nil
}

func objects(has bool, texts []manifest.Text) string {
	if !has {
		return "0 objects"
	}
	return finding.Count(len(texts), "object")
}

// hooks counts the hooks other than tests. Argo CD applies them during a sync, so they are compared too.
func hooks(documents []chart.Document) int {
	n := 0
	for _, doc := range documents {
		if doc.Hook && !helmtemplate.IsTest(doc) && !helmtemplate.IsBlank(doc.Text) {
			n++
		}
	}
	return n
}
