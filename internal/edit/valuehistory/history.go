// Package valuehistory finds out who changed the values and the chart of one of App Platform's own apps, when and why. It reads only
// the app's own files from git, and no chart. So the values are the custom ones merged over the managed ones,
// without the chart's defaults.
package valuehistory

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Report lists the commits that changed the values or the chart of a platform app.
//
// Secrets are masked.
type Report struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `AppHistory`.
	Kind string `json:"kind"`
	// App is the name of the app, as `namespace/releaseName`.
	App string `json:"app"`
	// Path is the key that you limited the history to.
	Path string `json:"path,omitempty"`
	// Entries has one entry for each commit, newest first.
	Entries []Entry `json:"entries"`
	// Behind is present if the upstream branch has commits that your clone does not have.
	Behind *gitlog.Behind `json:"behind,omitempty"`
	// Preceding is the newest change before the period that you selected with `--since`.
	Preceding *gitlog.Preceding `json:"preceding,omitempty"`
}

// KeepSince leaves out the entries that have arrived before a time, and notes the newest of them.
func (r *Report) KeepSince(since time.Time) {
	isOlder := func(e Entry) bool { return e.Arrived.Before(since) }
	if older := group.Where(r.Entries, isOlder); len(older) > 0 {
		newest := slices.MaxFunc(older, func(a, b Entry) int { return a.Arrived.Compare(b.Arrived) })
		r.Preceding = &gitlog.Preceding{ID: newest.ID, Arrived: newest.Arrived}
	}
	r.Entries = slices.DeleteFunc(r.Entries, isOlder)
}

// Commit says who made a commit, when and why. As with any author in git, anyone who can push can forge this information.
type Commit struct {
	// ID is the hash of the commit.
	ID string `json:"commit"`
	// Author is the author of the commit.
	Author string `json:"author,omitempty"`
	// Date is the author date of the commit.
	Date time.Time `json:"date"`
	// Arrived is the time at which the commit was added to the branch: its committer date, or the date of the merge. Not every
	// command reports this time.
	Arrived time.Time `json:"arrived,omitzero"`
	// Subject is the first line of the commit message.
	Subject string `json:"subject,omitempty"`
	// Body is the rest of the commit message, if a person wrote the message.
	Body string `json:"body,omitempty"`
	// Cause says why the commit was made. `edit` is a change by a person, and `platform` is an update by apl-controller or
	// `reconcile`. `submission`, `move` and `rollback` are the commits of `collect`, `migrate` and `rollback`. The oldest commit of
	// a shallow clone has the cause `unknown`.
	Cause Cause `json:"cause"`
	// Submitter is the user who sent the values with `kubectl apl submit`.
	Submitter string `json:"submitter,omitempty"`
}

// Entry describes what one commit changed in an app.
type Entry struct {
	Commit
	// Follows lists the earlier commits to the platform's settings that may have caused this update of the app, newest first. If a
	// commit caused an upgrade, it is the first entry.
	Follows []Setting `json:"follows,omitempty"`
	// Event says what the commit did to the app's files. `added` means that it added the values files for the first time, `removed`
	// that it deleted them, and `returned` that it added them again. `disabled` means that it deleted the Application file, and
	// `enabled` that it added the Application file again.
	Event Event `json:"event,omitempty"`
	// Chart lists the changed fields of the Application's chart source, such as `targetRevision`.
	Chart []Change `json:"chart,omitempty"`
	// Changes lists the changed values.
	Changes []Change `json:"changes"`
	// Unreadable has an error message for each file of the commit that could not be read. The changes in such a file are listed
	// under the commit that repairs the file.
	Unreadable []string `json:"unreadable,omitempty"`
	// Undo is a command that reverts the changes of this entry.
	Undo finding.Advice `json:"undo,omitempty"`
	// UndoNote describes any side effect of the command in `undo`, or says why there is no command.
	UndoNote string `json:"undoNote,omitempty"`
}

// Change is a value that a commit added, changed or removed.
type Change struct {
	// Path is the key of the value.
	Path string `json:"path"`
	// Before is the value before the commit. It is omitted if no values file set the key.
	Before *Value `json:"before,omitempty"`
	// After is the value after the commit. It is omitted if no values file sets the key.
	After *Value `json:"after,omitempty"`
	// Items lists the changes inside a list that exists both before and after the commit.
	Items []ItemChange `json:"items,omitempty"`
	// By is the user who made the change in the platform's web console, or who submitted it. If git does not record that user, it is
	// the commit's author.
	By string `json:"by,omitempty"`
	// Superseded is true if a later commit or a merge has replaced the value.
	Superseded bool `json:"superseded,omitempty"`
}

// Value is a Helm value, and says where the value was set.
type Value struct {
	// Value is the value itself.
	Value any `json:"value"`
	// Layer is the type of source that sets the value. `default` is the chart's defaults, `managed` is the platform's values, and
	// `custom` is your overrides. `helm` is an empty map that Helm creates for a subchart.
	Layer origin.Layer `json:"layer,omitempty"`
}

// Event marks that files of the app came or went.
type Event string

// The events.
const (
	Added    Event = "added"    // The app came to git for the first time.
	Disabled Event = "disabled" // Its Application file went, and its value files stayed.
	Enabled  Event = "enabled"  // Its Application file came back.
	Removed  Event = "removed"  // Its value files went, so git does not tell its values from then on.
	Returned Event = "returned" // Its value files came back. The changes were made while it was not in git.
)

// Request names the app whose history is read.
type Request struct {
	App app.ID
	// ApplicationFile is the app's present Application file. It is needed only if that was renamed.
	ApplicationFile string
	Helm            helmversion.Major
}

// RequestFor returns the request for an app. Its Application can be nil.
func RequestFor(id app.ID, application *argocd.Application, major helmversion.Major) Request {
	request := Request{App: id, Helm: major}
	if application != nil {
		request.ApplicationFile = application.File
	}
	return request
}

// History is the changes of one app up to HEAD. It is not safe for concurrent use.
type History struct {
	id       app.ID
	nodes    []*node // newest first
	unpushed func(commit string) bool
	masker   *masker
	lastAt   map[string]*node // the results of the last method, by path
}

// Read replays the commits of HEAD that change an app.
func (r *Repo) Read(ctx context.Context, request Request) (*History, error) {
	player := newPlayer(r, request)
	defer player.blobs.Close()
	// In a clone without a remote, this walks all commits too, so it runs beside the log.
	walked := concurrent.Start(func() (func(commit string) bool, error) { return r.Unpushed(ctx), nil })
	dated := concurrent.Start(func() (gitlog.Arrivals, error) { return r.ReadArrivals(ctx) })
	// Without --full-history, git leaves out the commits that a merge has discarded, and that merge too.
	commits, err := r.log(ctx, player.paths(), "--parents", "--date-order", "-m", "--full-history")
	if err != nil {
		return nil, err
	}
	nodes, err := player.replay(ctx, commits)
	if err != nil {
		return nil, err
	}
	dates := <-dated
	arrived, err := dates.Get()
	if err != nil {
		return nil, err
	}
	noteArrivals(commits, arrived)
	walk := <-walked
	unpushed, _ := walk.Get() // It never fails.
	return &History{id: request.App, nodes: nodes, unpushed: unpushed, masker: newMasker(nodes), lastAt: map[string]*node{}}, nil
}

// Report returns the history entries that can concern path, or all entries if path is empty. dir is the value of --repo to
// put in the undo commands, or "".
func (h *History) Report(path values.Path, dir string) *Report {
	report := &Report{APIVersion: finding.APIVersion, Kind: "AppHistory", App: h.id.String(), Path: h.masker.PathText(path), Entries: []Entry{}}
	for _, n := range h.nodes {
		changes := n.changesAt(path)
		hasEventOtherThanAdded := n.event != "" && n.event != Added // An event affects the app as a whole.
		concernsEveryKey := n.unreadable != nil || hasEventOtherThanAdded
		concernsApp := len(path) == 0 && (n.chart != nil || n.event != "")
		if len(changes) == 0 && !concernsEveryKey && !concernsApp {
			continue
		}
		entry := h.entry(n, changes)
		if len(path) > 0 {
			entry.Chart = nil
		}
		entry.Undo, entry.UndoNote = h.undo(n, &entry, changes, dir)
		report.Entries = append(report.Entries, entry)
	}
	return report
}

// entry returns the report's entry for the commit n and its changes, with secrets masked.
func (h *History) entry(n *node, changes []change) Entry {
	entry := Entry{Commit: n.describe(h.id, h.masker.text), Event: n.event, Chart: n.chart, Changes: []Change{}, Unreadable: n.unreadable}
	for _, s := range n.follows {
		s.User = h.masker.text(s.User)
		s.Subject = h.masker.text(s.Subject)
		entry.Follows = append(entry.Follows, s)
	}
	for _, c := range changes {
		shown := h.masker.path(c.path)
		before, after := h.masker.value(c.path, c.before), h.masker.value(c.path, c.after)
		entry.Changes = append(entry.Changes, Change{
			Path:       shown.String(),
			Before:     before,
			After:      after,
			Items:      itemChanges(shown, before, after),
			By:         cmp.Or(h.masker.text(c.consoleUser), entry.Submitter, entry.Author),
			Superseded: h.last(c.path) != n, // The value in HEAD does not come from this commit.
		})
	}
	return entry
}
