package status

import (
	"context"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// doubt explains why an app's sync status does not show that its values have arrived, or returns the zero reason.
// The last argument is the result of wayBack.
func (r *reporter) doubt(live *argocd.Application, verdict synced.Verdict, back finding.Advice) reason {
	switch {
	case verdict.State == synced.Refused:
		return reason{controllerstatus.Refused, mask.WholeMessage(r.in.Detector, verdict.Refusal.String()), r.refusalNext(live, verdict.Refusal, back), true}
	case verdict.State == synced.Unconfirmed:
		const why = "it shows Synced, but has changed since its last sync; Argo CD also shows Synced after a failed diff"
		return reason{controllerstatus.Unconfirmed, why, r.confirmCommand(), true}
	case verdict.State == synced.Unreadable && r.in.Clone != nil:
		return reason{controllerstatus.Unconfirmed, "the Synced status is not verified, because the values of its last sync cannot be read", r.confirmCommand(), false}
	}
	return reason{}
}

// confirmCommand returns the command that has apps refreshed, or that waits for the controller to do so.
func (r *reporter) confirmCommand() finding.Advice {
	if r.in.Controller.Is(controllerstatus.Running) && !r.in.Controller.Suspended {
		return r.withRoot(finding.Command("kubectl apl status --watch"))
	}
	return r.reconcileCommand()
}

// wayBack says how to take back what has changed in an app's value files since its last sync.
func (r *reporter) wayBack(ctx context.Context, id app.ID, live *argocd.Application) finding.Advice {
	unknown := "undo the change with " + finding.Command("git revert")
	log := r.log()
	if log == nil {
		return unknown
	}
	last, custom := synced.CommitOf(live), layout.CustomFile(id)
	var commits []string
	for at := log.Head; len(commits) < maxReverted && (last == "" || !log.SameAt(at, last, custom)); {
		last, err := log.LastChange(ctx, at, custom)
		if err != nil || len(last.Parents) != 1 {
			return unknown
		}
		at = last.Parents[0]
		if before, _ := log.Version(at, custom); before == "" { // This is the move, which a revert does not undo.
			break
		}
		commits = append(commits, fmt.Sprintf("%.10s", last.ID))
	}
	if commits == nil {
		return "revert the platform's change in the console (" + finding.Command("kubectl apl history", id.String()) + " shows it)"
	}
	return "undo the change: " + r.git("revert", "--no-edit").With(commits...) + " && " + r.git("push")
}

// maxReverted is the most commits that wayBack names. If an older one is the cause, the next status names that.
const maxReverted = 3

// refusalNext returns the way out of a refusal. It has no command that deletes, because it does not know which field changes.
func (r *reporter) refusalNext(live *argocd.Application, refused synced.Refusal, back finding.Advice) finding.Advice {
	if !refused.Immutable || refused.Kind == "" {
		return "remove the cause and run " + r.reconcileCommand() + ", or " + back
	}
	object := manifest.ID{Kind: refused.Kind, Name: refused.Name}
	for _, resource := range live.Resources() {
		if resource.Kind == refused.Kind && resource.Name == refused.Name {
			object.Group = resource.Group
		}
	}
	if dryrun.HoldsData(object) {
		return finding.Prose(dryrun.Recreate(object)+"; or ") + back
	}
	advice := back + "; or " + finding.Prose(dryrun.Recreate(object))
	last := synced.CommitOf(live)
	if object.Kind != "StatefulSet" || last == "" {
		return advice
	}
	diff := finding.Command("kubectl apl diff", live.Name(), "--base", fmt.Sprintf("%.10s", last))
	return advice + "; if only a volume's size changes, get the steps with " + diff
}
