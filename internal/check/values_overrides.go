package check

import (
	"context"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	apps "github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// overrides checks the app's overrides.yaml, and reports the states of its overrides. It must run after the chart's checks.
func (c *valueCheck) overrides(ctx context.Context, managed, custom *values.Document) {
	repo := apps.Repo{Read: c.run.in.Read, Helm: c.run.in.Config.Helm}
	if !c.unit.overrides { // A link is reported as a stray file.
		repo.Read = func(string) ([]byte, error) { return nil, nil }
	}
	a, err := overridestate.Load(repo, apps.App{ID: c.unit.id, Managed: managed, Custom: custom}, c.run.in.History)
	if err != nil {
		c.findings = append(c.findings, overridestate.Unreadable(c.unit.id, err))
		c.findings = append(c.findings, c.run.scanUnused(RuleSecret, c.unit.overridesFile())...)
		return
	}
	c.findings = append(c.findings, a.Secrets(c.run.in.Detector)...)
	if len(custom.Values)+len(a.Choices.Removed()) == 0 || !c.unit.managed {
		return
	}
	if c.loaded != nil {
		a.Chart = &overridestate.Chart{Unread: c.unread(ctx, managed, custom)}
		a.Chart.Without = sync.OnceValue(func() map[string]any {
			without, _, _ := c.loaded.Judged(managed.Values) // The check of the schema reports this error.
			return without
		})
		a.Trace = c.tracer(ctx, managed, custom)
		if a.Trace != nil { // The app is rendered.
			a.FindIdle = func(keys []values.Path) []overridestate.IdleKey { return c.app(managed, custom).Idle(ctx, keys) }
		}
	}
	found := a.Findings(ctx, c.run.in.Detector)
	if len(found) > maxListed {
		slices.SortStableFunc(found, func(a, b finding.Finding) int { return rank(a) - rank(b) })
		found[maxListed] = finding.Finding{
			Rule: found[maxListed].Rule, Severity: found[maxListed].Severity, App: c.unit.id.String(), File: custom.Name,
			Message: finding.Count(len(found)-maxListed, "more override"), Next: finding.Command("kubectl apl get --overrides", c.unit.id.String()),
		}
		found = found[:maxListed+1]
	}
	c.findings = append(c.findings, found...)
}

// tracer returns nil for an app that is not rendered.
func (c *valueCheck) tracer(ctx context.Context, managed, custom *values.Document) secretvalues.Tracer {
	source, err := c.unit.application.app.ChartSource()
	if err != nil || !c.renders(source) {
		return nil
	}
	return secretvalues.NewTracer(ctx, c.app(managed, custom).Input)
}

// rank sorts warnings before notes.
func rank(f finding.Finding) int {
	if f.Severity == finding.Info {
		return 1
	}
	return 0
}

// unread returns the keys that neither the chart's defaults nor its templates have. It returns none with StrictKeys,
// which reports them as unknown-key, and none without a render, because a template can read a key without a default.
func (c *valueCheck) unread(ctx context.Context, managed, custom *values.Document) []finding.Finding {
	source, err := c.unit.application.app.ChartSource()
	if err != nil || c.run.options.StrictKeys || !c.renders(source) {
		return nil
	}
	undefined := &valueCheck{run: c.run, unit: c.unit, refused: c.refused}
	undefined.unknownKeys(c.loaded, managed, custom)
	return c.app(managed, custom).Dead(ctx, undefined.findings)
}
