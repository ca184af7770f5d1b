package status

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// trouble returns the problem that Argo CD reports for an Application, or the zero reason. Transient states, such as a
// first attempt to sync or starting pods, are not problems.
func (r *reporter) trouble(a *argocd.Application) reason {
	problem := func(code controllerstatus.Reason, why string) reason {
		return reason{code, why, r.describeCommand(a.Name()), true}
	}
	reported := a.Reported()
	switch retries := liveapps.Retries(a); {
	case a.Deleting():
		return problem(codeDeleting, "the Application is being deleted")
	case len(reported.Errors) > 0 && reported.Errors[0].Type == "SyncError":
		return problem(controllerstatus.SyncFailing, "SyncError: "+r.masked(reported.Errors[0].Message))
	case len(reported.Errors) > 0:
		return problem(codeCompareFailing, reported.Errors[0].Type+": "+r.masked(reported.Errors[0].Message))
	case reported.Sync == "Unknown":
		return problem(codeCompareFailing, "Argo CD cannot compare it with git")
	case reported.Phase == "Failed" || reported.Phase == "Error":
		return problem(controllerstatus.SyncFailing, "last sync failed: "+r.masked(reported.Message))
	case retries > 0:
		return problem(controllerstatus.SyncFailing, "its sync has failed "+finding.Count(retries, "time")+", and Argo CD keeps retrying: "+r.masked(reported.Message))
	case slices.Contains([]string{"Degraded", "Missing", "Unknown"}, reported.Health):
		return problem(codeUnhealthy, strings.TrimSuffix("health is "+reported.Health+": "+r.masked(reported.HealthMessage), ": "))
	}
	return reason{}
}

// detail returns an Application's problem or its running sync, prefixed with ": ", or "" if there is neither.
func (r *reporter) detail(a *argocd.Application) string {
	if text := r.trouble(a).why; text != "" {
		return ": " + text
	}
	if hold := a.RollbackHold(); hold != "" {
		return ": " + hold
	}
	if a.Syncing() {
		return strings.TrimSuffix(": sync in progress: "+r.masked(a.Reported().Message), ": ")
	}
	return ""
}

// syncCommand returns the command that refreshes an Application. During a sync it returns one that shows the status
// instead, because a stuck sync blocks new ones.
func (r *reporter) syncCommand(a *argocd.Application) finding.Advice {
	if a.Syncing() {
		return r.describeCommand(a.Name())
	}
	if a.RollbackHold() != "" { // A refresh does not end that.
		return finding.Command("argocd app sync", a.Name())
	}
	return r.refreshCommand(a.Name())
}

func (r *reporter) masked(message string) string { return mask.Message(r.in.Detector, message) }
