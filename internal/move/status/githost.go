package status

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const gitHostRisk = "serves the values repo, so Argo CD cannot restore it while git is down"

// findGitHost finds the apps that serve the values repo, and warns of those that have moved.
func (r *reporter) findGitHost() {
	var read inventory.ReadFile
	if r.in.Repo != nil {
		read = r.readFile
	}
	r.gitHost = inventory.RootGitHosts(r.in.Applications, read)
	var moved []string
	for _, id := range r.gitHost {
		if live := r.live[id]; live != nil {
			if _, is := live.InNewForm(); is {
				moved = append(moved, id.String())
			}
		}
	}
	if len(moved) > 0 {
		r.platform = append(r.platform, finding.Finding{Rule: inventory.RuleGitHost, Severity: finding.Warning,
			Message: strings.Join(moved, ", ") + ": " + gitHostRisk, Next: r.rollbackCommand(moved...)})
	}
}

func (r *reporter) servesValuesRepo(a *App) reason {
	if a.Stage == Inline {
		return reason{codeServesValuesRepo, "serves the values repo; migrate skips it unless named", "", false}
	}
	return reason{codeServesValuesRepo, gitHostRisk, r.rollbackCommand(a.App), false}
}

func (r *reporter) rollbackCommand(apps ...string) finding.Advice {
	return r.withRoot(finding.Command("kubectl apl rollback", apps...).With("--push"))
}
