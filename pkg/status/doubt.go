package status

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/arrival"
	"github.com/kubectl-apl/kubectl-apl/internal/controller/state"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// doubt explains why an app's sync status does not show that its values have arrived, or returns the zero reason.
func (r *reporter) doubt(live *argocd.Application, verdict arrival.Verdict) reason {
	switch {
	case verdict.State == arrival.Refused:
		return reason{state.Refused, r.masked(verdict.Refusal.String()), r.refusalNext(live, verdict.Refusal), true}
	case verdict.State == arrival.Unconfirmed:
		const why = "it shows Synced, but has changed since its last sync, and Argo CD also shows that after a failed diff"
		return reason{state.Unconfirmed, why, r.confirmCommand(), true}
	case verdict.State == arrival.Unreadable && r.in.Clone != nil:
		return reason{state.Unconfirmed, "Synced is not checked, because the values of its last sync cannot be read", r.confirmCommand(), false}
	}
	return reason{}
}

// confirmCommand returns the command that has apps refreshed, or that waits for the controller to do so.
func (r *reporter) confirmCommand() string {
	if r.in.Controller.Is(state.Running) && !r.in.Controller.Suspended {
		return "kubectl apl status --watch" + r.in.RepoFlags + r.rootFlag() + r.in.ClusterFlags
	}
	return r.reconcileCommand()
}

// refusalNext returns the way out of a refusal. For an immutable field, it names the object to create again.
func (r *reporter) refusalNext(live *argocd.Application, refused arrival.Refusal) string {
	if !refused.Immutable || refused.Kind == "" {
		return "revert the change or remove the cause, then run " + r.reconcileCommand()
	}
	object := manifest.ID{Kind: refused.Kind, Name: refused.Name}
	for _, resource := range live.Resources() {
		if resource.Kind == refused.Kind && resource.Name == refused.Name {
			object.Group = resource.Group
			object.Namespace = resource.Namespace
		}
	}
	advice := "undo the change with git revert, or " + dryrun.Recreate(object)
	if dryrun.HoldsData(object) { // No command that loses data stands ready to be copied.
		return advice
	}
	command := "kubectl delete " + phrase.ShellQuote(strings.ToLower(phrase.Join(".", object.Kind, object.Group))) + " " + phrase.ShellQuote(object.Name)
	if object.Namespace != "" {
		command += " -n " + phrase.ShellQuote(object.Namespace)
	}
	if object.Kind == "StatefulSet" {
		return advice + "; its existing claims do not change: " + command + " --cascade=orphan" + r.in.ClusterFlags
	}
	return advice + ": " + command + r.in.ClusterFlags
}
