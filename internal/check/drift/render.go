package drift

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// trial returns the app on one of the charts. It skips the schema, which checkSchemas has applied.
func (u *appCheck) trial(s Source) cause.App {
	a := cause.App{Below: u.managed.Values, Custom: u.custom, Application: u.app.application}
	a.Chart = s.Chart
	a.Rendering = *u.app.Rendering
	a.Values = values.Merge(u.managed.Values, u.custom.Values)
	a.SkipSchema = true
	a.KubeVersion = cmp.Or(a.KubeVersion, u.in.KubeVersion)
	return a
}

// render reports a new chart that fails with the app's values, unless its schema or its Kubernetes range already does.
func (u *appCheck) render(ctx context.Context) {
	next := u.in.New.Chart
	takes, _ := next.Takes(u.in.KubeVersion)
	rejected := slices.ContainsFunc(u.findings, func(f finding.Finding) bool { return f.Rule == "custom-breaks" || f.Rule == "managed-breaks" })
	if rejected || u.is.err != nil || !next.HasTemplates() || !takes && u.in.KubeVersion != "" {
		return
	}
	after, err := u.tryNew(ctx)
	if err == nil {
		return
	}
	failure, details := finding.Split(err)
	f := finding.Finding{Rule: "custom-breaks", Severity: finding.Error, File: u.app.Custom.Path, Message: "with the new chart version, " + failure}
	f.Next = finding.JoinAdvice("; ", "change the values so that the new chart accepts them, and then upgrade", details)
	_, before := u.trial(u.in.Old).Try(ctx)
	switch {
	case next.Incomplete() != nil:
		f.Rule, f.Severity, f.Next = "values-render", finding.Warning, "vendor the subcharts, so that the app can be rendered"
	case before != nil && u.in.Old.Chart.Incomplete() == nil:
		f.Rule, f.Severity, f.Next = "values-render", finding.Warning, "run "+finding.Command("kubectl apl validate")+
			", and fix that first"
		f.Message = "with both the old and the new chart version, " + failure
	case strings.Contains(err.Error(), "parse error"):
		f.Next = "repair the chart's template; no value can"
	case errors.Is(err, chart.ErrRender): // after a timeout, each further render would take as long
		if key := after.Blame(ctx, u.custom.Values); key != nil {
			u.refused = append(u.refused, key)
			u.place(&f, u.custom, key)
			break
		}
		after.Below = nil
		if key := after.Blame(ctx, u.managed.Values); key != nil {
			f.Rule, f.Next = "managed-breaks", "run "+finding.Command("kubectl apl reconcile")+
				" for the new version, or override the value"
			u.place(&f, u.managed, key)
		}
	}
	u.add(f)
}

// confirm drops the findings that call a key unused although a template reads it.
func (u *appCheck) confirm(ctx context.Context) {
	u.findings = u.trial(u.in.New).Confirm(ctx, u.findings)
	old := u.trial(u.in.Old)
	unusedBefore := old.ConfirmRules(ctx, u.findings, "custom-takes-effect", "custom-unknown")
	for _, f := range u.findings {
		if f.Rule == "custom-unknown" && !slices.Contains(unusedBefore, f) {
			if _, err := old.Try(ctx); err == nil {
				f.Rule, f.Severity, f.Message = "custom-without-effect", finding.Warning, "no effect: only the old chart reads this key"
			}
			unusedBefore = append(unusedBefore, f)
		}
	}
	u.findings = unusedBefore
}
