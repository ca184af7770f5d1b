package synced

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// The waits refresh Applications after a push. Without a refresh, Argo CD keeps using the previous commit until its next
// poll. They never start a sync.

// ErrTimeout is wrapped when Argo CD does not catch up in time. The wrapping error lists the Applications' states.
var ErrTimeout = errors.New("timed out")

// ErrStuck is wrapped when more waiting would not help, as after the API server has refused an object.
var ErrStuck = errors.New("the change has not reached the cluster")

// Cluster reads Applications and annotates them.
type Cluster interface {
	liveapps.Getter
	Applications(ctx context.Context, options cluster.ListOptions) ([]*argocd.Application, error)
	Patch(ctx context.Context, namespace, name string, patch []cluster.Operation, options cluster.WriteOptions) (*argocd.Application, error)
}

// Repo is the clone that the commit was pushed from.
type Repo interface {
	Contains(ctx context.Context, tip, ancestor string) (bool, error)
	FileAt(ctx context.Context, commit, path string) (data []byte, found bool, err error)
}

// Push identifies a pushed commit and the Argo CD that should read it. A later commit on the same branch also counts,
// because the operator and the console push there too.
type Push struct {
	Cluster   Cluster
	Repo      Repo
	Namespace string // Argo CD's namespace
	RootApp   string
	Commit    string // the full hash
	// RootOptional makes AwaitRoot return if there is no root app, instead of waiting for apl-operator to create it.
	RootOptional bool
}

// Waiting begins every stage that is passed to a Progress function. The rest says what has yet to happen.
const Waiting = "waiting for Argo CD: "

// Progress is called after each check that finds something pending. The numbers are 0. It may be nil.
type Progress func(stage string, done, total int)

// AwaitRoot refreshes the root app, and waits until it has read the commit and is not syncing an older one. After that,
// the root app no longer applies old versions of the files that the commit changed or removed.
func AwaitRoot(ctx context.Context, push Push, timeout time.Duration, progress Progress) error {
	w := newWaiter(push, progress)
	return w.wait(ctx, timeout, w.checkRoot)
}

// AwaitApps is like AwaitRoot, but also waits until each named Application has the spec.sources of its file, has read
// the commit, and is Synced. An app is refreshed only once it has those sources, so that it does not sync new values
// with its old chart. Names without a file are skipped. The timeout covers the whole call. The wait does not succeed while
// the root app itself shows a failure (see synced.RootFailureOf).
//
// Every named app is refreshed at least once, because Synced can come from Argo CD's cache (see package synced). It can
// also be stale after a push during a render: Argo CD resolves the branch once for the chart's value files, and again
// for the commit that it reports. The result of the refresh is recorded on the Application, unless a sync makes it plain.
func AwaitApps(ctx context.Context, push Push, names []string, timeout time.Duration, progress Progress) error {
	w := newWaiter(push, progress)
	return w.wait(ctx, timeout, func(ctx context.Context) (pending, error) {
		if state, err := w.checkRoot(ctx); !state.isDone() || err != nil {
			return state, err
		}
		if state, err := w.checkApps(ctx, names); !state.isDone() || err != nil {
			return state, err
		}
		return w.checkRootSync(ctx) // It comes last, so that the apps are refreshed in any case.
	})
}

// Confirm is like AwaitApps, but does not look at the root app, so push.RootApp is not used. It is for apps that show Synced
// with the sources of their files.
func Confirm(ctx context.Context, push Push, names []string, timeout time.Duration) error {
	w := newWaiter(push, nil)
	return w.wait(ctx, timeout, func(ctx context.Context) (pending, error) { return w.checkAppsAt(ctx, w.Commit, names) })
}

const (
	// refreshRounds is the number of checks between refresh requests. One request is not always enough: a refresh that
	// began before the push also removes the annotation.
	refreshRounds = 10
	// patience is the number of checks without progress after which a wait gives causes and advice. They are a second apart.
	patience = 60
	// operatorPatience is a little more than apl-operator needs to create the root app.
	operatorPatience = 6 * patience
)

type waiter struct {
	Push
	progress Progress

	root          *argocd.Application // as last read
	round         int
	refreshAt     map[string]int  // for each Application that this waiter has refreshed, the round from which it may again
	contains      map[string]bool // caches whether a revision contains the commit
	judge         Judge
	confirmations map[string]*confirmation
}

func newWaiter(push Push, progress Progress) *waiter {
	if progress == nil {
		progress = func(string, int, int) {}
	}
	return &waiter{
		Push: push, progress: progress, judge: Judge{Repo: push.Repo},
		refreshAt: map[string]int{}, contains: map[string]bool{}, confirmations: map[string]*confirmation{},
	}
}

// wait calls the check function until nothing is pending. Only a state that it has not seen before counts as progress.
func (w *waiter) wait(ctx context.Context, timeout time.Duration, check func(context.Context) (pending, error)) error {
	var state pending
	var progressAt int
	seen := map[string]bool{}
	done, err := cluster.Wait(ctx, timeout, func() (_ bool, err error) {
		w.round++
		state, err = check(ctx)
		if state.isDone() || err != nil {
			return err == nil, err
		}
		state = w.orStall(ctx, state)
		if !seen[state.awaited] {
			seen[state.awaited] = true
			progressAt = w.round
		}
		shown := state.awaited
		if w.round-progressAt >= max(patience, state.usual) {
			shown = state.explained.String()
		}
		w.progress(Waiting+shown, 0, 0)
		return false, nil
	})
	switch {
	case errors.Is(err, ErrStuck):
		return err
	case err != nil:
		return fmt.Errorf("wait for Argo CD: %w", err)
	case !done:
		return finding.Errorf("%w after %s waiting for Argo CD: %s", ErrTimeout, timeout, state.explained)
	}
	return nil
}

func (w *waiter) checkRoot(ctx context.Context) (state pending, err error) {
	switch w.root, err = liveapps.Get(ctx, w.Cluster, w.Namespace, w.RootApp); {
	case err != nil, w.root == nil && w.RootOptional:
		return pending{}, err
	case w.root == nil:
		state = awaiting("does not exist; apl-operator creates it within about five minutes").because("if that does not run, run " +
			finding.Command("kubectl apl bootstrap"))
		state.usual = operatorPatience
	case w.root.Deleting():
		state = awaiting("is being deleted")
	default:
		state, err = w.follow(ctx, w.root)
	}
	return state.after("the root app " + w.RootApp + " "), err
}

// follow returns the state of an Application, and refreshes it if it has not read the commit. The state is zero once the
// Application has read the commit and is not syncing an older one.
func (w *waiter) follow(ctx context.Context, a *argocd.Application) (pending, error) {
	read := revisions(a.Object(), "status", "sync")
	switch tip, err := w.containing(ctx, read); {
	case err != nil: // keep waiting: the git server may be one of the restarting apps
		return awaiting("is at a commit that cannot be checked yet").because(finding.MessageOf(err)), ctx.Err()
	case tip == "":
		return w.unreadState(a), w.refresh(ctx, a)
	case !a.Syncing():
		return pending{}, nil
	}
	// Argo CD resolves a manual sync's branch name when the sync starts.
	syncing := revisions(a.Object(), "operation", "sync")
	if a.Reported().Phase == "Running" {
		syncing = slices.Concat(syncing, revisions(a.Object(), "status", "operationState", "syncResult"))
	}
	if tip, _ := w.containing(ctx, syncing); tip == "" { // a commit that cannot be checked counts as older
		return awaiting("is still syncing an older commit").because(finding.Prose(causeOf(a))), nil
	}
	return pending{}, nil
}

// containing returns the first of the revisions that has the pushed commit in its history, or "".
func (w *waiter) containing(ctx context.Context, revisions []string) (string, error) {
	if slices.Contains(revisions, w.Commit) { // checked first, to avoid fetching for a chart's revision
		return w.Commit, nil
	}
	for _, revision := range revisions {
		contains, known := w.contains[revision]
		if !known {
			var err error
			if contains, err = w.Repo.Contains(ctx, revision, w.Commit); err != nil {
				return "", err
			}
			w.contains[revision] = contains
		}
		if contains {
			return revision, nil
		}
	}
	return "", nil
}

// refresh makes Argo CD resolve an Application's branches again, unless that was asked for recently.
func (w *waiter) refresh(ctx context.Context, a *argocd.Application) error {
	if a.Annotation(argocd.Refresh) != "" || w.round < w.refreshAt[a.Name()] {
		return nil
	}
	return w.requestRefresh(ctx, a)
}

func (w *waiter) requestRefresh(ctx context.Context, a *argocd.Application) error {
	requested, err := w.annotate(ctx, a, argocd.Refresh, "normal")
	if requested {
		w.refreshAt[a.Name()] = w.round + refreshRounds
		w.confirmation(a).before = a
	}
	return err
}
