package valuehistory

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// RecentEntry is a commit with the apps whose files it changes.
type RecentEntry struct {
	Commit
	// Apps lists the apps that the commit changes.
	Apps []string `json:"apps"`
	// Values says how the commit changes the chart and the values of each platform app. It is omitted if the commit changes more
	// than three apps, as an upgrade does.
	Values []AppValues `json:"values,omitempty"`
	// Undo is the command that reverts the commit. It is present if the commit changes overrides.
	Undo finding.Advice `json:"undo,omitempty"`
}

// AppValues says how one commit changes the chart and the values of one app.
type AppValues struct {
	// App is the name of the app, as `namespace/releaseName`.
	App string `json:"app"`
	// Chart lists the changed fields of the Application's chart source, such as `targetRevision`.
	Chart []Change `json:"chart,omitempty"`
	// Changes lists the changed values.
	Changes []Change `json:"changes"`
}

// Recent returns at most maxCommits commits that change the files of an app, without merges, and none that has arrived before a
// time. The last to arrive comes first. It also returns the newest commit before that time, or nil.
func (r *Repo) Recent(ctx context.Context, workTree inventory.Repo, since time.Time, maxCommits int) (entries []RecentEntry, preceding *gitlog.Preceding, _ error) {
	dirs := []string{layout.ValuesDir, layout.ApplicationsDir}
	commits, err := r.log(ctx, dirs, "--no-merges", "--topo-order", "--max-count="+strconv.Itoa(maxCommits))
	if err != nil {
		return nil, nil, err
	}
	arrived, err := r.ReadArrivals(ctx)
	if err != nil {
		return nil, nil, err
	}
	noteArrivals(commits, arrived)
	slices.SortStableFunc(commits, func(a, b *commit) int { return b.Arrived.Compare(a.Arrived) })
	known := workTree.Apps()
	for _, c := range commits {
		owners := c.owners(known)
		commitByApp := map[app.ID]*commit{} // The changed apps, in the form that secretsAround takes.
		for _, id := range owners {
			commitByApp[id] = c
		}
		if len(commitByApp) == 0 {
			continue
		}
		if c.Arrived.Before(since) {
			preceding = &gitlog.Preceding{ID: c.ID, Arrived: c.Arrived}
			break
		}
		m := newMasker(nil)
		if c.cause() == Edit { // Only a person's message can repeat a secret.
			m.AddTexts(r.secretsAround(ctx, commitByApp, LastRequest{Owners: owners, WorkTree: workTree}, m.detector))
		}
		changedApps := slices.SortedFunc(maps.Keys(commitByApp), app.Compare)
		entry := RecentEntry{Commit: c.describe(app.ID{}, m.text), Apps: phrase.Strings(changedApps)}
		if apps := c.overridden(known); apps != nil {
			entry.Undo = UndoCommand(c.ID, phrase.Strings(apps))
		}
		entry.Values, err = r.valuesOf(ctx, c, changedApps, workTree.Helm)
		if err != nil {
			return nil, nil, err
		}
		entries = append(entries, entry)
	}
	return entries, preceding, ctx.Err()
}

// valuesOf returns RecentEntry.Values.
func (r *Repo) valuesOf(ctx context.Context, c *commit, apps []app.ID, major helmversion.Major) (all []AppValues, _ error) {
	if len(apps) > maxNamed || len(c.Parents) == 0 {
		return nil, nil
	}
	for _, id := range apps {
		h, err := r.readAround(ctx, c, Request{App: id, Helm: major})
		if err != nil {
			return nil, err
		}
		if i := slices.IndexFunc(h.nodes, func(n *node) bool { return n.ID == c.ID && n.event != Added }); i >= 0 {
			entry := h.entry(h.nodes[i], h.nodes[i].changes)
			all = append(all, AppValues{App: id.String(), Chart: entry.Chart, Changes: entry.Changes})
		}
	}
	return all, nil
}

// readAround is like Read for three versions of the app: before a commit, after it, and in HEAD. That tells what the commit has
// changed, and whether a later one has replaced that, at a cost that does not grow with the history.
func (r *Repo) readAround(ctx context.Context, c *commit, request Request) (*History, error) {
	var commits []*commit
	var parents []string
	blobs := map[string]string{}
	for _, id := range []string{c.Parents[0], c.ID, "HEAD"} {
		files, err := r.FilesAt(ctx, id, request.Files())
		if err != nil {
			return nil, err
		}
		version := &commit{gitlog.Commit{ID: id, Author: c.Author, Parents: parents, Files: changesTo(files, blobs)}}
		commits = slices.Insert(commits, 0, version)
		parents = []string{id}
	}
	player := newPlayer(r, request)
	defer player.blobs.Close()
	nodes, err := player.replay(ctx, commits)
	return &History{id: request.App, nodes: nodes, masker: newMasker(nodes), lastAt: map[string]*node{}}, err
}

// changesTo returns the changes from some blobs, which are keyed by their paths, to the files of a commit. It updates the blobs.
func changesTo(files []gitlog.ChangedFile, blobs map[string]string) (changes []gitlog.ChangedFile) {
	gone := maps.Clone(blobs)
	for _, file := range files {
		file.Before = blobs[file.Path]
		if file.After != file.Before {
			changes = append(changes, file)
		}
		blobs[file.Path] = file.After
		delete(gone, file.Path)
	}
	for path, blob := range gone {
		changes = append(changes, gitlog.ChangedFile{Path: path, Before: blob})
		delete(blobs, path)
	}
	return changes
}

// UndoCommand returns the command line that previews the undo of a commit. The command names the apps, unless there are more
// than maxNamed.
func UndoCommand(commit string, apps []string) finding.Advice {
	if len(apps) > maxNamed {
		apps = nil
	}
	return finding.Command("kubectl apl undo", apps...).With("--commit", fmt.Sprintf("%.10s", commit))
}

// owners returns the app that each changed file belongs to, by path. It covers all value files, and the Application files of
// the known apps.
func (c *commit) owners(known []app.ID) map[string]app.ID {
	owners := map[string]app.ID{}
	for _, file := range c.Files {
		// Apps derives the apps from the names of the value files, so this gives the file's app, if any.
		onlyThisFile := inventory.Repo{Files: []string{file.Path}}
		for _, id := range onlyThisFile.Apps() {
			owners[file.Path] = id
		}
		if i := slices.IndexFunc(known, func(id app.ID) bool { return layout.ApplicationFile(id) == file.Path }); i >= 0 {
			owners[file.Path] = known[i]
		}
	}
	return owners
}

// overridden returns the apps in known whose overrides a person has edited in the commit. It leaves out an app whose managed
// file the commit adds or deletes, because the commit then adds or removes the whole app.
func (c *commit) overridden(known []app.ID) (apps []app.ID) {
	if cause := c.cause(); cause != Edit && cause != Submission {
		return nil
	}
	for _, id := range known {
		isEdited := func(file gitlog.ChangedFile) bool {
			return file.Path == settings.OverridesFile(id) || file.Path == layout.CustomFile(id)
		}
		addsOrRemovesApp := func(file gitlog.ChangedFile) bool {
			return file.Path == layout.ManagedFile(id) && (file.Before == "" || file.After == "")
		}
		if slices.ContainsFunc(c.Files, isEdited) && !slices.ContainsFunc(c.Files, addsOrRemovesApp) {
			apps = append(apps, id)
		}
	}
	return apps
}
