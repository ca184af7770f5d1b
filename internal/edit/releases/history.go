// Package releases reads what an app rendered in earlier commits. It has the work of history for an app that App Platform does
// not compute, and the images of set image --from APP@REV.
package releases

import (
	"context"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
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

// History lists the commits that changed the objects of an app, newest first. Secrets are masked.
type History struct {
	APIVersion string  `json:"apiVersion"`
	Kind       string  `json:"kind"`
	App        string  `json:"app"`
	Entries    []Entry `json:"entries"`
	// More is true if the limit has kept older commits from being looked at.
	More bool `json:"more,omitempty"`
	// GoBack restores the newest images that differ from those of HEAD. It is empty if the entries do not reach that far, or if set
	// image would refuse those images.
	GoBack finding.Advice `json:"goBack,omitempty"`
}

// Request holds the options of Read.
type Request struct {
	// Limit is the largest number of entries.
	Limit int
	// Log is the history of the clone.
	Log      *filelog.Log
	Detector *secret.Detector
	// Found is called after each entry that is added to the history.
	Found func(*History) error
	Warn  func(format string, args ...any)
}

// Read goes back from HEAD along first parents, so a merged branch is one commit, as it is to Argo CD. It looks only at the commits
// that touch what the app reads, and renders only those that change its inputs.
func Read(ctx context.Context, app preview.NamedApp, request Request) (*History, error) {
	later, err := atHead(ctx, app, request)
	if err != nil {
		return nil, err
	}
	back := newWayBack(ctx, later)
	h := &History{APIVersion: finding.APIVersion, Kind: "ObjectHistory", App: app.Name(), Entries: []Entry{}}
	for lookedAt := 0; later != nil; lookedAt++ {
		commit, err := request.Log.LastChangeBelow(ctx, later.commit, later.paths()...)
		if err != nil {
			return nil, fmt.Errorf("read the commits of %s: %w", h.App, err)
		}
		if commit.ID == "" {
			break
		}
		if len(h.Entries) == request.Limit || lookedAt/lookedAtPerEntry >= request.Limit {
			h.More = true
			break
		}
		earlier, err := later.before(ctx, request.Log, commit)
		if err != nil {
			return nil, err
		}
		if entry, changesApp := describe(ctx, request.Detector, commit, earlier, later); changesApp && ctx.Err() == nil {
			h.Entries = append(h.Entries, entry)
			back.look(ctx, earlier, len(h.Entries))
			if err := request.Found(h); err != nil {
				return nil, err
			}
		}
		later = earlier
	}
	h.GoBack = back.command(h)
	return h, ctx.Err()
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
	head := newVersion(app, request.Log.Head)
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
			return nil, fmt.Errorf("no commit has %s yet; commit its files first", app.Name())
		}
		head = newVersion(committed, head.commit)
	}
	if _, err := head.objects(ctx); graph.IsSkipped(err) {
		return nil, fmt.Errorf("%s: %s", app.Name(), head.problem(ctx))
	}
	return head, nil
}
