package check

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// schemaCheck validates an app's values against its chart's schemas as helm install does: it layers the managed and
// custom values over the chart's defaults. It attributes each violation to the lowest layer that shows it.
type schemaCheck struct {
	check  *valueCheck
	source argocd.Source
	loaded *chart.Chart
	layers []*values.Document // applied over the chart's defaults, lowest first
}

// layerResult is the result of validating the lowest n layers.
type layerResult struct {
	report schema.ChartReport
	top    chart.Part // the chart and its enabled subcharts
	err    error      // a *chart.RefusedError if Helm fails before schema validation
}

func (j *schemaCheck) top() *values.Document { return j.layers[len(j.layers)-1] }

// refusesExternalSchema reports whether the Helm of Argo CD refuses a reference of the chart's schemas, and adds that finding.
func (j *schemaCheck) refusesExternalSchema(top chart.Part) bool {
	if !argoversion.IsKnownToHave(j.check.run.in.Config.ArgoCD, argoversion.RefusesExternalSchemas) {
		return false
	}
	cause := helmtemplate.ExternalSchema(top)
	if cause == "" {
		return false
	}
	f := j.check.atChart(j.source)
	f.Message = cause + " in " + argoversion.RefusesExternalSchemas.Versions()
	f.Next = helmtemplate.SkipSchemaAdvice
	j.check.add(RuleSchemaUnusable, finding.Error, f)
	return true
}

func (j *schemaCheck) validate(ctx context.Context) {
	if j.source.HelmOptions().SkipSchemaValidation {
		j.skipped()
		return
	}
	all := j.coalesce(ctx, len(j.layers))
	if all.err == nil && j.refusesExternalSchema(all.top) {
		return
	}
	if all.err == nil {
		j.check.schemas(j.source, all.report)
		if len(all.report.Violations) == 0 {
			return
		}
	}
	below := make([]layerResult, len(j.layers)) // below[n] is the result for the lowest n layers
	for n := range below {
		below[n] = j.coalesce(ctx, n)
	}
	if all.err != nil {
		j.refused(all.err, slices.IndexFunc(below, func(v layerResult) bool { return v.err != nil }))
		return
	}
	list := all.report.Violations
	for _, v := range list[:min(len(list), maxListed)] {
		j.violation(v, all.top, slices.IndexFunc(below, func(b layerResult) bool { return b.refuses(v, j.top()) }))
	}
	if more := all.report.More + max(0, len(list)-maxListed); more > 0 {
		j.check.add(RuleSchema, finding.Error, finding.Finding{File: j.top().Name,
			Message: fmt.Sprintf("at least %d more schema violations", more), Next: "fix those listed and run again"})
	}
}

// coalesce merges the lowest n layers with the chart's defaults and validates the result.
func (j *schemaCheck) coalesce(ctx context.Context, n int) layerResult {
	var user map[string]any
	for _, layer := range j.layers[:n] {
		user = values.Merge(user, layer.Values)
	}
	if j.loaded.Unjudged(user) {
		return layerResult{}
	}
	coalesced, top, err := j.loaded.Judged(user)
	if err != nil {
		return layerResult{err: err}
	}
	return layerResult{report: j.check.run.in.Schemas.ForChart(ctx, Schemas(top), coalesced), top: top}
}

// Schemas converts a chart and its subcharts to the tree of schemas that package schema validates against.
func Schemas(p chart.Part) schema.Chart { return helmtemplate.Schemas(p) }

// skipped warns that the Application disables schema validation. It does nothing if the chart has no schema.
func (j *schemaCheck) skipped() {
	if _, top, err := j.loaded.Judged(nil); err != nil || !hasSchema(top) {
		return
	}
	f := j.check.atSource(j.source, "helm", "skipSchemaValidation")
	f.Message, f.Next = "schema validation is disabled", "remove skipSchemaValidation, unless the schema is wrong"
	j.check.add(RuleSchemaUnchecked, finding.Warning, f)
}

func hasSchema(p chart.Part) bool {
	return p.Schema != nil || slices.ContainsFunc(p.Parts, hasSchema)
}

// refuses reports whether violation v already occurs in the result b. A result that is truncated or has an error may
// omit v. In that case v is assumed to occur, unless the top layer sets v's path.
func (b layerResult) refuses(v schema.Violation, top *values.Document) bool {
	same := func(w schema.Violation) bool {
		if v.Choice != "" || w.Choice != "" {
			return v.Choice == w.Choice
		}
		return v.SchemaPath == w.SchemaPath && v.Path.Compare(w.Path) == 0 && slices.EqualFunc(v.Near, w.Near, func(a, b values.Path) bool { return a.Compare(b) == 0 })
	}
	if slices.ContainsFunc(b.report.Violations, same) {
		return true
	}
	if b.err == nil && b.report.More == 0 {
		return false
	}
	_, _, depth := top.Locate(v.Path)
	return depth < len(v.Path)
}

// violation adds a finding for v. The last argument is the lowest layer of values that has the violation: 0 for the
// chart's defaults, 1 for the managed values, and -1 for the top layer.
func (j *schemaCheck) violation(v schema.Violation, top chart.Part, lowest int) {
	f := j.place(lowest, top, append(slices.Clone(v.Near), v.Path))
	f.Path, f.Message, f.Next = j.check.run.safePath(v.Path), v.Message, v.Next
	if lowest == 0 {
		f.Message = "the chart's default values do not match its schema: " + v.Message
	}
	if lowest < 0 {
		if j.check.refused == nil {
			j.check.refused = map[string]bool{}
		}
		j.check.refused[v.Path.String()] = true
	}
	if advice := j.advice(v, top, lowest); f.Next == "" || lowest >= 0 {
		f.Next = finding.JoinAdvice("; ", f.Next, finding.Prose(advice))
	}
	j.check.add(RuleSchema, finding.Error, f)
}

// refused reports values that Helm rejects before schema validation.
func (j *schemaCheck) refused(err error, lowest int) {
	refused, ok := errors.AsType[*chart.RefusedError](err)
	if !ok {
		refused = &chart.RefusedError{}
	}
	f := j.place(lowest, chart.Part{}, []values.Path{refused.Path})
	f.Path, f.Message, f.Next = j.check.run.safePath(refused.Path), refused.Error(), "use a map"
	j.check.add(RuleSchema, finding.Error, f)
}
