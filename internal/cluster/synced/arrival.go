// Package synced decides whether an app that Argo CD shows as Synced really runs the values and the chart of that
// commit. Every wait, kubectl apl status and apl-controller ask it. The package also has the waits for Argo CD after a push.
//
// If the API server rejects a dry run of the server-side diff, Argo CD shows the error only until its next comparison.
// That comparison takes an empty diff from the cache and reports Synced, without a sync. So Synced counts only if the
// last sync had the same chart and values, or if a refresh has confirmed it. Argo CD keeps no trace of a refresh, so
// the program that asks for one records its result in an annotation.
package synced

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// State says what an Application's sync status is worth.
type State int

// The values of State.
const (
	// Pending means that Argo CD does not claim to be done, so its own status can be believed.
	Pending State = iota
	// Arrived means that a sync or a refresh confirms Synced.
	Arrived
	// Unconfirmed means that the chart or the values have changed since the last sync or refresh. Either the change
	// alters no object, or the diff has failed.
	Unconfirmed
	// Refused means that the diff fails, or has failed at the last refresh.
	Refused
	// Unreadable means that the repo lacks a commit that is needed to decide.
	Unreadable
	// NoHistory means that Argo CD has recorded no sync to compare with.
	NoHistory
)

// Verdict is the result of Judge.Of.
type Verdict struct {
	State State
	// Refusal is set if State is Refused.
	Refusal Refusal
}

// Judge compares commits of one values repo, and remembers the results. It is not safe for concurrent use.
type Judge struct {
	// Repo can be nil. Then only equal commits are known to have the same values.
	Repo pause.Repo

	same map[commitPair]bool
}

// Of returns the verdict on an Application. It is Pending for an app that does not read its values from git.
func (j *Judge) Of(ctx context.Context, a *argocd.Application) Verdict {
	form, moved := a.InNewForm()
	if !moved {
		return Verdict{}
	}
	if refusal, failing := Failing(a); failing {
		return Verdict{Refused, refusal}
	}
	compared, found := a.Deployed()
	isSynced := a.Reported().Sync == "Synced" && !a.Syncing()
	if !isSynced || !found || compared.Commit == "" {
		return Verdict{}
	}

	chart := pause.ChartOf(compared.Application)
	state := NoHistory
	if last, synced := lastSync(a); synced {
		state = Unconfirmed
		if chart.Matches(pause.ChartOf(last.Application)) {
			state = j.compareWithSync(ctx, form.ID, last, compared.Commit)
		}
	}
	saved, recorded := recordOf(a)
	if state == Arrived || !recorded || !chart.Matches(saved.Chart) {
		return Verdict{State: state}
	}
	sinceRefresh := j.compareCommits(ctx, form.ID, saved.Commit, compared.Commit)
	switch {
	case sinceRefresh == Unconfirmed && state == NoHistory:
		return Verdict{State: Unconfirmed}
	case sinceRefresh == Unconfirmed:
		return Verdict{State: state}
	case saved.Refusal != nil: // It holds until the values are known to have changed.
		return Verdict{Refused, *saved.Refusal}
	}
	return Verdict{State: sinceRefresh}
}

// CommitOf returns the commit of the values repo that an Application has last synced in full, or "".
func CommitOf(a *argocd.Application) string {
	last, _ := lastSync(a)
	return last.Commit
}

// lastSync returns the Application as Argo CD last synced it in full, and reports whether it has.
func lastSync(a *argocd.Application) (argocd.Deployed, bool) {
	object := a.Object()
	onlyHistory, err := argocd.New(map[string]any{
		"apiVersion": object["apiVersion"], "kind": object["kind"], "metadata": object["metadata"], "spec": object["spec"],
		"status": map[string]any{"history": history(a)},
	})
	if err != nil {
		return argocd.Deployed{}, false
	}
	return onlyHistory.Deployed()
}
