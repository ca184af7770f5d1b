package check

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	apps "github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// newChecker returns a checker that knows the CRDs of the whole repo, even if the run checks only some apps.
func (r *run) newChecker() cause.Checker {
	repo := &cause.Repo{Files: apps.Repo{Read: r.in.Read, Helm: r.in.Config.Helm}}
	for _, file := range r.in.Files {
		if !file.Irregular {
			repo.Files.Files = append(repo.Files.Files, file.Path)
		}
	}
	if r.options.Render != nil {
		repo.Charts = r.in.Charts
		repo.Cluster = r.renderedFor()
	}
	return repo.Checker(r.in.Server, r.in.Cluster)
}

// renderedFor returns the cluster that a run with Options.Render renders the apps for.
func (r *run) renderedFor() facts.Cluster {
	return facts.Cluster{KubeVersion: r.options.Render.KubeVersion, APIVersions: r.options.Render.APIVersions}
}

func (r *run) count(objects syncrisk.Counts) {
	r.countsMutex.Lock()
	defer r.countsMutex.Unlock()
	r.counts.Add(objects)
}

// app returns the app as Argo CD renders it.
func (c *valueCheck) app(managed, custom *values.Document) cause.App {
	a := apps.App{ID: c.unit.id, Application: c.unit.application.app, Managed: managed, Custom: custom}
	return cause.NewApp(a, c.loaded, c.run.renderedFor())
}

// helmDifferences adds a finding for each key with which Helm 3 and Helm 4 render other objects.
func (c *valueCheck) helmDifferences(ctx context.Context, managed, custom *values.Document) {
	var release helmtemplate.Input
	if c.loaded != nil {
		a := apps.App{ID: c.unit.id, Application: c.unit.application.app, Managed: managed, Custom: custom}
		release = cause.NewApp(a, c.loaded, c.run.in.Cluster).Input
	}
	at := finding.Finding{App: c.unit.id.String(), File: layout.ApplicationFile(c.unit.id)}
	c.findings = append(c.findings, release.HelmDifferences(ctx, at, c.files, c.run.in.Detector)...)
}

// renders reports whether the check should render the app. It skips an app whose render could fail for a reason that
// another rule reports, such as values that violate the schema.
func (c *valueCheck) renders(source argocd.Source) bool {
	invalid := slices.ContainsFunc(c.findings, func(f finding.Finding) bool { return f.Rule == RuleSchema })
	return c.run.options.Render != nil && !invalid && renderable(source, c.loaded)
}

// renderable reports whether Argo CD renders the app only from a complete chart with templates and at most two value
// files (managed and custom), without inline values.
func renderable(source argocd.Source, loaded *chart.Chart) bool {
	files, _ := source.Helm()["valueFiles"].([]any)
	return loaded.HasTemplates() && loaded.Incomplete() == nil && len(source.Inline()) == 0 && len(files) <= 2
}

// render renders the app. It adds a finding if the chart fails with the app's values, and a finding for each problem
// for which the API server would refuse an object.
func (c *valueCheck) render(ctx context.Context, source argocd.Source, managed, custom *values.Document) {
	c.run.rendered.Add(1)
	result := cause.Result{App: c.app(managed, custom)}
	var err error
	if c.run.checker.Server == nil {
		result.App.Input, err = result.App.Try(ctx)
	} else {
		result, err = c.run.checker.Check(ctx, result.App)
	}
	if err != nil {
		c.run.count(syncrisk.Counts{FailedRenders: 1})
		c.renderFailed(ctx, source, result.App, err)
		return
	}
	c.run.count(result.Counts)
	c.objects(source, result, result.Problems)
	for _, f := range result.App.DatabaseSizes(ctx, values.Leaves(custom.Values, nil), c.run.in.Detector) {
		c.add(f.Rule, f.Severity, f)
	}
}

// renderFailed adds a finding for the render error err. If no custom key is to blame, the finding points to the chart's
// source in the Application.
func (c *valueCheck) renderFailed(ctx context.Context, source argocd.Source, a cause.App, err error) {
	f, key := a.Failure(ctx, err, c.run.safePath)
	if key == nil {
		at := c.atChart(source)
		f.File, f.Path = at.File, at.Path
		f.Line, f.Column = at.Line, at.Column
	}
	c.refuse(key) // Prevent a second finding about this key.
	c.add(ruleRender, finding.Error, f)
}

// objects adds findings for the problems of rendered objects. If the custom file does not cause a problem, the finding
// points to the chart's source in the Application.
func (c *valueCheck) objects(source argocd.Source, result cause.Result, problems []cause.Problem) {
	for _, f := range result.Findings(problems, c.run.in.Detector) {
		if f.File == "" {
			at := c.atChart(source)
			f.File = at.File
			f.Line, f.Column = at.Line, at.Column
		}
		c.add(f.Rule, f.Severity, f)
	}
	for _, p := range problems {
		c.refuse(p.Key) // Prevent a second finding about this key.
	}
}

// refuse records that a custom key has a finding, so that no second finding is added for the key or its parents. For
// a.b.c, it records a, a.b and a.b.c.
func (c *valueCheck) refuse(key values.Path) {
	if c.refused == nil {
		c.refused = map[string]bool{}
	}
	for n := range key {
		c.refused[key[:n+1].String()] = true
	}
}
