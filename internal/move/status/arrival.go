package status

import (
	"cmp"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// paused explains why Argo CD leaves an app alone, or returns the zero reason. The pause of another tool is its own
// business, unless the app reads git: then no change arrives.
func (r *reporter) paused(live *argocd.Application) reason {
	if live == nil {
		return reason{}
	}
	if suspension, suspended := pause.SuspensionOf(live); suspended {
		return r.suspended(live, suspension)
	}
	if live.Annotation(argocd.AwaitsOperator) != "" {
		found := r.chartBehind("enabled again, and not synced until the values from apl-operator are committed")
		found.code = controllerstatus.Paused
		return found
	}
	mark, marked := pause.MarkOf(live)
	_, moved := live.InNewForm()
	until := mark.Until.UTC().Format(time.RFC3339)
	switch {
	case !marked && moved && pause.Skipped(live):
		return reason{controllerstatus.Paused, "someone has set " + argocd.SkipReconcile + ", so Argo CD syncs no changes", r.describeCommand(live.Name()), true}
	case !marked:
		return reason{}
	case mark.Overdue(r.now()):
		return reason{codePauseOverdue, "still paused after its deadline, " + until + ", so it does not sync or self-heal", r.releaseCommand(), true}
	case r.abandoned(mark):
		return reason{codePauseOverdue, "paused by an apl-controller that no longer runs, so it does not sync or self-heal", r.releaseCommand(), true}
	}
	why := "paused by " + r.masked(mark.By) + " until it has chart " + r.masked(argocd.ShortRevision(mark.Chart.Revision)) + ", at most until " + until
	return reason{controllerstatus.Paused, why, r.withRoot(finding.Command("kubectl apl status --watch")), true}
}

func (r *reporter) suspended(live *argocd.Application, suspension pause.Suspension) reason {
	id, _ := live.ID() // A platform app has one.
	next := r.withRoot(finding.Command("kubectl apl resume", id.String()))
	why := "suspended"
	if suspension.Reason != "" {
		why += " (" + r.masked(suspension.Reason) + ")"
	}
	until := suspension.Until.UTC().Format(time.RFC3339)
	if r.now().After(suspension.Until) {
		return reason{codeSuspensionOverdue, why + " and overdue since " + until + ", so it does not sync or self-heal", next, true}
	}
	return reason{controllerstatus.Suspended, why + ", expected until " + until, next, true}
}

func (r *reporter) now() time.Time {
	if r.in.Now == nil {
		return time.Time{}
	}
	return r.in.Now()
}

// abandoned reports whether nobody is left to release an app.
func (r *reporter) abandoned(mark pause.Mark) bool {
	return mark.By == controllerstatus.Name && (r.in.Controller.Is(controllerstatus.Absent) || r.in.Controller.Is(controllerstatus.Stopped))
}

// releaseCommand returns one command for all the chosen apps whose pause is overdue or abandoned.
func (r *reporter) releaseCommand() finding.Advice {
	if r.release != "" {
		return r.release
	}
	var names []string
	for id, live := range r.live {
		mark, marked := pause.MarkOf(live)
		if marked && (r.wanted == nil || r.wanted[id]) && (mark.Overdue(r.now()) || r.abandoned(mark)) {
			names = append(names, live.Name())
		}
	}
	slices.Sort(names)
	r.release = pause.Command(r.in.Namespace, names...)
	return r.release
}

// otherRepo returns a reason if an app reads its values from another repo or branch than the root app does.
func (r *reporter) otherRepo(live *argocd.Application) reason {
	if live == nil {
		return reason{}
	}
	reads, root := liveapps.ValuesBranch(live), liveapps.RootBranch(r.root)
	if _, moved := live.InNewForm(); !moved || !reads.Differs(root) {
		return reason{}
	}
	found := r.chartBehind("it reads " + reads.String() + ", but the root app reads " + root.String())
	found.code = controllerstatus.RepoDiffers
	return found
}

// lag returns the controller's reason why an app is behind. It returns the zero reason if Argo CD has synced the app
// since the controller looked. live may be nil.
func (r *reporter) lag(id app.ID, live *argocd.Application) reason {
	lag, behind := r.in.Controller.Lag(id.String())
	if !behind || lag.Synced != "" && lag.Synced != controllerstatus.SyncedOf(live) {
		return reason{}
	}
	next := r.describeCommand(id.Name())
	switch lag.Reason {
	case controllerstatus.NotPushed:
		next = r.controllerNext()
	case controllerstatus.NotApplied, controllerstatus.RepoDiffers:
		next = r.describeCommand(r.in.RootApp)
	}
	return reason{lag.Reason, lag.Message, cmp.Or(lag.Next, next), true}
}
