package history

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/platform"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Recent lists the latest commits that change any app, newest first. Secrets are masked.
type Recent struct {
	APIVersion string        `json:"apiVersion"`
	Kind       string        `json:"kind"`
	Entries    []RecentEntry `json:"entries"`
}

// RecentEntry is a commit with the apps whose files it changes.
type RecentEntry struct {
	Commit
	Apps []string `json:"apps"`
	// Undo is the command that takes back a change of overrides. It is empty for any other commit.
	Undo string `json:"undo,omitempty"`
}

// Recent returns up to a number of commits, without merges. The flags are added to each command.
func (r *Repo) Recent(ctx context.Context, workTree inventory.Repo, most int, flags string) (*Recent, error) {
	commits, err := r.log(ctx, []string{layout.ValuesDir, layout.ApplicationsDir}, "--no-merges", "--max-count="+strconv.Itoa(most))
	if err != nil {
		return nil, err
	}
	recent := &Recent{APIVersion: "kubectl-apl/v1", Kind: "RepoHistory", Entries: []RecentEntry{}}
	known := workTree.Apps()
	for _, c := range commits {
		owners := c.owners(known)
		last := map[app.ID]*commit{}
		for _, id := range owners {
			last[id] = c
		}
		if len(last) == 0 {
			continue
		}
		m := newMasker(nil)
		if c.cause() == Edit { // Only a person's message can repeat a secret.
			m.AddTexts(r.secretsAround(ctx, last, LastRequest{Owners: owners, WorkTree: workTree}, m.detector))
		}
		entry := RecentEntry{Commit: c.describe(app.ID{}, m.text), Apps: phrase.Strings(slices.SortedFunc(maps.Keys(last), app.Compare))}
		if apps := c.overridden(known); apps != nil {
			entry.Undo = UndoCommand(c.id, phrase.Strings(apps)) + flags
		}
		recent.Entries = append(recent.Entries, entry)
	}
	return recent, ctx.Err()
}

// UndoCommand returns the command that previews the undoing of a commit. It names the commit's apps if they are few.
func UndoCommand(commit string, apps []string) string {
	if len(apps) > maxNamed {
		apps = nil
	}
	return phrase.Join(" ", "kubectl apl undo", strings.Join(apps, " "), fmt.Sprintf("--commit %.10s", commit))
}

// owners returns the app of each value file and Application that a commit changes. The Application of an app that is not
// known has none.
func (c *commit) owners(known []app.ID) map[string]app.ID {
	owners := map[string]app.ID{}
	for _, file := range c.files {
		for _, id := range (inventory.Repo{Files: []string{file.path}}).Apps() {
			owners[file.path] = id
		}
		if i := slices.IndexFunc(known, func(id app.ID) bool { return layout.ApplicationFile(id) == file.path }); i >= 0 {
			owners[file.path] = known[i]
		}
	}
	return owners
}

// overridden returns those of some apps whose overrides a person has edited in the commit.
func (c *commit) overridden(known []app.ID) (apps []app.ID) {
	if cause := c.cause(); cause != Edit && cause != Submission {
		return nil
	}
	for _, id := range known {
		isEdited := func(file fileChange) bool {
			isRemoval := file.path == platform.OverridesFile(id) // The removal of a managed key leaves the custom file alone.
			return isRemoval || file.path == layout.CustomFile(id) && file.before != "" && file.after != ""
		}
		if slices.ContainsFunc(c.files, isEdited) {
			apps = append(apps, id)
		}
	}
	return apps
}

// UndoRequest selects the change to take back.
type UndoRequest struct {
	// Apps holds a request for each app of the work tree.
	Apps []Request
	// Of limits the search to the commits that change each of these apps.
	Of []app.ID
	// Commit is the start of a commit's ID, or "" for the newest.
	Commit string
}

// Undo holds the edits that take back the overrides of one commit, from today's files.
type Undo struct {
	Commit Commit
	Edits  []AppEdit
	// Overwritten holds the keys whose later changes are undone too.
	Overwritten []string
}

// AppEdit is the edit of one app.
type AppEdit struct {
	App     app.ID
	Request customedit.Request
}

// ErrNoChange means that no commit matches an UndoRequest.
var ErrNoChange = errors.New("no commit changes overrides")

// Undo finds the newest commit in which a person has changed the values of an app. It does not pass over one that it cannot
// take back.
func (r *Repo) Undo(ctx context.Context, request UndoRequest) (*Undo, error) {
	commits, err := r.log(ctx, []string{layout.ValuesDir}, "--no-merges", "--date-order")
	if err != nil {
		return nil, err
	}
	requests := map[app.ID]Request{}
	for _, one := range request.Apps {
		requests[one.App] = one
	}
	known := slices.SortedFunc(maps.Keys(requests), app.Compare)
	for _, c := range commits {
		apps := c.overridden(known)
		isLacking := func(id app.ID) bool { return !slices.Contains(apps, id) }
		if slices.ContainsFunc(request.Of, isLacking) || !strings.HasPrefix(c.id, request.Commit) {
			continue
		}
		undo := &Undo{}
		for _, id := range apps {
			h, err := r.Read(ctx, requests[id])
			if err != nil {
				return nil, err
			}
			if err := h.addInverse(undo, c.id); err != nil {
				return nil, err
			}
		}
		if undo.Edits != nil { // Otherwise it has changed only comments.
			return undo, nil
		}
	}
	return nil, ErrNoChange
}

// addInverse adds the edit that takes back what a commit did to the app.
func (h *History) addInverse(undo *Undo, commit string) error {
	i := slices.IndexFunc(h.nodes, func(n *node) bool { return n.id == commit })
	if i >= 0 && h.nodes[i].unreadable != nil {
		return fmt.Errorf("commit %.10s has left a value file of %s invalid; take it back with git revert %.10s", commit, h.id, commit)
	}
	if i < 0 || len(h.nodes[i].changes) == 0 {
		return nil
	}
	var request customedit.Request
	for _, edit := range inversesOn(h.nodes[0].state.snapshot, h.nodes[i].changes) {
		switch {
		case edit.repeats:
			continue
		case edit.unset:
			request.Unset = append(request.Unset, edit.path)
		case edit.removes:
			request.Remove = append(request.Remove, edit.path)
		default:
			request.Set = append(request.Set, values.Assignment{Name: edit.path.Name(), Value: phrase.JSON(edit.value), JSON: true})
		}
		if edit.overwrites {
			undo.Overwritten = append(undo.Overwritten, h.masker.PathText(edit.path)+" of "+h.id.String())
		}
	}
	undo.Commit = h.nodes[i].describe(h.id, h.masker.text)
	undo.Edits = append(undo.Edits, AppEdit{h.id, request})
	return nil
}
