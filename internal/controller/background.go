package controller

import (
	"context"
	"log/slog"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
)

// maxTick is the longest time between two looks at the pauses, and at Argo CD's progress.
const maxTick = time.Second

// start starts the background work of the leader. Each part has its own goroutine, so that a git server that stalls
// delays no release.
func (c *controller) start(ctx context.Context, q queue) error {
	go c.poll(ctx, q)
	tick := min(c.Poll, maxTick)
	go c.repeat(ctx, tick, "cannot report which apps are behind", c.followArrival)
	go c.repeat(ctx, c.Poll, "cannot report whether apl-operator fails", func(ctx context.Context) error {
		return c.followOperator(ctx, func() {
			if len(c.watch.unwrittenSince()) > 0 { // The round has changed no Application, but its end tells about these.
				q.Add(reconcile.Request{})
			}
		})
	})
	if c.DryRun {
		return nil
	}
	go c.repeat(ctx, tick, "cannot hand removed objects over to Argo CD", c.handOverAfterSync)
	go c.repeat(ctx, c.Poll, "cannot confirm that apps are synced", (&confirmer{controller: c}).confirm)
	suspended := false
	go c.repeat(ctx, tick, "cannot pause or release apps", func(ctx context.Context) error {
		now, err := controllerstatus.IsSuspended(ctx, c.cluster, c.Namespace)
		if err == nil && now != suspended { // The round reports an error.
			suspended = now
			c.setSuspended(ctx, suspended)
			c.watch.interrupt()
			q.Add(reconcile.Request{})
		}
		return c.tendPauses(ctx, !suspended)
	})
	return nil
}

func (c *controller) setSuspended(ctx context.Context, suspended bool) {
	if suspended {
		c.Log.InfoContext(ctx, "suspended")
		c.metrics.suspended.Set(1)
		return
	}
	c.Log.InfoContext(ctx, "resumed")
	c.metrics.suspended.Set(0)
}

// repeat calls step until ctx ends. It logs each error once, with its effect.
func (c *controller) repeat(ctx context.Context, interval time.Duration, effect string, step func(context.Context) error) {
	for cluster.Sleep(ctx, interval) == nil {
		if err := step(ctx); err != nil && ctx.Err() == nil {
			c.logOnce(slog.LevelWarn, effect, "error", err.Error())
		}
	}
}

// finish runs in the leader, and keeps its Lease until it has released the apps.
func (c *controller) finish(ctx context.Context) error {
	<-ctx.Done()
	if !c.DryRun {
		c.releaseAtExit(ctx)
	}
	return nil
}
