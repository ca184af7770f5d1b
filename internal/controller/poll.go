package controller

import (
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubectl-apl/kubectl-apl/internal/git/clone"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/steps"
	"github.com/kubectl-apl/kubectl-apl/pkg/submission"
)

// access reads the git Secret. It is read before each use, because its password can change.
func (c *controller) access(ctx context.Context) (clone.Access, error) {
	var secret corev1.Secret
	if err := c.api.Get(ctx, c.GitSecret, &secret); err != nil {
		return clone.Access{}, fmt.Errorf("read the git credentials: %w; check --git-secret", err)
	}
	if c.GitURL != "" && secret.Data != nil {
		secret.Data["repoUrl"] = []byte(c.GitURL)
	}
	access, err := clone.FromSecret(secret.Data)
	if err != nil {
		return clone.Access{}, fmt.Errorf("read Secret %s: %w", c.GitSecret, err)
	}
	return access, nil
}

// poll starts a round when the branch has a new commit or a submission has changed. It also starts one when reading the
// branch begins or ceases to fail, and leaves it to the round to report errors.
func (c *controller) poll(ctx context.Context, q queue) {
	var lastTip, lastSubmissions string
	for {
		tip := c.remoteTip(ctx)
		recovered := lastTip == unreadable
		if tip != lastTip && (tip != c.head.Load() || recovered) {
			c.watch.interrupt()
			q.Add(reconcile.Request{})
		}
		lastTip = tip

		pending := c.pendingSubmissions(ctx)
		c.metrics.pending.Set(float64(len(pending)))
		submissions := strings.Join(pending, " ")
		if len(pending) > 0 && submissions != lastSubmissions {
			q.Add(reconcile.Request{})
		}
		lastSubmissions = submissions

		if err := steps.Sleep(ctx, c.Poll); err != nil {
			return
		}
	}
}

// unreadable stands for the head of a branch that cannot be read.
const unreadable = "unreadable"

// remoteTip returns the head of the remote's branch, or unreadable.
func (c *controller) remoteTip(ctx context.Context) string {
	access, err := c.access(ctx)
	if err != nil {
		return unreadable
	}
	commit, err := c.clone.Tip(ctx, access)
	if err != nil {
		return unreadable
	}
	return commit
}

// pendingSubmissions returns the resource version of each submission that is not collected.
func (c *controller) pendingSubmissions(ctx context.Context) (versions []string) {
	// Without the webhook, the controller may not list them.
	list, _ := c.cluster.ConfigMaps(ctx, submission.Namespace, submission.Label+"="+submission.LabelCustom)
	for i := range list {
		s, _ := submission.Read(&list[i]) // A malformed submission is pending too.
		if s.Collected == "" {
			versions = append(versions, list[i].ResourceVersion)
		}
	}
	return versions
}
