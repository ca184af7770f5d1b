package arrival

import (
	"encoding/json"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// record is the value of the annotation argo.Refreshed: the result of the last refresh that was watched.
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
	err := json.Unmarshal([]byte(a.Annotation(argo.Refreshed)), &saved)
	return saved, err == nil && saved.Sync == lastSyncID(a)
}

// Record returns the value of argo.Refreshed for an Application that shows the result of a refresh.
func Record(a *argocd.Application) string {
	saved := record{Chart: pause.ChartOf(a), Sync: lastSyncID(a)}
	sync := kube.NestedMap(a.Object(), "status", "sync")
	revisions := kube.Nested[[]any](sync, "revisions")
	for i, source := range kube.Nested[[]any](sync, "comparedTo", "sources") {
		if kube.NestedString(source, "ref") == layout.ValuesRef && i < len(revisions) {
			saved.Commit, _ = revisions[i].(string)
		}
	}
	if refusal, failing := Failing(a); failing {
		saved.Refusal = &refusal
	}
	return phrase.JSON(saved)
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
	n, _ := kube.Nested[json.Number](a.Object(), "metadata", "generation").Int64() // The API server always sets it.
	return n
}

func history(a *argocd.Application) []any { return kube.Nested[[]any](a.Object(), "status", "history") }

// lastSyncID returns the ID of the last full sync, or "".
func lastSyncID(a *argocd.Application) string {
	entries := history(a)
	if len(entries) == 0 {
		return ""
	}
	return kube.Nested[json.Number](entries[len(entries)-1], "id").String()
}
