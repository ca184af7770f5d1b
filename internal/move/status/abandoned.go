package status

import (
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// abandonment returns the reason for a moved app that apl-operator no longer writes, and the zero reason for other apps.
func (r *reporter) abandonment(id app.ID, e evidence) reason {
	if !e.readsGit() || e.live.Deleting() {
		return reason{}
	}
	if r.applied == nil {
		r.applied, _ = applied.Read(slices.Collect(maps.Values(r.live)), &r.in.Operator) // Only the registry can have an error.
		r.applied.Round = r.in.OperatorRound
		r.applied.Enabled = r.gate
	}
	kind, why := r.applied.Abandoned(id)
	switch {
	case kind == 0:
		return reason{}
	case !e.file && !e.inGit && kind != applied.NotUpdated:
		return reason{codeAbandoned, why + "; git no longer has its Application file", r.withRoot(finding.Command("kubectl apl remove", id.String())), true}
	}
	return reason{codeAbandoned, why, kind.Advice(id), true}
}

// removed returns the reason for an app of which only the value files are left, because the platform no longer has it. It returns
// the zero reason for other apps.
func (r *reporter) removed(ctx context.Context, id app.ID) reason {
	switch {
	case r.live[id] != nil, r.written[id.Name()]:
	case applied.WasDeleted(ctx, r.log(), id):
		return reason{codeDisabled, "apl-operator has deleted it; its value files stay in git", "", false}
	case r.hasDropped != nil && r.hasDropped(id):
		return reason{codeDisabled, "the platform has dropped it; only its value files are left", r.git("rm", "-r", layout.ValueFolder(id)), false}
	}
	return reason{}
}

// readsGit reports whether the live Application reads its value files from git.
func (e evidence) readsGit() bool {
	if e.live == nil {
		return false
	}
	_, isMoved := e.live.InNewForm()
	return isMoved
}
