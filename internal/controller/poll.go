package controller

import (
	"cmp"
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubectl-apl/kubectl-apl/internal/git/clone"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/steps"
	"github.com/kubectl-apl/kubectl-apl/pkg/submission"
)

// access reads the git Secret. It is read before each use, because its password can change.
func (c *controller) access(ctx context.Context) (access clone.Access, err error) {
	var secret corev1.Secret
	if err := c.api.Get(ctx, c.GitSecret, &secret); err != nil {
		return access, fmt.Errorf("read the git credentials: %w; check --git-secret", err)
	}
	if c.GitURL != "" && secret.Data != nil {
		secret.Data["repoUrl"] = []byte(c.GitURL)
	}
	if access, err = clone.FromSecret(secret.Data); err != nil {
		return access, fmt.Errorf("read Secret %s: %w", c.GitSecret, err)
	}
	return access, nil
}

// poll starts a round when the branch has a new commit or a submission has changed. It also starts one when reading the
// branch begins or ceases to fail, and leaves it to the round to report errors.
func (c *controller) poll(ctx context.Context, q queue) {
	var lastTip, lastSubmissions string
	for {
		tip := "unreadable"
		if access, err := c.access(ctx); err == nil {
			commit, _ := c.clone.Tip(ctx, access)
			tip = cmp.Or(commit, tip)
		}
		list, _ := c.cluster.ConfigMaps(ctx, submission.Namespace, submission.Label+"="+submission.LabelCustom)
		pending, versions := 0, ""
		for i := range list {
			if s, _ := submission.Read(&list[i]); s.Collected == "" {
				pending, versions = pending+1, versions+" "+list[i].ResourceVersion
			}
		}
		c.metrics.pending.Set(float64(pending))
		recovered := lastTip == "unreadable"
		if tip != lastTip && (tip != c.head.Load() || recovered) {
			c.watch.interrupt()
			q.Add(reconcile.Request{})
		}
		if pending > 0 && versions != lastSubmissions {
			q.Add(reconcile.Request{})
		}
		if lastTip, lastSubmissions = tip, versions; steps.Sleep(ctx, c.Poll) != nil {
			return
		}
	}
}
