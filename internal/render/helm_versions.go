package render

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// helmChoice gives a chart the Helm of the loader. If that is only assumed, a chart that Helm 3 alone renders gets Helm 3. It is safe
// for concurrent use.
type helmChoice struct {
	source *loading
	files  Chart
	// load loads the chart, and merges its values, as a version of Helm does.
	load func(helmversion.Major) (*Release, error)
	// withDefault loads the chart for the Helm of the loader, once.
	withDefault func() (*Release, error)
	// needsHelm4 is true if the source asks for Helm 4, or a template calls one of its functions. withDefault sets it.
	needsHelm4 bool

	trial sync.Once
	helm3 atomic.Pointer[Release] // nil unless the trial has chosen Helm 3
	// forced is nil unless Source.UseHelm has chosen a version.
	forced func() (*Release, error)
}

func (s *loading) newHelmChoice(files Chart, load func(helmversion.Major) (*Release, error)) *helmChoice {
	c := &helmChoice{source: s, files: files, load: load}
	c.withDefault = sync.OnceValues(c.loadDefault)
	s.choices = append(s.choices, c)
	return c
}

// release returns the chart with its values.
func (c *helmChoice) release() (*Release, error) {
	if c.forced != nil {
		return c.forced()
	}
	release, err := c.withDefault()
	if helm3 := c.helm3.Load(); helm3 != nil {
		return helm3, nil
	}
	return release, err
}

// loadDefault renders with Helm 3 only if there is a sign that the version matters.
func (c *helmChoice) loadDefault() (*Release, error) {
	release, err := c.load(c.source.loader.Helm)
	switch {
	case !c.source.loader.IsHelmAssumed:
	case c.source.asksForHelm4():
		c.needsHelm4 = true
	case err != nil:
		c.trial.Do(func() { c.tryHelm3(nil) })
	case c.source.loader.mentionsHelm4(c.files, release.Chart):
		_, errHelm3 := c.renderedByHelm3(release)
		c.needsHelm4 = errors.Is(errHelm3, helmengine.ErrNeedsHelm4)
		if c.needsHelm4 {
			c.source.warnOfHelm4(phrase.Named("the chart", release.Chart.Title()) + " needs Helm 4")
		}
	}
	return release, err
}

// render renders the chart. If an assumed Helm 4 fails, Helm 3 gets its turn: a chart can check the version of Helm, or need its
// handling of nulls.
func (c *helmChoice) render(ctx context.Context, options Options) ([]chart.Document, error) {
	release, err := c.release()
	if err != nil {
		return nil, err
	}
	documents, err := release.documents(ctx, options)
	isAssumed := c.source.loader.IsHelmAssumed && release.Chart.Helm().Is4() && c.forced == nil
	if !isAssumed || c.needsHelm4 || !errors.Is(err, chart.ErrRender) {
		return documents, err
	}
	c.trial.Do(func() { c.tryHelm3(release) })
	if helm3 := c.helm3.Load(); helm3 != nil {
		return helm3.documents(ctx, options)
	}
	return nil, err
}

// tryHelm3 chooses Helm 3 if that renders the source. The release is nil if Helm 4 cannot load it.
func (c *helmChoice) tryHelm3(helm4 *Release) {
	helm3, err := c.renderedByHelm3(helm4)
	if err != nil {
		return
	}
	if helm4 != nil {
		if _, err := helm4.documents(context.Background(), Options{}); err == nil { // Only the options of one render have failed it.
			return
		}
	}
	c.source.warnings.add(phrase.Named("the chart", helm3.Chart.Title()) + " needs Helm 3, so it fails in " + argoversion.HelmVersion4.Versions())
	c.helm3.Store(helm3)
}

// renderedByHelm3 loads the source for Helm 3, with the APIs of a release that can be nil. It fails if Helm 3 cannot render that.
func (c *helmChoice) renderedByHelm3(helm4 *Release) (*Release, error) {
	helm3, err := c.load(helmversion.V3)
	if err != nil {
		return nil, err
	}
	if helm4 != nil {
		helm3.APIVersions = helm4.APIVersions
		helm3.AssumesAPIs = helm4.AssumesAPIs
	}
	// Other callers wait for the result, and a render has its own time limit.
	if _, err := helm3.documents(context.Background(), Options{}); err != nil {
		return nil, err
	}
	return helm3, nil
}

func (s *loading) warnOfHelm4(cause string) {
	s.warnings.add(cause + ", so it requires " + argoversion.HelmVersion4.Versions())
}

func (s *loading) asksForHelm4() bool { return s.options.Helm != nil && s.options.Helm.Version == "v4" }

// mentionsHelm4 reports whether a file of a chart has the name of a function that Helm 3 lacks.
func (l *Loader) mentionsHelm4(files Chart, loaded *chart.Chart) bool {
	isInChart := func(name string) bool { return len(loaded.FilesWith(name)) > 0 }
	return l.newFunctions.Get(files.Key, func() bool { return slices.ContainsFunc(helmengine.Helm4Names(), isInChart) })
}

// prepare lets Loader.Prepare adjust or refuse a release, and returns its warning. It also refuses what the Helm of this version of
// Argo CD refuses.
func (s *loading) prepare(files Chart, release *Release) (warning string) {
	validates := !release.SkipSchema
	if s.loader.Prepare != nil {
		release.Rendering, warning, release.refusal = s.loader.Prepare(release.Chart, release.Rendering)
	}
	if validates && release.SkipSchema { // Loader.Prepare has found an external reference.
		if err := s.checkExternalSchemas(release); err != nil {
			release.refusal = err
			return ""
		}
	}
	if release.refusal == nil {
		release.refusal = s.checkDurations(files, release)
	}
	return warning
}

// checkExternalSchemas returns an error if Argo CD's Helm does not fetch what a schema of the chart refers to.
func (s *loading) checkExternalSchemas(release *Release) error {
	_, enabled, err := release.Chart.Judged(release.Rendering.Values)
	if err != nil {
		return nil //nolint:nilerr // Loader.Prepare has reported it.
	}
	cause := helmtemplate.ExternalSchema(enabled)
	if cause == "" || !s.failsFrom(argoversion.RefusesExternalSchemas, "chart "+release.Chart.Title()+": "+cause) {
		return nil
	}
	next := helmtemplate.SkipSchemaAdvice
	if s.Tool == ToolKustomize { // It has no such option.
		next = helmtemplate.InlineSchemaAdvice
	}
	failure := fmt.Errorf("the chart %q %w: %s in %s", release.Chart.Title(), chart.ErrRender, cause, argoversion.RefusesExternalSchemas.Versions())
	return finding.WithNext(failure, finding.Prose(next))
}

// checkDurations returns an error if a template needs a function that the Helm 4 of this Argo CD does not have yet.
func (s *loading) checkDurations(files Chart, release *Release) error {
	version := s.loader.ArgoCD
	hasDurations := version.IsKnown() && version.Has(argoversion.DurationFunctions)
	if !release.Chart.Helm().Is4() || hasDurations {
		return nil
	}
	isHelm3Replaced := version.IsKnown() && !version.Has(argoversion.HelmVersion4) // --helm=4 then stands for an upgrade.
	if isHelm3Replaced || !s.loader.mentionsHelm4(files, release.Chart) {
		return nil
	}
	trial := release.Rendering
	trial.SkipSchema = true
	trial.Engine.LacksDurations = true
	_, err := release.Chart.Render(context.Background(), trial)
	if !errors.Is(err, helmengine.ErrNeedsHelm4) {
		return nil
	}
	if s.mayHave(argoversion.DurationFunctions, "chart "+release.Chart.Title()+" calls a function for durations, which Helm has") {
		return nil
	}
	return err
}
