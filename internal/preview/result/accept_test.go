package result

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func TestAccept(t *testing.T) {
	with := func(kind syncrisk.RiskKind) App { return App{Risks: []syncrisk.Risk{{Kind: kind}}} }
	unmeant := App{Findings: []finding.Finding{{Rule: "object-suspect", Severity: finding.Error}}}
	losing := func(names ...string) (a App) {
		for _, name := range names {
			id := manifest.ID{Kind: "PersistentVolumeClaim", Namespace: "shop", Name: name}
			a.Objects = append(a.Objects, Object{ID: id, Risks: []syncrisk.Risk{{Kind: syncrisk.DataLoss}}})
		}
		return a
	}
	const cache = "shop/persistentvolumeclaim/cache"
	for name, c := range map[string]struct {
		app     App
		entry   config.Acceptance
		lowered config.Severities
		want    string
	}{
		"no entry":             {app: with(syncrisk.LeavesNodes), want: "leaves-nodes"},
		"a notice":             {app: with(syncrisk.Restart)},
		"its entry":            {app: with(syncrisk.LeavesNodes), entry: config.Acceptance{App: "shop", Rule: "leaves-nodes"}},
		"an entry for all":     {app: with(syncrisk.LeavesNodes), entry: config.Acceptance{App: "*", Rule: "leaves-nodes"}},
		"another app":          {app: with(syncrisk.LeavesNodes), entry: config.Acceptance{App: "blog", Rule: "leaves-nodes"}, want: "leaves-nodes"},
		"another rule":         {app: with(syncrisk.BreakingCRD), entry: config.Acceptance{App: "shop", Rule: "leaves-nodes"}, want: "breaking-crd"},
		"a loss that is named": {app: losing("cache"), entry: config.Acceptance{App: "shop", Rule: "data-loss", Object: cache}},
		"another loss":         {app: losing("cache", "orders"), entry: config.Acceptance{App: "shop", Rule: "data-loss", Object: cache}, want: "data-loss"},
		"a loss needs its app": {app: losing("cache"), entry: config.Acceptance{App: "*", Rule: "data-loss", Object: cache}, want: "data-loss"},
		"and its object":       {app: losing("cache"), entry: config.Acceptance{App: "shop", Rule: "data-loss"}, want: "data-loss"},
		"an error":             {app: unmeant, entry: config.Acceptance{App: "shop", Rule: "object-suspect"}, want: "object-suspect"},
		"a lowered rule":       {app: with(syncrisk.LeavesNodes), lowered: config.Severities{"leaves-nodes": finding.Info}},
	} {
		c.app.Name = "shop"
		c.entry.Reason = "It is meant."
		report := &Report{Apps: []App{c.app}}
		report.Accept([]config.Acceptance{c.entry}, c.lowered, secret.New())
		fixture.Same(t, name, strings.Join(FailOn{Harm}.Found(report), ","), c.want)
		fixture.Same(t, name+": the app's rules", strings.Join(report.Apps[0].Stops, ","), c.want)
	}
}
