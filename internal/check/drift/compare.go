package drift

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Compare reports the effects of upgrading from in.Old to in.New. It returns an error if a chart's defaults cannot be
// computed, if in.KubeVersion is invalid, or if ctx ends.
func Compare(ctx context.Context, in Input) (*Report, error) {
	before, err := newChartInterface(ctx, in.Old, in.Schemas, in.Secrets)
	if err != nil {
		return nil, fmt.Errorf("read chart %s: %w", in.Old.Origin, err)
	}
	after, err := newChartInterface(ctx, in.New, in.Schemas, in.Secrets)
	if err != nil {
		return nil, fmt.Errorf("read chart %s: %w", in.New.Origin, err)
	}
	c := &comparison{in: in, before: before, after: after, report: &Report{Old: before.side(), New: after.side(), Repo: in.Repo,
		Changes: []Change{}, Findings: append([]finding.Finding{}, in.Unread...), Apps: []AppReport{}}}
	c.usage.incomplete = len(in.Unread) > 0
	for _, a := range slices.SortedStableFunc(slices.Values(in.Apps), func(a, b App) int { return app.Compare(a.ID, b.ID) }) {
		c.report.Apps = append(c.report.Apps, c.app(ctx, a))
	}
	c.interfaces(ctx)
	if err := c.checkKubeVersion(); err != nil {
		return nil, err
	}
	c.crds()
	if err := ctx.Err(); err != nil {
		return nil, err // an interrupted validation must not be reported as a broken schema
	}
	c.conclude()
	return c.report, nil
}

type comparison struct {
	in            Input
	before, after *chartInterface
	report        *Report
	usage         usage
	crdsDiffer    bool
}

func (c *comparison) add(f finding.Finding) { c.report.Findings = append(c.report.Findings, f) }

// conclude sorts the report and sets its verdict.
func (c *comparison) conclude() {
	r := c.report
	sortFindings(r.Findings)
	r.Findings = slices.Compact(r.Findings)
	slices.SortStableFunc(r.Changes, func(a, b Change) int {
		return cmp.Or(cmp.Compare(a.Path, b.Path), cmp.Compare(a.Keyword, b.Keyword), cmp.Compare(a.Kind, b.Kind))
	})
	broken := finding.HasError(r.Findings) || slices.ContainsFunc(r.Changes, func(c Change) bool { return c.Breaking })
	hasFindings := len(r.Findings) > 0
	for _, a := range r.Apps {
		broken = broken || finding.HasError(a.Findings)
		hasFindings = hasFindings || len(a.Findings) > 0
	}
	switch {
	case r.Old.empty() && r.New.empty():
		r.Verdict = Nothing
		c.add(finding.Finding{Rule: "chart-nothing-compared", Severity: finding.Error, File: r.New.Origin,
			Message: "nothing to compare: neither chart has a schema, defaults or CRDs",
			Next:    "check that both charts are correct and complete"})
	case broken:
		r.Verdict = Breaking
	case len(r.Changes) > 0 || hasFindings || c.crdsDiffer:
		r.Verdict = Compatible
	default:
		r.Verdict = Same
	}
}

func (s Side) empty() bool { return s.Keys == 0 && s.Defaults == 0 && s.CRDs == 0 }

func sortFindings(list []finding.Finding) { slices.SortFunc(list, finding.Compare) }

// checkKubeVersion checks the new chart's kubeVersion against the cluster's version. If the cluster's version is
// unknown, the new chart's range is compared with the old chart's range instead.
func (c *comparison) checkKubeVersion() error {
	const rule = "chart-kube-version"
	old, new := c.in.Old.Chart, c.in.New.Chart
	if version := c.in.KubeVersion; version != "" {
		takes, err := new.Takes(version)
		if err != nil {
			return errors.New("--kube-version: " + err.Error())
		}
		if !takes {
			c.add(finding.Finding{Rule: rule, Severity: finding.Error, File: c.in.New.Origin,
				Message: fmt.Sprintf("the new chart requires Kubernetes %s, but the cluster runs %s", new.KubeVersion(), version),
				Next:    "upgrade Kubernetes first, or keep the old chart"})
		}
		return nil
	}
	if lost := old.Refused(new); lost != "" {
		c.add(finding.Finding{Rule: rule, Severity: finding.Warning, File: c.in.New.Origin,
			Message: fmt.Sprintf("the new chart requires Kubernetes %s (was %s), which excludes %s", orAny(new.KubeVersion()), orAny(old.KubeVersion()), lost),
			Next:    "pass --kube-version to check your cluster's version"})
	}
	return nil
}

func orAny(text string) string { return cmp.Or(text, "any") }
