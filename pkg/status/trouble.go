package status

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// trouble returns the problem that Argo CD reports for an Application, or "". Transient states, such as a running sync
// or starting pods, are not problems.
func (r *reporter) trouble(a *argocd.Application) string {
	state := a.Reported()
	switch {
	case a.Deleting():
		return "the Application is being deleted"
	case len(state.Errors) > 0:
		return state.Errors[0].Type + ": " + r.masked(state.Errors[0].Message)
	case state.Sync == "Unknown":
		return "Argo CD cannot compare it with git"
	case state.Phase == "Failed" || state.Phase == "Error":
		return "last sync failed: " + r.masked(state.Message)
	case slices.Contains([]string{"Degraded", "Missing", "Unknown"}, state.Health):
		return strings.TrimSuffix("health is "+state.Health+": "+r.masked(state.HealthMessage), ": ")
	}
	return ""
}

// detail returns an Application's problem or its running sync, prefixed with ": ", or "" if there is neither.
func (r *reporter) detail(a *argocd.Application) string {
	if text := r.trouble(a); text != "" {
		return ": " + text
	}
	if a.Syncing() {
		return strings.TrimSuffix(": sync in progress: "+r.masked(a.Reported().Message), ": ")
	}
	return ""
}

// syncCommand returns the command that refreshes an Application. During a sync it returns one that shows the status
// instead, because a stuck sync blocks new ones.
func (r *reporter) syncCommand(a *argocd.Application) string {
	if a.Syncing() {
		return r.describeCommand(a.Name())
	}
	return r.refreshCommand(a.Name())
}

func (r *reporter) masked(message string) string { return mask.Message(r.in.Detector, message) }
