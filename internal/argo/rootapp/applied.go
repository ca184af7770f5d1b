package rootapp

import (
	"context"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/arrival"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
)

// AwaitApplied refreshes the root app, and waits until the named Application is as the head of the branch defines it.
// It needs no clone, so push.Repo and push.Commit are not used. Without a root app, it returns at once.
func AwaitApplied(ctx context.Context, push Push, name string, timeout time.Duration, progress Progress) error {
	w := newWaiter(push, progress)
	hasReadHead := false
	return w.wait(ctx, timeout, func(ctx context.Context) (pending, error) {
		root, err := liveapps.Get(ctx, w.Cluster, w.Namespace, w.RootApp)
		if err != nil || root == nil {
			return pending{}, err
		}
		subject := "the root app " + w.RootApp
		unread := awaiting(subject + " has not read git yet")
		c := w.confirmation(root)
		before := c.before
		c.before = nil
		if root.Annotation(argo.Refresh) != "" {
			if before != nil { // An earlier request may have been answered with an older commit.
				c.before = root
			}
			return unread.because("its refresh is pending; " + checkController), nil
		}
		hasReadHead = root.Compared() && (hasReadHead || before != nil && arrival.ShowsRefresh(before, root))
		switch {
		case !hasReadHead && w.round == 1:
			return unread, w.requestRefresh(ctx, root)
		case !hasReadHead:
			return unread.because(causeOf(root)), w.retry(ctx, root)
		case isOutOfSync(root, name):
			return syncState(root).after(subject + " has not applied the file of " + name + ", and "), nil
		}
		return pending{}, nil
	})
}

// isOutOfSync reports whether git has another version of an Application than the cluster, as the root app last saw it.
func isOutOfSync(root *argocd.Application, name string) bool {
	for _, resource := range kube.Nested[[]any](root.Object(), "status", "resources") {
		if kube.NestedString(resource, "kind") == argocd.Kind && kube.NestedString(resource, "name") == name {
			return kube.NestedString(resource, "status") == "OutOfSync" && !kube.Nested[bool](resource, "requiresPruning")
		}
	}
	return false
}
