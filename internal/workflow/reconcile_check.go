package workflow

import (
	"context"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// fetchBudget limits the time that one run waits for charts, all together.
const fetchBudget = 20 * time.Second

// chartCheck validates values by the rules of validate and the webhook.
type chartCheck struct {
	cache *ChartCache
	rules *check.Custom
	spent time.Duration // of fetchBudget
}

// Review holds back an update only for a failure that the custom values cause and that is new. Any other failure is a
// warning: the operator would have applied the update too, and holding it would repair nothing.
func (u *unattended) Review(ctx context.Context, id app.ID, changes []gitrepo.Change) ([]finding.Finding, error) {
	after := u.readApp(id, changes)
	if len(after.custom.Values) == 0 || after.application == nil {
		return nil, nil
	}
	if u.charts == nil {
		if err := u.openCharts(ctx); err != nil {
			return nil, err
		}
		after = u.readApp(id, changes) // Helm 4 reads more of a file
	}
	found, err := u.validate(ctx, id, after)
	if err != nil {
		return []finding.Finding{{Rule: check.RuleSchemaUnchecked, Severity: finding.Warning, File: after.custom.Name,
			Message: "custom values are not validated: " + err.Error(), Next: "run kubectl apl validate --fetch"}}, ctx.Err()
	}
	if !finding.HasError(found) {
		return found, nil
	}
	withoutCustom := after
	withoutCustom.custom = &values.Document{Name: after.custom.Name}
	excused, _ := u.validate(ctx, id, withoutCustom) // It cannot fail, because the chart is loaded.
	before := u.readApp(id, nil)
	if before.application != nil {
		already, _ := u.validate(ctx, id, before) // without the old chart, every failure counts as new
		excused = append(excused, already...)
	}
	for i := range found {
		f := &found[i]
		same := func(g finding.Finding) bool { return f.Rule == g.Rule && f.Path == g.Path && f.Message == g.Message }
		if f.Severity != finding.Error || slices.ContainsFunc(excused, same) {
			f.Severity = finding.Warning
			continue
		}
		f.Message = "the custom values fail the chart at " + after.source.TargetRevision + ": " + f.Message
		f.Next = "edit " + after.custom.Name + ": " + f.Next
	}
	return found, ctx.Err()
}

func (u *unattended) openCharts(ctx context.Context) (err error) {
	var client *cluster.Client
	if u.Snapshot == nil {
		client, err = u.Cluster()
		if err != nil {
			return err
		}
	}
	u.helm, err = u.ResolveHelm(ctx, u.helm, nil, client)
	if err != nil {
		return err
	}
	store, err := u.Charts()
	if err != nil {
		return err
	}
	u.charts = &chartCheck{
		cache: &ChartCache{Store: store, Helm: u.helm},
		rules: check.NewCustom(u.config, secret.New(), schema.NewCache(nil)),
	}
	return nil
}

// validate returns the errors and warnings for an app's values. It returns an error if the chart cannot be loaded.
func (u *unattended) validate(ctx context.Context, id app.ID, files appFiles) ([]finding.Finding, error) {
	fetching, cancel := context.WithTimeout(ctx, fetchBudget-u.charts.spent)
	defer cancel()
	start := u.Now()
	loaded, err := u.charts.cache.Chart(fetching, live.ChartSource(files.source))
	u.charts.spent += u.Now().Sub(start)
	if err != nil {
		return nil, err
	}
	found := u.charts.rules.Chart(ctx, files.application, files.source, loaded, id, files.managed, files.custom)
	return slices.DeleteFunc(found, func(f finding.Finding) bool { return f.Severity == finding.Info }), nil
}
