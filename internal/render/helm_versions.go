package render

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
)

// helmChoice gives a chart the Helm of the loader, or Helm 4 if Loader.MayUseHelm4 is set and only that renders it. It is safe
// for concurrent use.
type helmChoice struct {
	source *loading
	files  Chart
	// load loads the chart, and merges its values, as a version of Helm does.
	load func(helmversion.Major) (*Release, error)
	// withDefault loads the chart for the Helm of the loader, once.
	withDefault func() (*Release, error)

	trial sync.Once
	helm4 atomic.Pointer[Release] // nil unless the trial has chosen Helm 4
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
	if helm4 := c.helm4.Load(); helm4 != nil {
		return helm4, nil
	}
	return release, err
}

// loadDefault runs the trial only if there is a sign of Helm 4, since it costs a render.
func (c *helmChoice) loadDefault() (*Release, error) {
	release, err := c.load(c.source.loader.Helm)
	if err != nil || !c.source.loader.MayUseHelm4 {
		return release, err
	}
	if c.source.asksForHelm4() || c.source.loader.mentionsHelm4(c.files, release.Chart) {
		c.trial.Do(func() { c.tryHelm4(release) })
	}
	return release, nil
}

// render renders the chart. If Helm 3 fails, the trial gets its turn: a chart can also check the version of Helm, or need
// its handling of nulls.
func (c *helmChoice) render(ctx context.Context, options Options) ([]chart.Document, error) {
	release, err := c.release()
	if err != nil {
		return nil, err
	}
	documents, err := release.documents(ctx, options)
	mayRetry := c.source.loader.MayUseHelm4 && !release.Chart.Helm().Is4() && c.forced == nil
	if !mayRetry || !errors.Is(err, chart.ErrRender) {
		return documents, err
	}
	c.trial.Do(func() { c.tryHelm4(release) })
	if helm4 := c.helm4.Load(); helm4 != nil {
		return helm4.documents(ctx, options)
	}
	return nil, err
}

// tryHelm4 chooses Helm 4 if the source asks for it, or if Helm 3 cannot render the release and Helm 4 gets further.
func (c *helmChoice) tryHelm4(helm3 *Release) {
	ctx := context.Background() // Other callers wait for the result, and a render has its own time limit.
	var errHelm3 error
	if !c.source.asksForHelm4() {
		_, errHelm3 = helm3.documents(ctx, Options{})
		if errHelm3 == nil || errors.Is(errHelm3, limit.ErrLimit) {
			return
		}
	}
	helm4, err := c.load(helmversion.V4)
	if err != nil {
		return
	}
	helm4.APIVersions = helm3.APIVersions
	helm4.AssumesAPIs = helm3.AssumesAPIs
	// After an unknown function, the error of Helm 4 is the one that helps.
	if errHelm3 != nil && !errors.Is(errHelm3, helmengine.ErrNeedsHelm4) {
		if _, err := helm4.documents(ctx, Options{}); err != nil {
			return
		}
	}
	if errHelm3 != nil {
		c.source.warnOfHelm4("chart " + helm4.Chart.Title() + " needs Helm 4")
	}
	c.helm4.Store(helm4)
}

func (s *loading) warnOfHelm4(cause string) {
	s.warnings.add(cause + "; that works only in " + argoversion.HelmVersion4.Versions())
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
	return fmt.Errorf("render chart %s: %w: %s in %s; %s", release.Chart.Title(), chart.ErrRender, cause, argoversion.RefusesExternalSchemas.Versions(), next)
}

// checkDurations returns an error if a template needs a function that the Helm 4 of this Argo CD does not have yet.
func (s *loading) checkDurations(files Chart, release *Release) error {
	version := s.loader.ArgoCD
	if !release.Chart.Helm().Is4() || version.Has(argoversion.DurationFunctions) {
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
