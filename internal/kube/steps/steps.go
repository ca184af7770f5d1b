// Package steps changes a cluster one step at a time: read, decide, do one step, verify. It stores no progress, so the
// next run completes one that was interrupted.
package steps

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
)

// Manager is the field manager of kubectl apl.
const Manager = "kubectl-apl"

const (
	// maxRounds allows for five steps and many conflicts: Argo CD writes the status every few seconds.
	maxRounds = 25
	// backoff lets another writer finish.
	backoff = 100 * time.Millisecond
)

// Write changes the cluster. It must fail with cluster.ErrChanged if what it was made from is out of date.
type Write func(ctx context.Context, options cluster.WriteOptions) error

// Step is one write. N is the type of a command's step names.
type Step[N ~string] struct {
	Name  N
	Text  string
	Write Write
}

// Do sends the write once. A dry run has the API server check it.
func (s Step[N]) Do(ctx context.Context, dryRun bool) error {
	if err := s.Write(ctx, cluster.WriteOptions{Manager: Manager, DryRun: dryRun}); err != nil {
		return fmt.Errorf("step %s: %w", s.Name, err)
	}
	return nil
}

// Runner does the steps for one object.
type Runner[N ~string] struct {
	// Next reads the cluster, verifies what was done so far, and returns the step that is due, or nil at the end.
	Next func(ctx context.Context) (*Step[N], error)
	// Done is told of each step that was written.
	Done   func(Step[N])
	DryRun bool
	// Object is what kubectl get takes to show the object, and Unfinished the error if it never runs out of steps.
	Object     string
	Unfinished error
}

// Run calls Next before every write, also after a conflict, so that it never overwrites another writer's change.
func (r Runner[N]) Run(ctx context.Context) error {
	var failed error
	for range maxRounds {
		step, err := r.Next(ctx)
		if step == nil || err != nil {
			return err
		}
		switch failed = step.Do(ctx, r.DryRun); {
		case failed == nil:
			r.Done(*step)
		case errors.Is(failed, cluster.ErrChanged), errors.Is(failed, cluster.ErrNotFound):
			if err := Sleep(ctx, backoff); err != nil {
				return err
			}
		default:
			return failed
		}
	}
	return fmt.Errorf("%w; check its field managers: kubectl get %s -o yaml --show-managed-fields",
		cmp.Or(failed, r.Unfinished, cluster.ErrChanged), r.Object)
}

// Sleep waits, unless ctx ends first.
func Sleep(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}

// Wait calls check at once and then every second, until it is done, fails, or the timeout is over. The timeout cancels
// no request, so the caller can report what the last one saw.
func Wait(ctx context.Context, timeout time.Duration, check func() (done bool, err error)) (done bool, err error) {
	deadline, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	for {
		if done, err := check(); done || err != nil {
			return done, err
		}
		if Sleep(deadline, time.Second) != nil {
			return false, ctx.Err()
		}
	}
}
