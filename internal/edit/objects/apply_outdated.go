package objects

import (
	"context"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/history"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/releases"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file finds out whether saved objects come from a render that git has outdated. A render says nothing about its commit, since
// equal objects have to give equal output. So an outdated one shows only by the earlier values that it brings back.

// ruleOverwrites is the rule for saved objects that take a commit back.
const ruleOverwrites = "apply-overwrites"

// warnIfOutdated adds a warning to the edits if the wanted objects take back what a recent commit has changed.
func (r ApplyRequest) warnIfOutdated(ctx context.Context, repo appedit.Repo, edits *appedit.Edits, e evaluation) error {
	var proposal releases.Proposal
	for _, w := range e.wanted {
		proposal.Objects = append(proposal.Objects, releases.Proposed{ID: w.Object.ID, Today: w.want.Before, Wanted: w.want.After})
	}
	refs := repo.Deployed()
	for _, ref := range refs {
		source := e.finder.apps[ref].rendered
		proposal.Today = append(proposal.Today, source.output.Texts...)
		proposal.Paths = append(proposal.Paths, source.inputs()...)
	}
	commit, err := proposal.TakesBack(ctx, repo.Tree.Dir, refs[0].Application, r.OpenPast)
	switch {
	case err != nil:
		repo.Deps.Warn("it is not known whether the file takes back a recent commit: %v", err)
	case commit != nil:
		edits.Warn(finding.Finding{
			Rule: ruleOverwrites, Severity: finding.Warning,
			Message: fmt.Sprintf("this takes back a change of commit %.10s by %s: %s", commit.ID, commit.Author, commit.Subject),
			Next:    "if the file is older than that commit, make your change again in the output of " + finding.Command("kubectl apl render", refs[0].Application),
		})
	}
	return ctx.Err()
}

// inputs returns the files and folders that the app is made from.
func (r *renderedApp) inputs() []string {
	if r.Argo != nil {
		return r.Argo.Inputs()
	}
	return history.Request{App: r.ID}.Files()
}
