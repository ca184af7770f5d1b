package view

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func TestMigrateAfter(t *testing.T) {
	syncing := finding.Finding{Rule: "app-syncing", Severity: finding.Warning, Message: "the app is in the middle of a sync"}
	plan := &migrate.Plan{Commit: "0a1b", Pushed: &migrate.Pushed{}, Apps: []migrate.App{
		{App: "shop/web", Action: migrate.Migrate, Proof: &migrate.Proof{Result: migrate.Equal}, Findings: []finding.Finding{syncing}},
	}}
	plan.Summary.Migrate = 1
	plan.RootApp = migrate.RootApp{Name: "root", Note: "It does not exist yet."}
	plan.GitOps = []migrate.GitOpsApp{{Name: "root"}}
	outdatedByWait := []string{"committed", "middle of a sync", "does not exist yet", "created after the push"}
	for name, c := range map[string]struct {
		move       Move
		has, lacks []string
	}{
		"without a wait":    {Move{}, append(outdatedByWait, "Nothing that runs changes"), []string{"restarts"}},
		"after a wait":      {Move{IsSynced: true}, []string{"1 of 1 app moved and synced.", "It has adopted"}, outdatedByWait},
		"with the root fix": {Move{RestartsArgoCD: true}, []string{"restarts Argo CD. Nothing else that runs changes"}, []string{"Nothing that runs"}},
	} {
		text := new(report.Text).Render(View{}.MigrateAfter(plan, c.move))
		for _, want := range c.has {
			if !strings.Contains(text, want) {
				t.Errorf("%s: the report lacks %q:\n%s", name, want, text)
			}
		}
		for _, unwanted := range c.lacks {
			if strings.Contains(text, unwanted) {
				t.Errorf("%s: the report has %q:\n%s", name, unwanted, text)
			}
		}
	}
	if plan.Apps[0].Findings[0] != syncing || plan.GitOps[0].Live {
		t.Error("the view has changed the plan, which -o json prints")
	}
}
