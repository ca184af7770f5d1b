package controller

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/controllerstatus"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

const (
	// publishTime limits one attempt to fetch the charts and publish them.
	publishTime = 2 * time.Minute
	// firstRetry is the time until a chart that could not be fetched is tried again. It doubles, up to resync.
	firstRetry = 5 * time.Second
)

// publication records the inputs from which the schemas were last published, and when they are next due anyway.
type publication struct {
	commit  string
	changes int
	again   time.Time
	retry   time.Duration // the last time between two attempts to fetch a chart; 0 if all charts were fetched
}

// publish updates the published schemas if charts, values or .apl.yaml may have changed. Fetching charts can be slow,
// so a newer change interrupts the call. The next round then publishes again.
func (r *round) publish(ctx context.Context) error {
	last, err := r.clone.LastChange(ctx, layout.ValuesDir, layout.ConfigFile)
	if err != nil {
		return err
	}
	published := &r.published
	changes := r.watch.changeCount()
	if published.commit == last.ID && published.changes == changes && r.Now().Before(published.again) {
		return nil
	}
	const effect = "schemas are not published"
	// This read fails without the webhook, before any chart is fetched.
	_, err = r.cluster.ConfigMap(ctx, r.WebhookNamespace, controllerstatus.Name)
	if err != nil && !errors.Is(err, cluster.ErrNotFound) {
		return r.unlessNoWebhook(effect, err)
	}
	request := move.SchemasRequest{
		Namespace: r.WebhookNamespace, Helm: r.helm, Prune: true,
		Tree: func() (*repotree.Tree, error) { return repotree.Open(r.cloneDir()) },
	}
	if r.DryRun {
		request.DryRun = cluster.DryRunClient
	}
	limited, cancel := context.WithTimeout(r.interruptible, publishTime)
	defer cancel()
	result, err := move.PublishSchemas(limited, r.deps(), request)
	switch {
	case err != nil && r.interruptible.Err() != nil:
		return nil
	case err != nil && limited.Err() != nil:
		r.logOnce(slog.LevelWarn, effect+": fetching the charts takes more than "+publishTime.String())
	case err != nil:
		if err := r.unlessNoWebhook(effect, err); err != nil {
			return fmt.Errorf("publish the schemas: %w", err)
		}
	default:
		for _, f := range result.Findings {
			r.logOnce(slog.LevelWarn, "not published: "+describe(withChartAdvice(f)))
		}
		if c := result.Changes; c != nil && len(c.Apply)+len(c.Delete) > 0 {
			r.Log.InfoContext(ctx, "published schemas", "applied", len(c.Apply), "deleted", len(c.Delete), "dryRun", r.DryRun)
		}
	}
	published.commit = last.ID
	published.changes = changes
	published.schedule(r.Now(), result != nil && has(result.Findings, check.RuleChart))
	return nil
}

// schedule sets the time at which the schemas are published again, even if nothing changes.
func (p *publication) schedule(now time.Time, chartMissing bool) {
	if !chartMissing {
		p.retry = 0
		p.again = now.Add(resync)
		return
	}
	p.retry = longerRetry(p.retry)
	p.again = now.Add(p.retry)
}

// longerRetry returns the time until the next attempt, given that before the last one, which is 0 at first.
func longerRetry(last time.Duration) time.Duration { return min(max(2*last, firstRetry), resync) }

// nextRound returns the time until the next round, if nothing changes before.
func (p *publication) nextRound(now time.Time) time.Duration {
	if p.retry == 0 {
		return resync
	}
	return max(p.again.Sub(now), p.retry/2) // A round that skips publishing must not be followed by another at once.
}
