package valuehistory

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// UndoRequest selects the change to take back.
type UndoRequest struct {
	// Apps holds a request for each app of the work tree.
	Apps []Request
	// Of limits the search to the commits that change each of these apps.
	Of []app.ID
	// Commit is the start of a commit's ID, or "" for the newest.
	Commit string
	// Log reads the earlier versions of the clone's files.
	Log *filelog.Log
	// HasFailed reports whether the last edit in this clone was the undo that has a mark of gitlog.UndoMark, and has failed.
	HasFailed func(mark string) bool
}

// Undo holds the edits that take back the overrides of one commit, from today's files.
type Undo struct {
	// Commit has only the start of its ID if DoneBy is set.
	Commit Commit
	Edits  []AppEdit
	// Conflicts holds the keys that later commits have changed again. The edits would undo those changes too.
	Conflicts []Conflict
	// DoneBy is the commit that takes Commit back already, or "". If it is set, the edits change nothing.
	DoneBy string
	// BringsBack is the start of the ID of the commit that Commit has taken back, if Commit is an undo itself.
	BringsBack string
}

// Conflict is a key that a later commit has changed again. A secret in the key is masked.
type Conflict struct {
	App app.ID
	Key string
	// Commit is the later commit, or "" if that is not known. IsOfPlatform is true if it is no edit of overrides.
	Commit       string
	IsOfPlatform bool
}

// Apps returns the names of the apps that the undo edits.
func (u *Undo) Apps() (names []string) {
	for _, edit := range u.Edits {
		names = append(names, edit.App.String())
	}
	return names
}

// AppEdit is the edit of one app.
type AppEdit struct {
	App     app.ID
	Request valuesedit.Request
}

// ErrNoChange means that no commit matches an UndoRequest.
var ErrNoChange = errors.New("no commit changes overrides")

// Undo finds the newest commit in which a person has changed the overrides of an app. It never passes over one that it
// cannot take back, and takes back an unfinished undo only if the request names that.
func (r *Repo) Undo(ctx context.Context, request UndoRequest) (*Undo, error) {
	finder := r.newUndoFinder(request)
	edits, err := finder.edits(ctx, "HEAD", "--date-order")
	if err != nil {
		return nil, err
	}
	if request.Commit != "" {
		return finder.named(ctx, edits)
	}
	return finder.newest(ctx, edits)
}

// EditOf returns the ID of the commit with which Undo starts: the one that the request names, or else the newest change of
// overrides among some revisions of git log. It returns "" if there is none. If that commit is an undo,
// undone is the start of the ID that it names.
func (r *Repo) EditOf(ctx context.Context, request UndoRequest, revisions string) (id, undone string, _ error) {
	edits, err := r.newUndoFinder(request).edits(ctx, revisions, "--date-order")
	for _, c := range edits {
		if strings.HasPrefix(c.ID, request.Commit) {
			return c.ID, c.Undone(), nil
		}
	}
	return "", "", err
}

func (r *Repo) newUndoFinder(request UndoRequest) undoFinder {
	finder := undoFinder{repo: r, UndoRequest: request, requests: map[app.ID]Request{}}
	for _, one := range request.Apps {
		finder.requests[one.App] = one
	}
	finder.known = slices.SortedFunc(maps.Keys(finder.requests), app.Compare)
	return finder
}

type undoFinder struct {
	UndoRequest
	repo     *Repo
	requests map[app.ID]Request
	known    []app.ID
}

// edits returns the commits that change the overrides of all apps in Of, newest first by an order of git log.
func (f undoFinder) edits(ctx context.Context, revisions, order string) ([]*commit, error) {
	logged, err := f.repo.Log(ctx, revisions, []string{layout.ValuesDir}, "--no-merges", order)
	if err != nil {
		return nil, err
	}
	return slices.DeleteFunc(commitsOf(logged), func(c *commit) bool {
		apps := c.overridden(f.known)
		isLacking := func(id app.ID) bool { return !slices.Contains(apps, id) }
		return apps == nil || slices.ContainsFunc(f.Of, isLacking)
	}), nil
}

// named takes back the commit of the request, unless the last change of its apps has done that.
func (f undoFinder) named(ctx context.Context, edits []*commit) (*Undo, error) {
	i := slices.IndexFunc(edits, func(c *commit) bool { return strings.HasPrefix(c.ID, f.Commit) })
	if i < 0 {
		return nil, ErrNoChange
	}
	apps := edits[i].overridden(f.known)
	isOfApps := func(id app.ID) bool { return slices.Contains(apps, id) }
	last := edits[slices.IndexFunc(edits, func(c *commit) bool { return slices.ContainsFunc(c.overridden(f.known), isOfApps) })]
	if undone := last.Undone(); undone != "" && strings.HasPrefix(edits[i].ID, undone) {
		return f.doneBy(last), nil
	}
	return f.invert(ctx, edits[i])
}

// newest takes back the first of some commits, or finishes an undo.
func (f undoFinder) newest(ctx context.Context, edits []*commit) (*Undo, error) {
	if len(edits) == 0 {
		return nil, ErrNoChange
	}
	newest := edits[0]
	isUnpushed := f.repo.Unpushed(ctx)
	// A pull that merges can put the commits of others before the user's own.
	own := slices.IndexFunc(edits, func(c *commit) bool { return isUnpushed(c.ID) })
	switch {
	case own >= 0 && edits[own].Undone() != "":
		return f.doneBy(edits[own]), nil
	case newest.Undone() != "" && f.HasFailed(gitlog.UndoMark(newest.Undone())):
		return f.doneBy(newest), nil
	}
	byMerges, err := f.edits(ctx, "HEAD", "--topo-order")
	if err != nil {
		return nil, err
	}
	if merged := byMerges[0]; merged.ID != newest.ID {
		return nil, finding.Errorf("two commits could be the last change: %.10s was committed last, and %.10s was merged last; choose one with --commit (%s lists them)",
			newest.ID, merged.ID, finding.Command("kubectl apl history"))
	}
	return f.invert(ctx, newest)
}

// doneBy returns the undo that a commit has made.
func (f undoFinder) doneBy(c *commit) *Undo {
	undo := &Undo{Commit: Commit{ID: c.Undone()}, DoneBy: c.ID}
	for _, id := range c.overridden(f.known) {
		undo.Edits = append(undo.Edits, AppEdit{App: id})
	}
	return undo
}

// invert returns the undo of a commit.
func (f undoFinder) invert(ctx context.Context, c *commit) (*Undo, error) {
	undo := &Undo{BringsBack: c.Undone()}
	for _, id := range c.overridden(f.known) {
		if err := f.invertApp(ctx, undo, c, f.requests[id]); err != nil {
			return nil, err
		}
	}
	if undo.Edits == nil {
		const format = "commit %.10s changes no override, only comments or layout; undo it with git revert %.10[1]s, or choose an older one with --commit"
		return nil, fmt.Errorf(format, c.ID)
	}
	return undo, nil
}

// invertApp adds the edit that takes back what a commit did to one app.
func (f undoFinder) invertApp(ctx context.Context, undo *Undo, c *commit, of Request) error {
	h, err := f.repo.Read(ctx, of)
	if err != nil {
		return err
	}
	var changes []change
	i := slices.IndexFunc(h.nodes, func(n *node) bool { return n.ID == c.ID })
	if i >= 0 { // A commit that changes only overrides.yaml is no part of the history of values.
		changes = h.nodes[i].changes
	}
	if i >= 0 && h.nodes[i].unreadable != nil {
		return fmt.Errorf("commit %.10s made a values file of %s invalid; undo it with git revert %.10[1]s", c.ID, h.id)
	}
	var request valuesedit.Request
	request.Restore, err = f.restoreChoices(ctx, c, of, h)
	if err != nil {
		return err
	}
	if len(changes)+len(request.Restore) == 0 {
		return nil
	}
	var overwritten []values.Path
	for _, restored := range request.Restore {
		if restored.Overwrites {
			overwritten = append(overwritten, restored.Key)
		}
	}
	for _, edit := range inversesOn(h.nodes[0].state.snapshot, changes) {
		if slices.ContainsFunc(request.Restore, func(r overridestate.Restored) bool { return slices.Equal(r.Key, edit.path) }) {
			request.Unset = append(request.Unset, edit.removal()...)
			continue
		}
		edit.addTo(&request)
		if edit.overwrites {
			overwritten = append(overwritten, edit.path)
		}
	}
	for _, key := range overwritten {
		conflict := Conflict{App: h.id, Key: h.masker.PathText(key)}
		if later := h.last(key); later != nil && later.ID != c.ID && f.repo.Contains(ctx, later.ID, c.ID) {
			conflict.Commit = later.ID
			conflict.IsOfPlatform = later.overridden(f.known) == nil
		}
		undo.Conflicts = append(undo.Conflicts, conflict)
	}
	undo.Commit = c.describe(h.id, h.masker.text)
	undo.Edits = append(undo.Edits, AppEdit{h.id, request})
	return nil
}

// restoreChoices takes back what a commit did to the keys of an app that follow the platform, or are kept.
func (f undoFinder) restoreChoices(ctx context.Context, c *commit, of Request, h *History) (all []overridestate.Restored, err error) {
	if len(c.Parents) == 0 || f.Log == nil {
		return nil, nil
	}
	inversion, err := overridestate.InversionOf(f.Log, of.App, of.Helm, c.Parents[0], c.ID)
	if err != nil {
		return nil, fmt.Errorf("commit %.10s cannot be compared: %w; undo it with git revert %.10[1]s", c.ID, err)
	}
	for _, key := range inversion.Keys() {
		restored, err := inversion.Of(ctx, key)
		if err != nil {
			name := h.masker.PathText(key)
			return nil, finding.Errorf("cannot revert what commit %.10s did to %s: %w; change it with %s",
				c.ID, name, err, finding.Command("kubectl apl edit", of.App.String(), "--path", name))
		}
		all = append(all, restored)
	}
	return all, nil
}

// removal returns the key if the commit has removed it, since only --unset ends that for a list.
func (e inverse) removal() []values.Path {
	if e.after.isCustom() && e.after.Value == nil {
		return []values.Path{e.path}
	}
	return nil
}

func (e inverse) addTo(request *valuesedit.Request) {
	switch {
	case e.unset:
		request.Unset = append(request.Unset, e.path)
	case e.removes:
		request.Remove = append(request.Remove, e.path)
	case e.repeats: // --set writes no value that the app has already.
		request.Restore = append(request.Restore, overridestate.Restored{Key: e.path, Value: e.value})
	default:
		request.Set = append(request.Set, values.Assignment{Name: e.path.Name(), Value: phrase.JSON(e.value), JSON: true})
	}
}
