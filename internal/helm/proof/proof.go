// Package proof renders a release twice, with different values or charts, and compares the objects that Argo CD would
// apply. Its results contain no secrets.
package proof

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/sdk"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Side is a chart and its rendering options. Name identifies it in errors.
type Side struct {
	Name  string
	Chart *chart.Chart
	chart.Rendering
	Static []chart.Document // plain manifests, for a side without a chart
	More   []Side           // the other sources of an Application
}

func (s Side) render(ctx context.Context) (documents []chart.Document, err error) {
	if documents = s.Static; s.Chart != nil {
		documents, err = s.Chart.Render(ctx, s.Rendering)
	}
	for _, other := range s.More {
		more, failed := other.render(ctx)
		documents, err = slices.Concat(documents, more), cmp.Or(err, failed)
	}
	return documents, err
}

// Comparison is the input of a proof.
type Comparison struct {
	Before, After Side
	Detector      *secret.Detector
	Layers        []map[string]any               // more values whose secrets are masked
	Ignore        func(manifest.Difference) bool // may be nil
}

// Result describes how two sides differ. They are equal if Differences is empty.
type Result struct {
	Objects, ObjectsAfter int
	Hooks, Tests, Ignored int // hooks are also counted in Objects and ObjectsAfter; tests are not
	Count                 int // the total number of differences; the list below may be cut short
	Differences           []Difference
	Random                []string // fields that were ignored because they change with each render
	Breaking, Immutable   []string // CRD changes that break stored objects, and changes to immutable fields
}

// Difference is one place at which objects differ. Before and After are JSON, shortened or masked.
type Difference struct {
	Object string `json:"object,omitempty"`
	Source string `json:"source,omitempty"`
	Change string `json:"change"`
	Path   string `json:"path,omitempty"`
	Before string `json:"before,omitempty"`
	After  string `json:"after,omitempty"`
}

// Run compares the sides. A side that renders no object is an error, never "equal".
func (c Comparison) Run(ctx context.Context) (Result, error) {
	a, err := c.Before.render(ctx)
	if err != nil {
		return Result{}, fmt.Errorf("%s: %w", c.Before.Name, err)
	}
	c.After.Known = a
	if c.Before.Chart == c.After.Chart && !c.Before.SkipSchema && values.Equal(c.Before.Values, c.After.Values) {
		c.After.SkipSchema = true // the same chart and values were just validated
	}
	b, err := c.After.render(ctx)
	if err != nil {
		return Result{}, fmt.Errorf("%s: %w", c.After.Name, err)
	}
	before, tests := Applied(a, c.Before.Namespace)
	after, _ := Applied(b, c.After.Namespace)
	anyA, errA := manifest.Any(before)
	anyB, errB := manifest.Any(after)
	if err := cmp.Or(errA, errB); err != nil {
		return Result{}, fmt.Errorf("rendered manifests: %w", err)
	}
	if !anyA || !anyB {
		return Result{}, fmt.Errorf("nothing is rendered: %s before, %s after", objects(anyA, before), objects(anyB, after))
	}
	r := Result{Objects: len(before), ObjectsAfter: len(after), Hooks: hooks(a), Tests: tests}
	differences, noise, err := c.compare(ctx, before, after, &r)
	if err != nil {
		return Result{}, fmt.Errorf("rendered manifests: %w", err)
	}
	if len(differences)+len(noise) == 0 {
		return r, nil
	}
	masker := c.masker()
	for _, x := range differences {
		if x.Immutable {
			r.Immutable = append(r.Immutable, maskedField(x, masker))
		}
		if x.Breaking != "" {
			r.Breaking = append(r.Breaking, x.Object.String()+": "+x.Breaking)
		}
	}
	r.Count, r.Differences = len(differences), maskedDifferences(differences, masker)
	r.Random = randomFields(noise, masker)
	return r, nil
}

// rounds limits the extra renders of each side. One is not enough: a random value can repeat by chance.
const rounds = 3

// compare returns the real differences, and separately the noise: fields that change each time a side is rendered.
// It needs an earlier render of each side, which records the variance of its charts.
func (c Comparison) compare(ctx context.Context, before, after []manifest.Text, r *Result) (found, noise []manifest.Difference, err error) {
	renderings := [2][][]manifest.Text{{before}, {after}}
	for round, compared := 0, []manifest.Difference(nil); ; round++ {
		if round == 0 || len(noise)+len(compared) > 0 { // without noise, the first result holds
			found, err = manifest.Compare(before, after, noise...)
			if all := len(found); c.Ignore != nil {
				found = slices.DeleteFunc(found, c.Ignore)
				r.Ignored = all - len(found)
			}
			compared = noise
		}
		if err != nil || len(found) == 0 || round == rounds {
			return found, noise, err
		}
		if round == 0 && c.sameInput() {
			noise, err = manifest.Noise(before, after)
			return nil, noise, err
		}
		variance := max(c.Before.variance(), c.After.variance())
		if variance == sdk.Steady || variance == sdk.Fresh && round > 0 && !shareField(found, noise) {
			return found, noise, nil
		}
		var group errgroup.Group // generating keys can take a second
		for i, s := range []Side{c.Before, c.After} {
			group.Go(func() error {
				texts, err := s.renderAgain(ctx, renderings[i][0])
				renderings[i] = append(renderings[i], texts)
				return err
			})
		}
		if err := group.Wait(); err != nil {
			return nil, nil, fmt.Errorf("second render: %w", err)
		}
		if noise, err = manifest.Shared(renderings[0], renderings[1]); err != nil {
			return nil, nil, fmt.Errorf("second render: %w", err)
		}
	}
}

// variance returns how much the renders of the side can differ.
func (s Side) variance() (most sdk.Variance) {
	if s.Chart != nil {
		most = s.Chart.Variance()
	}
	for _, other := range s.More {
		most = max(most, other.variance())
	}
	return most
}

// renderAgain repeats the render that gave the texts, without checking the same values and documents again.
func (s Side) renderAgain(ctx context.Context, first []manifest.Text) ([]manifest.Text, error) {
	s.SkipSchema, s.Known = true, nil
	for _, text := range first {
		s.Known = append(s.Known, chart.Document{Source: text.Source, Text: text.Content})
	}
	documents, err := s.render(ctx)
	texts, _ := Applied(documents, s.Namespace)
	return texts, err
}

// shareField reports whether a difference is in a field with noise. A line of a new key can repeat, unlike the whole key.
func shareField(found, noise []manifest.Difference) bool {
	return slices.ContainsFunc(found, func(d manifest.Difference) bool {
		return slices.ContainsFunc(noise, func(n manifest.Difference) bool {
			return d.Object == n.Object && (d.Path.HasPrefix(n.Path) || n.Path.HasPrefix(d.Path))
		})
	})
}

// sameInput reports whether both sides have the same chart, options and effective values. If so, every difference is
// random.
func (c Comparison) sameInput() bool {
	x, y := c.Before, c.After
	if x.Chart == nil || x.Chart != y.Chart || len(x.More)+len(y.More) > 0 || x.Release != y.Release || x.Namespace != y.Namespace ||
		x.KubeVersion != y.KubeVersion || x.SkipCRDs != y.SkipCRDs || !slices.Equal(x.APIVersions, y.APIVersions) {
		return false
	}
	for _, at := range values.Differences(x.Values, y.Values, 1) { // an edited value saves coalescing, which is slow
		was, _ := values.Lookup(x.Values, at)
		if is, _ := values.Lookup(y.Values, at); was != nil && is != nil {
			return false
		}
	}
	a, errA := c.Before.Chart.Effective(c.Before.Values)
	b, errB := c.After.Chart.Effective(c.After.Values)
	return errA == nil && errB == nil && values.Equal(a, b)
}

// argoHook makes an object an Argo CD hook, and overrides Helm's hook annotation.
const argoHook = "argocd.argoproj.io/hook"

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
		if doc.Hook && !isTest(doc) && !blank(doc.Text) {
			n++
		}
	}
	return n
}

// isTest reports whether a document is used only by the "helm test" command.
func isTest(doc chart.Document) bool { return doc.Test && !strings.Contains(doc.Text, argoHook) }

// Applied returns the documents that Argo CD applies, and the number of Helm tests. It skips tests and empty documents.
func Applied(documents []chart.Document, namespace string) (out []manifest.Text, tests int) {
	for _, doc := range documents {
		switch {
		case isTest(doc):
			tests++
		case !blank(doc.Text):
			out = append(out, manifest.Text{Source: doc.Source, Content: doc.Text, Namespace: namespace})
		}
	}
	return out, tests
}

func blank(text string) bool {
	for line := range strings.Lines(text) {
		line = strings.TrimSpace(line)
		if line != "" && !strings.HasPrefix(line, "#") && line != "---" {
			return false
		}
	}
	return true
}
