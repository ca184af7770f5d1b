package apps

import (
	"context"
	"errors"

	"k8s.io/cli-runtime/pkg/printers"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/applist"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// readOverrides lists the overrides of the given apps, with their states. Without --overrides, it lists only those that
// need attention. It also records the results in the given apps: a count of such overrides, and a first finding.
func (o *getOptions) readOverrides(ctx context.Context, tree *repotree.Tree, repo inventory.Repo, apps *applist.List, known facts.Cluster) (*appedit.OverrideList, error) {
	request := appedit.ListRequest{Repo: repo, Cluster: known, WarningsOnly: !o.overrides}
	for _, a := range apps.Items {
		hasOverrides := len(a.Overrides) > 0 || a.Files.Overrides != ""
		if hasOverrides {
			request.Apps = append(request.Apps, a.ID())
		}
	}
	if len(request.Apps) > 0 {
		request.History = o.FileLog(tree.Dir)
	}
	store, err := o.charts.Store()
	if err != nil && o.Cmd.Flags().Changed("charts") { // Without --charts, the charts are optional.
		return nil, err
	}
	if err == nil {
		request.Charts = &move.ChartCache{Store: store, Helm: o.Helm}
	}
	cli.SilenceHelm()
	list, err := appedit.ListOverrides(ctx, request)
	if err != nil {
		return nil, err
	}
	o.noteOverridesInApps(list, apps)
	list.Findings = apps.Findings()
	return list, nil
}

// noteOverridesInApps counts in each app the overrides that need attention. An app that has no finding yet also gets
// its first finding from the list.
func (o *getOptions) noteOverridesInApps(list *appedit.OverrideList, apps *applist.List) {
	for _, item := range list.Items {
		if item.NeedsAttention {
			apps.Find(item.App).NeedAttention++
		}
	}
	for _, f := range list.Findings {
		a := apps.Find(f.App)
		// Without --overrides, only a finding in the app's overrides file is shown.
		isRelevant := o.overrides || f.File == a.Files.Overrides
		if len(a.Findings) == 0 && isRelevant {
			a.Findings = append(a.Findings, f)
		}
	}
}

// printOverrides prints the list of --overrides. The template can be nil.
func (o *getOptions) printOverrides(list *appedit.OverrideList, template printers.ResourcePrinter) error {
	var data any = list
	r := o.View().Overrides(list)
	switch {
	case template != nil:
		data = printWith(template, data)
	case o.Format == formatName:
		return errors.New("-o name lists apps; for overrides, use -o custom-columns=APP:.app,KEY:.path")
	case o.output.noHeaders:
		r = rowsOnly(o.View().OverrideTable(list))
	}
	if !o.HumanReadable() || o.output.noHeaders {
		o.PrintStderr(&report.Report{Groups: []report.Group{{Findings: list.Findings}}})
	}
	return o.Finish(r, data, len(list.Findings) > 0, cli.Outcome{})
}
