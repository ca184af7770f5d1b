//go:build apiserver

package main

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// While the host of a new chart is down, only the app with custom values waits. Nothing but the retry ends the wait.
func TestChartHostIsDown(t *testing.T) {
	t.Parallel()
	p := newPlatform(t)
	p.git.Commit(t, "Set the host", map[string]string{layout.CustomFile(web): submitted})
	p.charts.Git(t, "tag", "v1.1.0", "main")
	p.charts.Down()
	hasFollowed := func(id app.ID) bool { return strings.Contains(p.git.File(t, layout.ApplicationFile(id)), "v1.1.0") }

	p.operateAt("web", "v1.1.0", "replicas: 2")
	p.operateAt("cache", "v1.1.0", "replicas: 2")
	p.run(nil)
	await.Until(t, "the hold", func() bool { return len(p.state().Held) > 0 })
	if held := p.state().Held; len(held) != 1 || held[0].App != web.String() || held[0].Rule != decision.RuleUnchecked {
		t.Errorf("the status holds %+v", held)
	}
	if hasFollowed(web) {
		t.Error("the app with custom values is committed unchecked")
	}
	if !hasFollowed(app.ID{Namespace: "shop", Release: "cache"}) {
		t.Error("the app without custom values does not follow the operator")
	}

	p.charts.Up(t)
	await.Until(t, "the retry", func() bool { return hasFollowed(web) && len(p.state().Held) == 0 })
}
