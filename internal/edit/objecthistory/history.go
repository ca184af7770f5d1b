// Package objecthistory reads what an app rendered in earlier commits. It has the history of an app that App Platform does not
// compute, the change that an undo takes back in such an app, and the images of set image --from APP@REV.
package objecthistory

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// lookedAtPerEntry limits the commits that are looked at for each one that may be listed. Many commits can touch a shared file
// without changing the app.
const lookedAtPerEntry = 50

// History lists the commits that changed the objects of an app.
//
// Secrets are masked. The caller sets Undo and UndoNote from Last.
type History struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `ObjectHistory`.
	Kind string `json:"kind"`
	// App is the name of the app.
	App string `json:"app"`
	// Path is the part of a field's path that you limited the history to.
	Path string `json:"path,omitempty"`
	// Entries has one entry for each commit, newest first.
	Entries []Entry `json:"entries"`
	// More is true if the command reached its limit before it had examined all older commits.
	More bool `json:"more,omitempty"`
	// Behind is present if the upstream branch has commits that your clone does not have.
	Behind *gitlog.Behind `json:"behind,omitempty"`
	// Preceding is the newest change before the period that you selected with `--since`.
	Preceding *gitlog.Preceding `json:"preceding,omitempty"`
	// Undo is the `kubectl apl undo` command that reverts the first entry.
	Undo finding.Advice `json:"undo,omitempty"`
	// UndoNote describes any side effect of the command in `undo`, or says why there is no command.
	UndoNote string `json:"undoNote,omitempty"`
	// GoBack is a `set image --from` command that reverts the first entry. It is present if that entry changes only images.
	GoBack finding.Advice `json:"goBack,omitempty"`
	// Last is the change of the first entry. It is nil if there is none to take back.
	Last *Undo `json:"-"`
}

// Request holds the options of a search in the history.
type Request struct {
	// Limit is the largest number of entries, and Since the earliest time of their arrival.
	Limit int
	Since time.Time
	// Path limits the entries to the fields that have it as a part of their paths, unless it is "".
	Path string
	// Apps holds the apps of the work tree.
	Apps     *preview.Apps
	Clone    *gitlog.Repo
	Detector *secret.Detector
	Warn     func(format string, args ...any)
}

// Read lists the commits that changed an app, and calls found after each entry that it adds.
func Read(ctx context.Context, app preview.NamedApp, request Request, found func(*History) error) (*History, error) {
	head, err := atHead(ctx, app, request)
	if err != nil {
		return nil, err
	}
	h := &History{APIVersion: finding.APIVersion, Kind: "ObjectHistory", App: app.Name(), Path: request.Path, Entries: []Entry{}}
	h.Behind = request.Clone.Behind(ctx)
	w := newWalker(request.Clone, head)
	defer w.close()
	var newest []transition
	for lookedAt := 0; ctx.Err() == nil; lookedAt++ {
		next, hasNext, err := w.peek(ctx)
		if err != nil {
			return nil, err
		}
		if !hasNext {
			break
		}
		if next.Arrived.Before(request.Since) {
			older, isFound, err := w.nextChange(ctx)
			if err != nil {
				return nil, err
			}
			if isFound {
				h.Preceding = older.step.Preceding()
				newest = append(newest, older)
			}
			break
		}
		if len(h.Entries) == request.Limit || lookedAt/lookedAtPerEntry >= request.Limit {
			h.More = true
			break
		}
		t, err := w.advance(ctx)
		if err != nil {
			return nil, err
		}
		if !t.changesApp(ctx) {
			continue
		}
		if len(newest) <= lookBack {
			newest = append(newest, t)
		}
		if err := h.add(ctx, t, request, found); err != nil {
			return nil, err
		}
	}
	if len(h.Entries) > 0 && request.Path == "" {
		err = h.findLast(ctx, request, head, w, newest)
	}
	return h, cmp.Or(err, ctx.Err())
}

// add adds the entry of a commit that changes the app, unless the request leaves it out.
func (h *History) add(ctx context.Context, t transition, request Request, found func(*History) error) error {
	entry := t.describe(ctx, request.Detector)
	if request.Path != "" {
		entry.Effect = entry.only(request.Path)
	}
	isLeftOut := request.Path != "" && entry.isEmpty()
	if isLeftOut || ctx.Err() != nil {
		return ctx.Err()
	}
	h.Entries = append(h.Entries, entry)
	return found(h)
}

// findLast sets Last and GoBack, or says in UndoNote why the first entry is not to be taken back. The walker has found the newest
// changes, and can go on.
func (h *History) findLast(ctx context.Context, request Request, head *version, w *walker, newest []transition) error {
	last := newest[0]
	if !last.earlier.exists() && w.later == nil { // The history starts there.
		return nil
	}
	why, err := last.whyNotLast(ctx, request, w, newest[1:])
	if err != nil || why != "" {
		h.UndoNote = "No undo is suggested for the last change, because " + why + "."
		return err
	}
	h.Last = newUndo(ctx, request, last.step, []transition{last})
	h.Last.IsOfNamedApps = true
	h.Last.today = []*version{head}
	h.GoBack = last.imagesBefore(ctx, h)
	return nil
}

// atHead returns the version of an app of the work tree that HEAD has. It returns an error if the commits of HEAD do not show
// what the app has deployed.
func atHead(ctx context.Context, app preview.NamedApp, request Request) (*version, error) {
	switch other := app.OtherBranch(ctx); {
	case other == nil:
	case other.IsForPullRequest:
		request.Warn("%s", other)
	default:
		return nil, finding.Errorf("%s; run %s first", other, finding.Command("git switch", other.Name))
	}
	commit, err := request.Clone.Head(ctx)
	if err != nil {
		return nil, err
	}
	head := newVersion(app, commit)
	read := changeset.Paths{}
	read.Add(head.paths()...)
	if files := group.Where(app.After.Side.Graph.Changes.Paths, read.Covers); len(files) > 0 {
		const few = 3
		request.Warn("the uncommitted changes in %s are not listed", phrase.List(files, few))
		committed, exists, err := app.At(ctx, head.commit)
		if err != nil {
			return nil, err
		}
		if !exists {
			return nil, fmt.Errorf("%s is not in any commit yet; commit its files first", app.Name())
		}
		head = newVersion(committed, head.commit)
	}
	if _, err := head.objects(ctx); graph.IsSkipped(err) {
		return nil, fmt.Errorf("%s: %s", app.Name(), head.problem(ctx))
	}
	return head, nil
}
