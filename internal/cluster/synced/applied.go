package synced

import (
	"context"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// AwaitApplied refreshes the root app, and waits until the named Application is as the head of the branch defines it.
// It needs no clone, so push.Repo and push.Commit are not used. Without a root app, it returns at once.
func AwaitApplied(ctx context.Context, push Push, name string, timeout time.Duration, progress Progress) error {
	r := &refresher{waiter: newWaiter(push, progress)}
	isTrusted := false
	return r.wait(ctx, timeout, func(ctx context.Context) (pending, error) {
		before, state, err := r.check(ctx)
		if err != nil || !state.isDone() || r.root == nil {
			return state, err
		}
		// The cache can hide a failed diff, and with it a changed file. It hides nothing in a commit that has been applied.
		showsRefresh := before != nil && ShowsRefresh(before, r.root)
		isTrusted = isTrusted || showsRefresh || r.hasSyncedHead()
		isTrusted = isTrusted && r.root.Compared()
		switch {
		case !isTrusted:
			return r.unread().because(finding.Prose(causeOf(r.root))), r.retry(ctx, r.root)
		case isOutOfSync(r.root, name):
			return syncState(r.root).after("the root app " + r.RootApp + " has not applied the file of " + name + ", and "), nil
		}
		return pending{}, nil
	})
}

// AwaitRefresh refreshes the root app, and waits until Argo CD has answered. Like AwaitApplied, it needs no clone.
func AwaitRefresh(ctx context.Context, push Push, timeout time.Duration, progress Progress) error {
	r := &refresher{waiter: newWaiter(push, progress)}
	return r.wait(ctx, timeout, func(ctx context.Context) (pending, error) {
		_, state, err := r.check(ctx)
		return state, err
	})
}

// refresher waits for the answer to a refresh of the root app that it has requested itself.
type refresher struct {
	*waiter
	// first is the root app before the first request, or nil until then.
	first *argocd.Application
}

func (r *refresher) unread() pending {
	return awaiting("the root app " + r.RootApp + " has not read git yet")
}

// check reads the root app. The state is zero if there is none, or if its refresh has ended. The first check after the end
// also returns the last version that was read before it.
func (r *refresher) check(ctx context.Context) (before *argocd.Application, state pending, err error) {
	r.root, err = liveapps.Get(ctx, r.Cluster, r.Namespace, r.RootApp)
	if err != nil || r.root == nil {
		return nil, pending{}, err
	}
	c := r.confirmation(r.root)
	switch {
	case r.root.Annotation(argocd.Refresh) != "":
		if c.before != nil { // Someone else's earlier request may be answered with an older commit.
			c.before = r.root
		}
		return nil, r.unread().because("its refresh is pending; " + checkController), nil
	case r.first == nil:
		err := r.requestRefresh(ctx, r.root)
		r.first = c.before
		return nil, r.unread(), err
	}
	before = c.before
	c.before = nil
	return before, pending{}, nil
}

// hasSyncedHead reports whether the root app's last full sync had the commit that it has now read. For a root app that has
// never had to sync, its comparison before the refresh stands in.
func (r *refresher) hasSyncedHead() bool {
	head := liveapps.Revision(r.root)
	history := kubefields.Nested[[]any](r.root.Object(), "status", "history")
	if len(history) == 0 {
		return r.first.Compared() && liveapps.Revision(r.first) == head
	}
	return liveapps.RevisionIn(history[len(history)-1]) == head
}

// isOutOfSync reports whether git has another version of an Application than the cluster, as the root app last saw it.
func isOutOfSync(root *argocd.Application, name string) bool {
	for _, resource := range kubefields.Nested[[]any](root.Object(), "status", "resources") {
		if kubefields.NestedString(resource, "kind") == argocd.Kind && kubefields.NestedString(resource, "name") == name {
			return kubefields.NestedString(resource, "status") == "OutOfSync" && !kubefields.Nested[bool](resource, "requiresPruning")
		}
	}
	return false
}
