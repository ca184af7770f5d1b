package ideschema

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// selectApps returns the named apps or, without names, all that .apl.yaml does not exclude.
func selectApps(ctx context.Context, tree *repotree.Tree, names []string, major helmversion.Major) (inventory.Repo, []app.ID, error) {
	repo, err := tree.Repo(ctx)
	if err != nil {
		return repo, nil, err
	}
	repo.Helm = major
	ids, err := repo.Select(names)
	if err != nil {
		return repo, nil, err
	}
	config, err := tree.Config()
	if err != nil {
		return repo, nil, err
	}
	ids = slices.DeleteFunc(ids, func(id app.ID) bool {
		_, excluded := config.Excluded(id)
		return excluded && len(names) == 0
	})
	return repo, ids, nil
}

// appReader reads one app, and turns what it cannot read into findings.
type appReader struct {
	// name is what findings call the app. Only load needs its ID.
	name     string
	id       app.ID
	findings *[]finding.Finding
}

func (r appReader) report(severity finding.Severity, rule string, message any, next finding.Advice) {
	*r.findings = append(*r.findings, finding.Finding{Severity: severity, Rule: rule, App: r.name, Message: fmt.Sprint(message), Next: next})
}

// reportChart reports a chart whose schema or defaults cannot be used.
func (r appReader) reportChart(err error) {
	if unusable, ok := errors.AsType[*schema.Error](err); ok {
		r.report(finding.Error, check.RuleSchemaUnusable, err, unusable.Next)
		return
	}
	r.report(finding.Error, check.RuleChart, err, "correct the chart")
}

// load returns the app and its chart. The chart is nil if charts is, or if load has reported why there is none.
func (r appReader) load(ctx context.Context, repo inventory.Repo, charts check.Charts) (inventory.App, *chart.Chart) {
	a, err := repo.App(r.id)
	switch {
	case err != nil:
		r.report(finding.Error, check.RuleParse, err, "run "+finding.Command("kubectl apl validate"))
		return a, nil
	case charts == nil:
		return a, nil
	case a.Application == nil:
		r.report(finding.Warning, check.RuleOrphanValues, "no Application names a chart", "run "+finding.Command("kubectl apl validate"))
		return a, nil
	}
	source, err := a.Application.ChartSource()
	if err != nil {
		r.report(finding.Error, check.RuleChart, err, "correct the Application's source")
		return a, nil
	}
	c, err := charts.Chart(ctx, live.ChartSource(source))
	if err != nil {
		r.report(finding.Error, check.RuleChart, err, move.NextForChart(err))
		return a, nil
	}
	if err := c.Incomplete(); err != nil {
		r.report(finding.Warning, check.RuleSchemaUnchecked, err, "until then, the keys of these subcharts are missing")
	}
	return a, c
}
