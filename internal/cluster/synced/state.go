package synced

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// revisions returns the revisions at a path of an Application. Argo CD fills in "revisions" for spec.sources and
// "revision" for spec.source. The other field can hold a stale value.
func revisions(object map[string]any, path ...string) (out []string) {
	at := kubefields.NestedMap(object, path...)
	if list, _ := kubefields.NestedMap(object, "spec")["sources"].([]any); len(list) == 0 {
		return []string{kubefields.NestedString(at, "revision")}
	}
	list, _ := at["revisions"].([]any)
	for _, revision := range list {
		out = append(out, fmt.Sprint(revision))
	}
	return out
}

// pending describes what a wait is waiting for. It is zero if nothing is.
type pending struct {
	// awaited is all that a healthy wait shows. explained adds Argo CD's message, and the advice for a fault.
	awaited   string
	explained finding.Advice
	// final is true if the state lasts until a person acts.
	final bool
	// usual is for how many checks the state can last without a fault, if that is more than patience.
	usual int
}

func awaiting(state string) pending { return pending{awaited: state, explained: finding.Prose(state)} }

func (p pending) isDone() bool { return p.awaited == "" }

// because adds a cause or advice, unless that is empty.
func (p pending) because(detail finding.Advice) pending {
	if detail != "" {
		p.explained += " (" + detail + ")"
	}
	return p
}

// after puts a text before a state that is not zero.
func (p pending) after(text string) pending {
	if !p.isDone() {
		p.awaited = text + p.awaited
		p.explained = finding.Prose(text) + p.explained
	}
	return p
}

// explain returns the cause of a root app's failure, and the next step. For a stall, it reads the other apps to name them all.
func (w *waiter) explain(ctx context.Context, failure *RootFailure) finding.Advice {
	subject := "the root app " + w.RootApp + " "
	if !failure.IsStall() {
		return finding.Prose(subject+failure.Cause+" [root-app-failing]; ") + failure.Step()
	}
	apps, _ := w.Cluster.Applications(ctx, cluster.ListOptions{Namespace: w.Namespace}) // Without them, the step names one app.
	stall := RootFailureOf(w.root, apps)
	return finding.Prose(subject+stall.Cause+" [root-app-stalls]; end the stall with: ") + stall.Step()
}

// orStall returns a state as it is, unless the root app has stalled. Then only the step that ends the stall can help.
func (w *waiter) orStall(ctx context.Context, state pending) pending {
	if failure := RootFailureOf(w.root, nil); failure.IsStall() {
		state.explained = w.explain(ctx, failure)
	}
	return state
}

// checkRootSync returns a state while the sync of the root app fails. The error wraps ErrStuck once Argo CD has given up.
func (w *waiter) checkRootSync(ctx context.Context) (pending, error) {
	failure := RootFailureOf(w.root, nil)
	switch {
	case failure == nil:
		return pending{}, nil
	case failure.HasEnded:
		return pending{}, rootGaveUpError{"the apps have synced, but " + w.explain(ctx, failure)}
	}
	state := awaiting("the root app " + w.RootApp + " fails to sync, and is tried again")
	if !failure.IsStall() { // orStall explains a stall in any state.
		state.explained = w.explain(ctx, failure)
	}
	return state, nil
}

// rootGaveUpError matches ErrStuck, whose own words would deny that the values have arrived.
type rootGaveUpError struct{ message finding.Advice }

func (e rootGaveUpError) Error() string          { return e.message.String() }
func (e rootGaveUpError) Advice() finding.Advice { return e.message }
func (rootGaveUpError) Unwrap() error            { return ErrStuck }

const checkController = "check that argocd-application-controller runs"

func (w *waiter) unreadState(a *argocd.Application) pending {
	state := awaiting(fmt.Sprintf("has not read commit %.10s", w.Commit))
	if why := causeOf(a); why != "" {
		return state.because(finding.Prose(why))
	}
	if a.Annotation(argocd.Refresh) != "" {
		return state.because("its refresh is pending; " + checkController)
	}
	url, revision, ok := a.ValuesSource()
	if folders := a.Directories(); !ok && len(folders) > 0 {
		url, revision = folders[0].RepoURL, folders[0].Revision
	}
	return state.because(finding.Advicef("it reads %s at %s; check that the push went there", argocd.RedactURL(url), revision))
}

// syncState describes an Application that is not fully synced.
func syncState(a *argocd.Application) pending {
	status := cmp.Or(a.Reported().Sync, "Unknown")
	switch {
	case a.Syncing():
		return awaiting("is syncing").because(finding.Prose(causeOf(a)))
	case a.RollbackHold() != "":
		return lasting("is OutOfSync", a.RollbackHold())
	case status == "OutOfSync" && !a.Automated():
		return awaiting("is OutOfSync (auto-sync is off; sync it)")
	case status == "OutOfSync" && causeOf(a) == "":
		return awaiting("is OutOfSync").because(finding.Prose("no sync has started; it may wait for a sync window of AppProject " + a.Project()))
	}
	return awaiting("is " + status).because(finding.Prose(causeOf(a)))
}

// causeOf returns Argo CD's error or operation message, masked, or "".
func causeOf(a *argocd.Application) string {
	if refusal, isFailing := Failing(a); isFailing {
		return refusal.String()
	}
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
	return mask.Message(secret.New(), message)
}
