package relations

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// neededSignature notes a changed app that reads this repo, and whose project takes only signed commits. Git does not show who makes
// the last commit of a merge, so only an edit can tell that the signature will be missing.
func (x *index) neededSignature(ctx context.Context, p *graph.Pair) []Problem {
	if len(x.edits(p)) == 0 || p.After.Guessed || x.IsValidation || !x.mayDemandSignatures() {
		return nil
	}
	name := p.After.App.Project()
	definitions := x.projectsOf(ctx, p, x.Apps.Work, name)
	for _, in := range p.After.Inputs {
		isLenient := func(d definedProject) bool { return !d.DemandsSignature(in.RepoURL) }
		if len(in.Reads.Paths) > 0 && definitions != nil && !slices.ContainsFunc(definitions, isLenient) {
			message := phrase.Named("the AppProject", name) + " requires signed commits. An unsigned commit on this branch stops all its apps from syncing"
			return []Problem{newNote(p, syncrisk.RuleUnsigned, finding.Info, message, "sign with one of the project's keys: git config commit.gpgSign true")}
		}
	}
	return nil
}

// mayDemandSignatures reports whether any project can have such a setting. It saves the search for the project of each changed app.
func (x *index) mayDemandSignatures() bool {
	isRecorded := len(x.Judge.Cluster.Projects) > 0
	return isRecorded || x.filesWith(x.Apps.Work, "signatureKeys") != nil || x.filesWith(x.Apps.Work, "sourceIntegrity") != nil
}
