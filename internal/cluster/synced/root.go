package synced

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// RootFailure says why a root app cannot sync. Argo CD may show the root app as Synced all the same.
type RootFailure struct {
	// Cause holds the words that follow the root app's name in a report. It is masked.
	Cause string
	// Stalled holds the Applications whose old status stalls the root app. It is nil for any other failure.
	Stalled []string
	// HasEnded is true if the sync has failed for good. Argo CD does not try the same commit again.
	HasEnded bool

	root *argocd.Application
	// refusedKeys holds the keys of the status that the API server has named in a stall.
	refusedKeys []string
}

// RootFailureOf returns why a root app cannot sync, or nil. The root app can be nil. The apps can be any Applications of its
// namespace; without them, only a stall that Argo CD reports is found.
//
// A failed sync counts while Argo CD retries it, since that holds up every later commit. After the last retry, it counts
// until there is another commit.
func RootFailureOf(root *argocd.Application, apps []*argocd.Application) *RootFailure {
	if root == nil {
		return nil
	}
	reported := root.Reported()
	retries := liveapps.Retries(root)
	failure := &RootFailure{root: root, HasEnded: hasFailedForGood(root)}
	var messages []string
	for _, condition := range reported.Errors {
		messages = append(messages, condition.Message)
	}
	if retries > 0 || failure.HasEnded {
		messages = append(messages, reported.Message)
	}
	masked := func(message string) string { return mask.WholeMessage(secret.New(), message) }
	const stalled = "has stalled on an old status of "

	refused, isRefused := refusedStatusIn(messages)
	outdated := withOldStatus(root, apps)
	switch {
	case isRefused:
		failure.Stalled = slices.Compact(slices.Sorted(slices.Values(append(outdated, refused.app))))
		failure.refusedKeys = refused.keys
		failure.Cause = stalled + failure.stalledList() + ": " + masked(refused.text)
	case outdated != nil && syncrules.OptionsOf(root).ServerSideDiff:
		failure.Stalled = outdated
		failure.Cause = stalled + failure.stalledList()
	case retries > 0:
		failure.Cause = "has failed to sync " + finding.Count(retries, "time") + ", and Argo CD keeps retrying: " + masked(reported.Message)
	case failure.HasEnded:
		failure.Cause = "has failed to sync its current commit: " + masked(reported.Message)
	default:
		return nil
	}
	return failure
}

// hasFailedForGood reports whether the last sync has failed, and had the commit that the Application has now read.
func hasFailedForGood(a *argocd.Application) bool {
	phase := a.Reported().Phase
	if a.Syncing() || (phase != "Failed" && phase != "Error") {
		return false
	}
	result := kubefields.NestedMap(a.Object(), "status", "operationState", "syncResult")
	requested := kubefields.NestedMap(a.Object(), "status", "operationState", "operation", "sync")
	if revision := cmp.Or(liveapps.RevisionIn(result), liveapps.RevisionIn(requested)); revision != "" {
		return revision == liveapps.Revision(a)
	}
	return true // A sync by hand names no commit, and may have failed before it read one.
}

// IsStall reports whether there is a failure, and it is a stall. The receiver can be nil.
func (f *RootFailure) IsStall() bool { return f != nil && f.Stalled != nil }

func (f *RootFailure) stalledList() string { return phrase.List(f.Stalled, 3) }

// Step returns what a person can do about the failure. It ends in a command.
func (f *RootFailure) Step() finding.Advice {
	switch {
	case f.IsStall():
		return f.resetCommand()
	case f.HasEnded:
		return "fix the cause; if the fix needs no commit, make Argo CD try again: " + f.resetCommand()
	}
	return finding.Command("kubectl describe applications.argoproj.io", f.root.Name(), "-n", f.root.Namespace())
}

// resetCommand returns the command that drops the last comparison and the record of the last sync, so that Argo CD writes
// them anew. The root app comes last. It then compares without its cache, and tries a failed sync again at once.
func (f *RootFailure) resetCommand() finding.Advice {
	var names []string
	for _, name := range slices.Concat(f.Stalled, []string{f.root.Name()}) {
		names = append(names, finding.ShellQuote(name))
	}
	status := map[string]any{"operationState": nil, "sync": nil}
	for _, key := range f.refusedKeys {
		status[key] = nil
	}
	patch := finding.ShellQuote(phrase.JSON(map[string]any{"status": status}))
	return finding.Command("kubectl patch applications.argoproj.io " + strings.Join(names, " ") + " -n " + f.root.Namespace() + " --type merge -p " + patch)
}
