package objecthistory

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// lookedAtPerCommit is lookedAtPerEntry for all apps, where each commit costs as much as the repository has.
const lookedAtPerCommit = 10

// Recent lists the latest commits that change any app.
//
// Secrets are masked. The caller sets Undo and UndoNote.
type Recent struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `RepoHistory`.
	Kind string `json:"kind"`
	// Entries has one entry for each commit, newest first.
	Entries []RecentEntry `json:"entries"`
	// More is true if the command reached its limit before it had examined all older commits.
	More bool `json:"more,omitempty"`
	// Behind is present if the upstream branch has commits that your clone does not have.
	Behind *gitlog.Behind `json:"behind,omitempty"`
	// Preceding is the newest change before the period that you selected with `--since`.
	Preceding *gitlog.Preceding `json:"preceding,omitempty"`
	// Undo is present if the first entry removes an app that the platform does not manage. It is the command that restores the app.
	Undo finding.Advice `json:"undo,omitempty"`
	// UndoNote describes any side effect of the command in `undo`, or says why there is no command.
	UndoNote string `json:"undoNote,omitempty"`
}

// RecentEntry is a commit with the apps that it changes.
type RecentEntry struct {
	valuehistory.RecentEntry
	// Effects says how the commit changes the objects of each app that the platform does not manage.
	Effects []AppEffect `json:"effects,omitempty"`
}

// AppEffect is the effect of a commit on one app.
type AppEffect struct {
	// App is the name of the app.
	App string `json:"app"`
	Effect
}

// RecentRequest holds the options of ReadRecent.
type RecentRequest struct {
	Request
	// OnlyAddOns leaves out the platform's own apps in a values repo.
	OnlyAddOns bool
	// MaxEffects limits the apps of one commit whose effects are described, unless it is 0.
	MaxEffects int
}

// NewRecent returns a list without commits.
func NewRecent(ctx context.Context, clone *gitlog.Repo) *Recent {
	return &Recent{APIVersion: finding.APIVersion, Kind: "RepoHistory", Entries: []RecentEntry{}, Behind: clone.Behind(ctx)}
}

// Read adds the latest commits that change the objects of any app, and calls found after each.
func (r *Recent) Read(ctx context.Context, request RecentRequest, found func(*Recent) error) error {
	all := newAllApps(request.Request, request.OnlyAddOns)
	most := request.Limit * lookedAtPerCommit
	steps, err := request.Clone.Steps(ctx, "HEAD", all.paths(), most+1)
	if err != nil {
		return err
	}
	for i, step := range steps {
		if step.Arrived.Before(request.Since) {
			preceding, _, err := all.firstChange(ctx, steps[i:min(len(steps), i+lookedAtPerCommit)])
			r.Preceding = preceding.Preceding()
			return err
		}
		if len(r.Entries) == request.Limit || i == most {
			r.More = true
			break
		}
		changed, err := all.changedBy(ctx, step)
		if err != nil {
			return err
		}
		if len(changed) == 0 {
			continue
		}
		r.Entries = append(r.Entries, describeAll(ctx, request, changed))
		if err := found(r); err != nil {
			return err
		}
	}
	return ctx.Err()
}

// NotePreceding keeps the newer one of Preceding and another commit, which can be nil.
func (r *Recent) NotePreceding(other *gitlog.Preceding) {
	if r.Preceding == nil || (other != nil && other.Arrived.After(r.Preceding.Arrived)) {
		r.Preceding = other
	}
}

// describeAll returns the entry of a commit that changes some apps.
func describeAll(ctx context.Context, request RecentRequest, changed []transition) (entry RecentEntry) {
	s := secretsOfAll(ctx, request.Detector, changed)
	entry.Commit = describeCommit(changed[0].step, request.Detector, s)
	for i, t := range changed {
		name := s.hideInName(t.name())
		entry.Apps = append(entry.Apps, name)
		if request.MaxEffects == 0 || i < request.MaxEffects {
			entry.Effects = append(entry.Effects, AppEffect{App: name, Effect: t.effect(ctx, s)})
		}
	}
	return entry
}

// Join adds the commits of the platform's own apps to those of the add-ons, and keeps the newest up to a limit.
func (r *Recent) Join(ctx context.Context, clone *gitlog.Repo, ofPlatform []valuehistory.RecentEntry, limit int) {
	ofAddOns := r.Entries
	r.Entries = []RecentEntry{}
	for _, entry := range ofPlatform {
		for len(ofAddOns) > 0 && ofAddOns[0].isAfter(ctx, clone, entry) {
			r.Entries = append(r.Entries, ofAddOns[0])
			ofAddOns = ofAddOns[1:]
		}
		joined := RecentEntry{RecentEntry: entry}
		if len(ofAddOns) > 0 && ofAddOns[0].ID == entry.ID {
			joined.add(ofAddOns[0])
			ofAddOns = ofAddOns[1:]
		}
		r.Entries = append(r.Entries, joined)
	}
	r.Entries = append(r.Entries, ofAddOns...)
	r.More = r.More || len(r.Entries) > limit
	r.Entries = r.Entries[:min(len(r.Entries), limit)]
}

// isAfter reports whether the commit has arrived after another. Of two in the same second, the descendant is the later one.
func (e RecentEntry) isAfter(ctx context.Context, clone *gitlog.Repo, other valuehistory.RecentEntry) bool {
	if !e.Arrived.Equal(other.Arrived) {
		return e.Arrived.After(other.Arrived)
	}
	return e.ID != other.ID && clone.Contains(ctx, e.ID, other.ID)
}

// add adds what the same commit does to the add-ons.
func (e *RecentEntry) add(ofAddOns RecentEntry) {
	e.Apps = slices.Concat(e.Apps, ofAddOns.Apps)
	e.Effects = ofAddOns.Effects
	if e.Subject != ofAddOns.Subject { // One of the two has masked a secret.
		e.Subject, e.Body = urlmask.Mask, ""
	}
}
