package status

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// abandonment returns the reason for a moved app that apl-operator no longer writes, and the zero reason for other apps.
func (r *reporter) abandonment(id app.ID, e evidence) reason {
	if !e.readsGit() || e.live.Deleting() {
		return reason{}
	}
	if r.applied == nil {
		r.applied, _ = applied.Read(slices.Collect(maps.Values(r.live)), &r.in.Operator) // Only the registry can have an error.
		r.applied.Round = r.in.OperatorRound
	}
	kind, why := r.applied.Abandoned(id)
	switch {
	case kind == 0:
		return reason{}
	case !e.file && !e.inGit:
		return reason{codeAbandoned, why + "; git no longer has its Application file", r.withRoot(finding.Command("kubectl apl remove", id.String())), true}
	}
	return reason{codeAbandoned, why, kind.RemovalAdvice(id), true}
}

// readsGit reports whether the live Application reads its value files from git.
func (e evidence) readsGit() bool {
	if e.live == nil {
		return false
	}
	_, isMoved := e.live.InNewForm()
	return isMoved
}
