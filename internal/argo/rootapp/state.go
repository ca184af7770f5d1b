package rootapp

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
)

// revisions returns the revisions at a path of an Application. Argo CD fills in "revisions" for spec.sources and
// "revision" for spec.source. The other field can hold a stale value.
func revisions(object map[string]any, path ...string) (out []string) {
	at := kube.NestedMap(object, path...)
	if list, _ := kube.NestedMap(object, "spec")["sources"].([]any); len(list) == 0 {
		return []string{kube.NestedString(at, "revision")}
	}
	list, _ := at["revisions"].([]any)
	for _, revision := range list {
		out = append(out, fmt.Sprint(revision))
	}
	return out
}

func (w *waiter) unreadState(a *argocd.Application) string {
	state := fmt.Sprintf("has not read commit %.10s", w.Commit)
	if why := causeSuffix(a); why != "" {
		return state + why
	}
	if a.Annotation(argo.Refresh) != "" {
		return state + " (" + refreshPending + ")"
	}
	url, revision, ok := a.ValuesSource()
	if folders := a.Directories(); !ok && len(folders) > 0 {
		url, revision = folders[0].RepoURL, folders[0].Revision
	}
	return fmt.Sprintf("%s (it reads %s at %s; check that the push went there)", state, argocd.RedactURL(url), revision)
}

// syncState describes an Application that is not fully synced.
func syncState(a *argocd.Application) string {
	status := cmp.Or(a.Reported().Sync, "Unknown")
	switch {
	case a.Syncing():
		return "is syncing" + causeSuffix(a)
	case status == "OutOfSync" && !a.Automated():
		return "is OutOfSync (auto-sync is off; sync it)"
	}
	return "is " + status + causeSuffix(a)
}

// causeSuffix returns Argo CD's error or operation message, masked and in parentheses, or "".
func causeSuffix(a *argocd.Application) string {
	var message string
	switch reported := a.Reported(); {
	case len(reported.Errors) > 0:
		message = reported.Errors[0].Type + ": " + reported.Errors[0].Message
	case reported.Phase != "Succeeded":
		message = reported.Message
	}
	if strings.TrimSpace(message) == "" {
		return ""
	}
	return " (" + mask.Message(secret.New(), message) + ")"
}
