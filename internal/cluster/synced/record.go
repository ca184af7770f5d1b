package synced

import (
	"encoding/json"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// record is the value of the annotation argocd.Refreshed: the result of the last refresh that was watched.
type record struct {
	Commit string      `json:"commit"`
	Chart  pause.Chart `json:"chart"`
	// Sync is the ID of the last entry of status.history at the time. A further sync makes the record obsolete.
	Sync string `json:"sync,omitempty"`
	// Refusal is nil if the app was Synced.
	Refusal *Refusal `json:"refusal,omitempty"`
}

// recordOf returns an Application's record, and reports whether it has one that is neither damaged nor obsolete.
func recordOf(a *argocd.Application) (record, bool) {
	var saved record
	err := json.Unmarshal([]byte(a.Annotation(argocd.Refreshed)), &saved)
	return saved, err == nil && saved.Sync == lastSyncID(a)
}

// Record returns the value of argocd.Refreshed for an Application that shows the result of a refresh.
func Record(a *argocd.Application) string {
	saved := record{Commit: ComparedCommit(a), Chart: pause.ChartOf(a), Sync: lastSyncID(a)}
	if refusal, failing := Failing(a); failing {
		saved.Refusal = &refusal
	}
	return phrase.JSON(saved)
}

// ComparedCommit returns the commit of the values repo that an Application was last compared with, or "".
func ComparedCommit(a *argocd.Application) (commit string) {
	sync := kubefields.NestedMap(a.Object(), "status", "sync")
	revisions := kubefields.Nested[[]any](sync, "revisions")
	for i, source := range kubefields.Nested[[]any](sync, "comparedTo", "sources") {
		if kubefields.NestedString(source, "ref") == layout.ValuesRef && i < len(revisions) {
			commit, _ = revisions[i].(string)
		}
	}
	return commit
}

// ShowsRefresh reports whether an Application that was read after a refresh still shows its result, or one as good. The
// argument before is the last version that was read before the refresh had ended.
//
// Each update of the status raises the generation, because the status is no subresource. To hide an error takes two
// updates, or one if the error was there before.
func ShowsRefresh(before, after *argocd.Application) bool {
	updates := generation(after) - generation(before)
	if _, failing := Failing(before); failing {
		return updates == 0
	}
	return updates <= 1
}

func generation(a *argocd.Application) int64 {
	n, _ := kubefields.Nested[json.Number](a.Object(), "metadata", "generation").Int64() // The API server always sets it.
	return n
}

func history(a *argocd.Application) []any {
	return kubefields.Nested[[]any](a.Object(), "status", "history")
}

// lastSyncID returns the ID of the last full sync, or "".
func lastSyncID(a *argocd.Application) string {
	entries := history(a)
	if len(entries) == 0 {
		return ""
	}
	return kubefields.Nested[json.Number](entries[len(entries)-1], "id").String()
}
