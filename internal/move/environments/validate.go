package environments

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const ruleRender = "environment-render"

// Validate checks each environment's values against its current chart, and against its pending chart if any.
func (f *Fleet) Validate(ctx context.Context, r Renderer, settings *config.Config, schemas *schema.Cache) (*check.Result, error) {
	result := &check.Result{Findings: slices.Compact(slices.Concat(f.Findings, f.warnings))}
	for _, name := range f.Files {
		result.Checked = append(result.Checked, finding.Unit{File: name})
	}
	if f.defaults == nil || f.defaults.file.broken {
		return result, nil
	}
	if name, tag, _ := splitImage(f.validator.text()); name != "" && tag != f.defaults.Chart[Revision] {
		result.Findings = append(result.Findings, f.validator.finding(finding.Finding{Rule: ruleValidator, Severity: finding.Error,
			Message: fmt.Sprintf("the validator has the tag %q, but must have the same version as defaultChart, which is %s", tag, f.defaults.Chart[Revision]),
			Next:    finding.Prose("write " + name + ":" + f.defaults.Chart[Revision])}))
	}
	result.Findings = append(result.Findings, f.newProjectCheck(Cluster{}).all()...)
	c := f.newChecker(r, settings, schemas)
	list := f.existingOrRequested()
	units := make([][]finding.Unit, len(list))
	objects := make([]syncrisk.Counts, len(list))
	found, err := each(ctx, list, func(i int, e *Environment) []finding.Finding {
		own := c
		own.objects = &objects[i]
		return own.environment(ctx, e, &units[i])
	})
	for _, counts := range objects {
		result.Objects.Add(counts)
	}
	slices.SortFunc(found, finding.Compare)
	result.Findings = append(result.Findings, slices.Compact(found)...)
	result.Checked = append(result.Checked, slices.Concat(units...)...)
	for range c.rendered.Range {
		result.Rendered++
	}
	return result, err
}

// checker checks environments with the same rules as the custom values of platform apps.
type checker struct {
	*Fleet
	Renderer
	rules    *check.Custom
	strict   bool             // treat a key that the default chart does not know as an error
	rendered *sync.Map        // the set of environments whose chart was run
	objects  *syncrisk.Counts // those of one environment
	// isCompared means that an upgrade has already rendered the environment, and judged its objects.
	isCompared bool
}

func (f *Fleet) newChecker(r Renderer, settings *config.Config, schemas *schema.Cache) checker {
	return checker{
		Fleet: f, Renderer: r, rules: check.NewCustom(settings, r.Detector, schemas), rendered: &sync.Map{},
		strict: !slices.ContainsFunc(settings.Rules, func(set config.Rule) bool { return set.Rule == check.RuleUnknownKey }),
	}
}

func (f *Fleet) existingOrRequested() []*Environment {
	return slices.DeleteFunc(slices.Clone(f.all), func(e *Environment) bool { return !e.exists() && e.request == nil })
}

func (c checker) environment(ctx context.Context, e *Environment, checked *[]finding.Unit) (found []finding.Finding) {
	*checked = []finding.Unit{{App: e.ID()}}
	if !e.exists() { // an environment that is only requested has no values yet
		_, found = c.load(ctx, e, e.Resolved)
		return found
	}
	files, err := c.valueFiles(ctx, c.Renderer, e)
	if err != nil && (c.Charts != nil || !errors.Is(err, chart.ErrOffline)) {
		return []finding.Finding{{Rule: ruleRender, Severity: finding.Error, App: e.ID(), File: cmp.Or(e.identity, e.declared).file.doc.Name,
			Message: "cannot read the values: " + err.Error(), Next: "if the app's repository is missing here, pass --fetch or clone it into the --apps folder"}}
	}
	if err == nil && len(files) == 0 && e.gitopsRepo() != "" { // Argo CD silently ignores a wrong folder
		found = append(found, finding.Finding{Rule: ruleRender, Severity: finding.Warning, App: e.ID(), File: e.identity.file.doc.Name,
			Message: "the gitops repo has no value file for this environment, so the chart's defaults apply",
			Next:    finding.Prose("add " + c.clusterOf(e) + "/" + e.Name + "/values.yaml there, or correct clusterName")})
	}
	var layers []*values.Document
	var texts []helmtemplate.ValuesFile
	for _, file := range files {
		texts = append(texts, helmtemplate.ValuesFile{Name: file.name, Text: file.text})
		doc, more := c.rules.Text(app.ID{Namespace: e.App, Release: e.Name}, file.name, file.text)
		if file.cached {
			more = append(more, finding.Finding{Rule: ruleRender, Severity: finding.Warning, App: e.ID(),
				Message: "the values come from a cached copy of the repository, and may be out of date", Next: "pass --fetch"})
		}
		c.texts.Store(file.name, file.text)
		layers, found = append(layers, doc), append(found, more...)
		*checked = append(*checked, finding.Unit{App: e.ID(), File: file.name})
	}
	if slices.Contains(layers, nil) {
		return found
	}
	found = append(found, c.checkChart(ctx, e, e.Resolved, layers)...)
	if at := e.place(); c.Helm == helmversion.Both {
		loaded, _ := c.load(ctx, e, e.Resolved) // checkChart has reported a missing chart
		release := helmtemplate.Input{Chart: loaded, Rendering: c.rendering(c.Renderer, e, layers)}
		place := finding.Finding{App: e.ID(), File: at.File, Line: at.Line}
		found = append(found, release.HelmDifferences(ctx, place, texts, c.Detector)...)
	}
	if e.Pending != nil {
		for _, f := range c.checkChart(ctx, e, *e.Pending, layers) {
			if !slices.Contains(found, f) {
				f.Message += " (for the pending upgrade to " + strconv.Quote(e.Pending.Chart[Revision]) + ")"
				found = append(found, f)
			}
		}
	}
	return found
}

// failure returns an error finding at the line that selects the chart.
func failure(rule string, e *Environment, ref Resolved, err error, next finding.Advice) finding.Finding {
	at := ref.place()
	return finding.Finding{
		Rule: rule, Severity: finding.Error, App: e.ID(), File: at.File, Line: at.Line, Message: err.Error(), Next: next,
	}
}

// load returns a chart, or a finding if the chart cannot be loaded. It returns neither if c.Charts is nil.
func (c checker) load(ctx context.Context, e *Environment, ref Resolved) (loaded *chart.Chart, _ []finding.Finding) {
	if c.Charts == nil {
		return nil, nil
	}
	err, source := chart.ErrNotFound, ref.Chart.Source()
	if c.Checkout != nil && source.RepoURL == c.defaults.Chart[RepoURL] && source.Revision == c.defaults.Chart[Revision] {
		loaded, err = c.Checkout.Chart(ctx, source)
	}
	if errors.Is(err, chart.ErrNotFound) {
		loaded, err = c.Charts.Chart(ctx, source)
	}
	next := "correct the chart reference, or check the connection"
	switch {
	case err == nil:
		return loaded, nil
	case errors.Is(err, chart.ErrOffline):
		next = "pass --fetch to download this revision, because --charts DIR does not cover pinned revisions"
	}
	return nil, []finding.Finding{failure(check.RuleChart, e, ref, err, finding.Prose(next))}
}

// checkChart checks values against the schema and the keys of one chart, and then renders it and dry-runs its objects.
func (c checker) checkChart(ctx context.Context, e *Environment, ref Resolved, layers []*values.Document) []finding.Finding {
	loaded, missing := c.load(ctx, e, ref)
	if loaded == nil {
		return missing
	}
	at, id := ref.place(), app.ID{Namespace: e.App, Release: e.Name}
	release := c.release(c.Renderer, e, loaded, c.rendering(c.Renderer, e, layers))
	found := c.rules.Chart(ctx, argocd.Made(id, "", "", ""), argocd.Source{}, loaded, id, nil, release.Custom)
	refused := slices.ContainsFunc(found, func(f finding.Finding) bool { return f.Rule == check.RuleSchema })
	unknown := c.rules.Unknown(loaded, id, &values.Document{Values: release.Below}, release.Custom)
	if !c.SkipRender {
		unknown = release.Confirm(ctx, unknown)
	}
	for _, f := range unknown {
		if c.strict && maps.Equal(ref.Chart, c.defaults.Chart) {
			f.Severity = finding.Error
		}
		if !slices.ContainsFunc(found, func(other finding.Finding) bool { return other.Path == f.Path }) {
			found = append(found, f)
		}
	}
	for i := range found {
		locate(&found[i], at, layers)
	}
	if refused || c.SkipRender || c.isCompared {
		return found
	}
	return append(found, c.render(ctx, e, ref, release, layers)...)
}

// render reports why a release does not render, or else what the API server would refuse of it.
func (c checker) render(ctx context.Context, e *Environment, ref Resolved, release cause.App, layers []*values.Document) []finding.Finding {
	c.rendered.Store(e, true)
	result, err := c.Checker.Check(ctx, release)
	if err == nil {
		err = unusableOutput(result)
	}
	if err == nil {
		c.objects.Add(result.Counts)
		return judgement{result, layers}.findings(c.Renderer, e, ref.place(), func(cause.Problem) bool { return true })
	}
	c.objects.FailedRenders = 1 // An environment counts once, although it can have a second, requested chart.
	f := failure(ruleRender, e, ref, err, "correct the values or the chart")
	if errors.Is(err, chart.ErrRender) {
		if key := result.App.Blame(ctx, release.Values); key != nil {
			f.Path = c.Detector.MaskPath(key).String()
			locateKey(&f, layers)
		}
	}
	return []finding.Finding{f}
}

// unusableOutput returns an error for a render without objects, or with a document that is no object.
func unusableOutput(result cause.Result) error {
	for _, p := range result.Problems {
		if p.Object.Kind == "" {
			return fmt.Errorf("%s: %s", p.Source, p.Message)
		}
	}
	if result.Report() == nil {
		return errors.New("the chart renders no object")
	}
	return nil
}

// locate sets the position of a finding. A finding about a value points at the layer that matches the longest part of
// the value's path; on a tie, the last layer wins. Other findings point at the chart reference.
func locate(f *finding.Finding, reference Origin, layers []*values.Document) {
	f.File, f.Line, f.Column = reference.File, reference.Line, 0
	if f.Rule != check.RuleSchema && f.Rule != check.RuleUnknownKey {
		f.Path = ""
		return
	}
	locateKey(f, layers)
}

func locateKey(f *finding.Finding, layers []*values.Document) {
	path, _ := values.ParsePath(f.Path) // if the path is cut or masked, point at the top of the last file
	best := 0
	for _, doc := range layers {
		if line, column, depth := doc.Locate(path); depth >= best && line > 0 {
			f.File, f.Line, f.Column, best = doc.Name, line, column, depth
		}
	}
}
