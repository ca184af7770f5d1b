package status

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// trouble returns what Argo CD says is wrong with an app, "" for nothing. What passes by itself is none: a sync under way, pods that start.
func (r *reporter) trouble(a *argocd.Application) string {
	said := a.Reported()
	switch {
	case a.Deleting():
		return "the Application is being deleted"
	case len(said.Errors) > 0:
		return said.Errors[0].Type + ": " + r.shown(said.Errors[0].Message)
	case said.Sync == "Unknown":
		return "Argo CD cannot compare it with git"
	case said.Phase == "Failed" || said.Phase == "Error":
		return "last sync failed: " + r.shown(said.Message)
	case slices.Contains([]string{"Degraded", "Missing", "Unknown"}, said.Health):
		return strings.TrimSuffix("health is "+said.Health+": "+r.shown(said.HealthMessage), ": ")
	}
	return ""
}

// says is what an Application has to say for itself, behind a colon.
func (r *reporter) says(a *argocd.Application) string {
	if text := r.trouble(a); text != "" {
		return ": " + text
	}
	if a.Syncing() {
		return strings.TrimSuffix(": sync in progress: "+r.shown(a.Reported().Message), ": ")
	}
	return ""
}

// goOn is the command that goes on with an Application that has something to sync: while a sync is under way, which can wait for ever, Argo CD
// begins no other, and only what it says tells why.
func (r *reporter) goOn(a *argocd.Application) string {
	if a.Syncing() {
		return r.describe(a.Name())
	}
	return r.refresh(a.Name())
}

func (r *reporter) shown(message string) string { return mask.Message(r.in.Detector, message) }
