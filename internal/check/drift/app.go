package drift

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// appCheck checks the value files of one app against both charts.
type appCheck struct {
	*comparison
	app             App
	managed, custom *values.Document
	was, is         validation // the merged files, validated with the old and with the new chart
	findings        []finding.Finding
	refused         []values.Path // paths already reported as custom-breaks
	objects         *finding.Objects
}

// app reports how the upgrade affects an app's value files.
func (c *comparison) app(ctx context.Context, a App) AppReport {
	u := &appCheck{comparison: c, app: a}
	if u.read() {
		u.checkSchemas(ctx)
		renders := a.Rendering != nil && a.Managed.Data != nil // an app that is not migrated has its values elsewhere
		if renders {
			u.render(ctx)
		}
		u.effects()
		if renders {
			u.confirm(ctx)
		}
	} else {
		c.usage.incomplete = true
	}
	if a.Managed.Data == nil && a.Custom.Data == nil { // not migrated: the app's values are not in the repo
		c.usage.incomplete = true
	}
	sortFindings(u.findings)
	return AppReport{App: a.ID.String(), Findings: append([]finding.Finding{}, u.findings...), Objects: u.objects}
}

func (u *appCheck) add(f finding.Finding) {
	f.App = u.app.ID.String()
	u.findings = append(u.findings, f)
}

// read parses both files and reports whether that succeeded.
func (u *appCheck) read() bool {
	ok := true
	for _, layer := range []struct {
		file File
		into **values.Document
	}{{u.app.Managed, &u.managed}, {u.app.Custom, &u.custom}} {
		doc, err := valuesinput.For(u.in.New.Chart.Helm()).Parse(layer.file.Path, layer.file.Data)
		if placed, ok := errors.AsType[*values.Error](err); ok {
			u.add(finding.Finding{Rule: "values-parse", Severity: finding.Error, File: layer.file.Path, Line: placed.Line, Column: placed.Column,
				Message: placed.Message, Next: "fix the file"})
		}
		if err != nil {
			ok = false
			continue
		}
		*layer.into = doc
	}
	return ok
}

// validation is the result of coalescing values with a chart and validating them against its schemas.
type validation struct {
	tree   map[string]any
	part   chart.Part // includes only the enabled subcharts
	report schema.ChartReport
	err    error
}

func (c *comparison) validate(ctx context.Context, f *chartInterface, supplied map[string]any) validation {
	tree, part, err := f.source.Chart.Judged(supplied)
	if err != nil {
		return validation{err: err}
	}
	return validation{tree: tree, part: part, report: c.in.Schemas.ForChart(ctx, check.Schemas(part), tree)}
}

// checkSchemas validates the values against both charts. It reports each violation that only the new chart has, in the
// file that causes it.
func (u *appCheck) checkSchemas(ctx context.Context) {
	supplied := values.Merge(u.managed.Values, u.custom.Values)
	u.was, u.is = u.validate(ctx, u.before, supplied), u.validate(ctx, u.after, supplied)
	before, after := u.was, u.is
	u.usage.add(supplied, before, after)
	if after.err != nil {
		if before.err == nil {
			u.unmergeable(after.err)
		}
		return
	}
	for _, e := range after.report.Errors {
		u.comparison.add(u.after.unusable(e.Name, e))
	}
	if before.err == nil {
		for _, path := range disabledSubcharts(before.part, after.part, nil) {
			f := subchartOff()
			u.place(&f, u.custom, path)
			u.add(f)
		}
	}
	managed, alone := u.validate(ctx, u.after, u.managed.Values), u.validate(ctx, u.after, nil)
	for _, v := range after.report.Violations {
		if hasViolation(before.report.Violations, v) {
			continue
		}
		switch missing := v.Keyword == "required"; { // a missing required key is reported in the custom file
		case !missing && hasViolation(alone.report.Violations, v):
			// The chart's own defaults are invalid, which checkOwnDefaults reports.
		case !missing && hasViolation(managed.report.Violations, v):
			u.violation("managed-breaks", finding.Warning, u.managed, v, "run "+finding.Command("kubectl apl reconcile")+
				" for the new version")
		default:
			u.refused = append(u.refused, v.Path)
			u.violation("custom-breaks", finding.Error, u.custom, v, "change it before upgrading")
		}
	}
	if more := after.report.More; more > before.report.More {
		u.add(finding.Finding{Rule: "custom-breaks", Severity: finding.Error, File: u.app.Custom.Path,
			Message: fmt.Sprintf("the new chart rejects at least %d more values", more), Next: "fix those listed first"})
	}
}

// unmergeable reports that the values cannot be coalesced with the new chart, because a subchart's key is not a map.
func (u *appCheck) unmergeable(err error) {
	f := finding.Finding{Rule: "custom-breaks", Severity: finding.Error, File: u.app.Custom.Path,
		Message: "the new chart rejects the values: " + err.Error(), Next: "fix them before upgrading"}
	if refused, ok := errors.AsType[*chart.RefusedError](err); ok && len(refused.Path) > 0 {
		f.Message = "the new chart rejects the values: " + refused.Error()
		u.place(&f, u.custom, refused.Path)
		u.refused = append(u.refused, refused.Path)
	}
	u.add(f)
}

func hasViolation(list []schema.Violation, v schema.Violation) bool {
	return slices.ContainsFunc(list, func(w schema.Violation) bool {
		return v.Keyword == w.Keyword && v.Path.Compare(w.Path) == 0 && slices.EqualFunc(v.Near, w.Near, func(a, b values.Path) bool { return a.Compare(b) == 0 })
	})
}

func (u *appCheck) violation(rule string, severity finding.Severity, in *values.Document, v schema.Violation, next finding.Advice) {
	f := finding.Finding{Severity: severity, Message: "the new chart rejects it: " + v.Message, Next: next}
	f.Rule = rule
	if v.Next != "" {
		f.Next = v.Next + "; " + next
	}
	u.place(&f, in, v.Path)
	u.add(f)
}

func (u *appCheck) place(f *finding.Finding, in *values.Document, path values.Path) {
	f.File, f.Path = in.Name, u.after.maskedPath(path)
	f.Line, f.Column = in.Position(path)
}
