package applied_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

func TestAbandoned(t *testing.T) {
	const charts, otherCharts = "https://git.example.test/core.git", "https://git.example.test/own.git"
	id := app.ID{Namespace: "shop", Release: "web"}
	created := time.Date(2027, 1, 1, 12, 0, 0, 0, time.UTC)
	fromGit := func(url string) *argocd.Application {
		form := argocd.Form{ID: id, ValuesRepoURL: "https://git.example.test/values.git", ValuesRevision: "main"}
		object, _, err := argocd.Made(id, url, "charts/web", "v1.0.0").Build(form)
		fixture.Check(t, err)
		kubefields.NestedMap(object, "metadata")["creationTimestamp"] = created.Format(time.RFC3339)
		return fixture.ApplicationOf(t, object)
	}
	written := func(url, revision string) *argocd.Application { return argocd.Made(id, url, "charts/web", revision) }
	earlier, later := liveapps.OperatorRound{Succeeded: created}, liveapps.OperatorRound{Succeeded: created.Add(time.Second)}
	firstSeen := map[string]time.Time{id.Name(): created.Add(-time.Minute)}

	for name, c := range map[string]struct {
		live     *argocd.Application
		round    liveapps.OperatorRound
		since    map[string]time.Time
		operator *cluster.Operator
		want     applied.Abandonment
	}{
		"current":                         {live: written(charts, "refs/tags/v2.0.0")},
		"first of an upgrade":             {live: written(charts, "v3.0.0")},
		"left behind":                     {live: written(charts, "v1.0.0"), want: applied.LeftBehind},
		"left behind by a failed round":   {live: written(charts, "v1.0.0"), round: liveapps.OperatorRound{Error: "no"}},
		"a chart with its own versions":   {live: written(otherCharts, "v1.0.0")},
		"a branch has no order":           {live: written(charts, "main")},
		"created again, no round since":   {live: fromGit(charts), round: earlier, want: applied.Unwritten},
		"created again before a round":    {live: fromGit(charts), round: later, want: applied.Deleted},
		"created again after each round":  {live: fromGit(charts), round: earlier, since: firstSeen, want: applied.Deleted},
		"deleted a second time":           {round: earlier, since: firstSeen, want: applied.Deleted},
		"deleted by a person":             {round: later},
		"a user's own app":                {live: fromGit(otherCharts), round: later},
		"a paused operator tells nothing": {live: fromGit(charts), round: later, operator: &cluster.Operator{Found: true}},
	} {
		var live []*argocd.Application
		for i := range 2 {
			live = append(live, argocd.Made(app.ID{Namespace: "other", Release: fmt.Sprint("app", i)}, charts, "charts/web", "v2.0.0"))
		}
		if c.live != nil {
			live = append(live, c.live)
		}
		platform := fixture.Must(applied.Read(live, c.operator))
		platform.Round = c.round
		platform.UnwrittenSince = c.since
		got, _ := platform.Abandoned(id)
		fixture.Same(t, name, got, c.want)
	}
}

// TestMissingWrite is case UI2: the operator only logs a write that fails, so the app need not be dropped.
func TestMissingWrite(t *testing.T) {
	const charts = "https://git.example.test/core.git"
	for name, c := range map[string]struct {
		app, version string
		flag         string // "on", "off" or "" if the settings do not say
		isRecreated  bool
		want         applied.Abandonment
	}{
		"an enabled database":              {app: "harbor/harbor-otomi-db", version: "v7.0.0", flag: "on", want: applied.NotUpdated},
		"an app without a flag":            {app: "cert-manager/cert-manager", version: "v7.0.0", want: applied.NotUpdated},
		"a flag with its default":          {app: "gitea/gitea", version: "v7.0.0", want: applied.NotUpdated},
		"enabled in an unknown version":    {app: "harbor/harbor", version: "v9.0.0", flag: "on", want: applied.NotUpdated},
		"an unknown app that is enabled":   {app: "shop/web", version: "v7.0.0", flag: "on", want: applied.NotUpdated},
		"a disabled app":                   {app: "harbor/harbor", version: "v7.0.0", flag: "off", want: applied.LeftBehind},
		"no flag in an unknown version":    {app: "cert-manager/cert-manager", version: "v9.0.0", want: applied.LeftBehind},
		"a dropped app":                    {app: "keycloak/keycloak", version: "v7.0.0-rc.2", want: applied.Dropped},
		"a dropped app whose flag is left": {app: "rabbitmq/rabbitmq", version: "v7.0.0", flag: "on", want: applied.Dropped},
		"created again, and enabled":       {app: "harbor/harbor", version: "v7.0.0", flag: "on", isRecreated: true, want: applied.NotUpdated},
		"created again, without a flag":    {app: "cert-manager/cert-manager", version: "v7.0.0", isRecreated: true, want: applied.NotUpdated},
		"created again, perhaps disabled":  {app: "harbor/harbor", version: "v7.0.0", isRecreated: true, want: applied.Unwritten},
		"created again, another switch":    {app: "shop/web", version: "v7.0.0", flag: "on", isRecreated: true, want: applied.Unwritten},
	} {
		id := fixture.Must(app.Parse(c.app))
		live := []*argocd.Application{argocd.Made(id, charts, "charts/web", "v6.6.0")}
		if c.isRecreated {
			object, _, err := live[0].Build(argocd.Form{ID: id, ValuesRepoURL: "https://git.example.test/values.git", ValuesRevision: "main"})
			fixture.Check(t, err)
			live[0] = fixture.ApplicationOf(t, object)
		}
		for i := range 2 {
			live = append(live, argocd.Made(app.ID{Namespace: "other", Release: fmt.Sprint("app", i)}, charts, "charts/web", c.version))
		}
		platform := fixture.Must(applied.Read(live, nil))
		platform.Enabled = func(app.ID) (on, known bool, why string) { return c.flag == "on", c.flag != "", "" }
		got, _ := platform.Abandoned(id)
		fixture.Same(t, name, got, c.want)
		advisesRemoval := strings.Contains(got.Advice(id).String(), "kubectl apl remove")
		fixture.Same(t, name+": advises the removal", advisesRemoval, c.want != applied.NotUpdated)
	}
}
