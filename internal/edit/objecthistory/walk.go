package objecthistory

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
)

// maxBatch limits the commits that one run of git log lists, and so those that one render of an owner stands for.
const maxBatch = 1024

// walker goes back from a version of an app along first parents, so a merged branch is one commit, as it is to Argo CD. It looks
// only at the commits that touch what the app reads.
type walker struct {
	clone *gitlog.Repo
	blobs *gitcmd.Blobs
	// later is the version that the walk has reached, or nil at the end.
	later *version
	// queue holds the next commits that touch paths. isComplete is true if there are no older ones.
	queue      []gitlog.Commit
	paths      []string
	isComplete bool
	// tried holds the versions that a search of the queue has loaded, by their commits.
	tried map[string]*version
	// isNextKnown is true if that search has found that the first commit of the queue changes the app's inputs.
	isNextKnown bool
}

// newWalker returns a walker that the caller must close.
func newWalker(clone *gitlog.Repo, head *version) *walker {
	return &walker{clone: clone, blobs: clone.Blobs(), later: head, tried: map[string]*version{}}
}

func (w *walker) close() { w.blobs.Close() }

// peek returns the next commit that can change the app, and reports whether there is one.
func (w *walker) peek(ctx context.Context) (gitlog.Commit, bool, error) {
	if w.later == nil {
		return gitlog.Commit{}, false, nil
	}
	if paths := w.later.paths(); !slices.Equal(paths, w.paths) {
		w.paths = paths
		w.queue = nil
		w.isComplete = false
		w.isNextKnown = false
	}
	hasNext, err := w.has(ctx, 0)
	if !hasNext {
		return gitlog.Commit{}, false, err
	}
	return w.queue[0], true, nil
}

// has reports whether the queue has a commit at an index. It asks git for twice as many commits each time, because git walks the
// whole history if there are fewer.
func (w *walker) has(ctx context.Context, index int) (bool, error) {
	if index < len(w.queue) || w.isComplete {
		return index < len(w.queue), nil
	}
	from := w.later.commit
	if len(w.queue) > 0 {
		from = w.queue[len(w.queue)-1].Parent()
	}
	count := max(len(w.queue), 1)
	steps, err := w.clone.Steps(ctx, from, w.paths, count)
	if err != nil {
		return false, fmt.Errorf("cannot read the commits of %s: %w", w.later.app.Name(), err)
	}
	w.queue = append(w.queue, steps...)
	w.isComplete = len(steps) < count || steps[count-1].Parent() == ""
	return index < len(w.queue), nil
}

// advance passes the commit of peek. If that and the following commits leave the app's inputs alone, it can pass them all at once.
func (w *walker) advance(ctx context.Context) (transition, error) {
	idle, err := w.countIdle(ctx)
	if err != nil {
		return transition{}, err
	}
	passed := max(idle, 1)
	t := transition{step: w.queue[passed-1], later: w.later}
	t.earlier = w.tried[t.step.Parent()]
	if t.earlier == nil {
		t.earlier, err = w.later.before(ctx, t.step)
	}
	if !w.isNextKnown {
		clear(w.tried)
	}
	w.later = t.earlier
	w.queue = w.queue[passed:]
	return t, err
}

// nextChange returns the next commit that changes the app. It reports false if there is none among the next few that it can pass.
func (w *walker) nextChange(ctx context.Context) (transition, bool, error) {
	for range lookedAtPerEntry {
		_, hasNext, err := w.peek(ctx)
		if !hasNext {
			return transition{}, false, err
		}
		t, err := w.advance(ctx)
		if err != nil || t.changesApp(ctx) {
			return t, err == nil, err
		}
	}
	return transition{}, false, nil
}

// maxSearched limits the changes of an app that find looks at.
const maxSearched = 50

// find returns the next change of the app that a function accepts, and reports whether there is one. It stops at the ancestors of
// a commit, which can be "".
func (w *walker) find(ctx context.Context, end string, accepts func(transition) bool) (transition, bool, error) {
	for range maxSearched {
		t, isFound, err := w.nextChange(ctx)
		if !isFound || w.clone.Contains(ctx, end, t.step.ID) {
			return transition{}, false, err
		}
		if accepts(t) {
			return t, true, nil
		}
	}
	return transition{}, false, nil
}
