package arrival

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// Stall is a root app's diff that fails on the status of one of its Applications. A sync has written that status back, so
// Argo CD's field manager owns a part of it, and the dry run of the file would remove that part. Neither a setting nor an
// upgrade ends the stall.
type Stall struct {
	Refusal
	namespace string
}

// StallOf returns the stall of a root app, and reports whether it shows one. The root app can be nil.
func StallOf(root *argocd.Application) (Stall, bool) {
	if root == nil {
		return Stall{}, false
	}
	refusal, _ := Failing(root)
	isStalled := refusal.Kind == argocd.Kind && strings.Contains(refusal.Message, "status.operationState")
	return Stall{Refusal: refusal, namespace: root.Namespace()}, isStalled
}

// Cause returns the words that follow the root app's name in a report.
func (s Stall) Cause() string { return "has stalled on an old status of " + s.Name + ": " + s.Message }

// Command returns the command that ends the stall. It drops the record of the app's last sync, and changes nothing that runs.
func (s Stall) Command() string {
	const patch = `'{"status":{"operationState":null}}'`
	return "kubectl patch applications.argoproj.io " + phrase.ShellQuote(s.Name) + " -n " + s.namespace + " --type merge -p " + patch
}
