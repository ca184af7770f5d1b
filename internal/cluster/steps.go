package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// A StepRunner changes a cluster one step at a time: read, decide, do one step, verify. It stores no progress, so an
// interrupted run is completed by running it again.

// FieldManager is the field manager of kubectl apl.
const FieldManager = "kubectl-apl"

const (
	// maxRounds allows for five steps and many conflicts: Argo CD writes the status every few seconds.
	maxRounds = 25
	// backoff is the pause after a conflict, which lets the other writer finish.
	backoff = 100 * time.Millisecond
)

// Write changes the cluster. It must fail with cluster.ErrChanged if it is based on a stale read.
type Write func(ctx context.Context, options WriteOptions) error

// Step is one write. N is the type of a command's step names.
type Step[N ~string] struct {
	Name  N
	Text  string
	Write Write
}

// Do sends the write once, as a server dry run if dryRun is set.
func (s Step[N]) Do(ctx context.Context, dryRun bool) error {
	if err := s.Write(ctx, WriteOptions{Manager: FieldManager, DryRun: dryRun}); err != nil {
		return fmt.Errorf("step %s: %w", s.Name, err)
	}
	return nil
}

// StepRunner runs the steps for one object.
type StepRunner[N ~string] struct {
	// Next reads the cluster, verifies the earlier steps, and returns the next step, or nil at the end.
	Next func(ctx context.Context) (*Step[N], error)
	// Done is called after each successful write.
	Done   func(Step[N])
	DryRun bool
	// Object holds the arguments for the kubectl get command that errors suggest.
	Object     string
	Unfinished error
}

// Run runs the steps. It calls Next before every write, even after a conflict, so that it never overwrites another
// writer's change. If the steps never come to an end, the returned error wraps r.Unfinished.
func (r StepRunner[N]) Run(ctx context.Context) error {
	var failed error
	for range maxRounds {
		step, err := r.Next(ctx)
		if step == nil || err != nil {
			return err
		}
		switch failed = step.Do(ctx, r.DryRun); {
		case failed == nil:
			r.Done(*step)
		case errors.Is(failed, ErrChanged), errors.Is(failed, ErrNotFound):
			if err := Sleep(ctx, backoff); err != nil {
				return err
			}
		default:
			return failed
		}
	}
	return finding.Errorf("%w; check its field managers: %s",
		cmp.Or(failed, r.Unfinished, ErrChanged), finding.Command("kubectl get "+r.Object+" -o yaml --show-managed-fields"))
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

// Wait calls the check function immediately and then every second, until it returns true or an error, or the timeout
// expires. The timeout does not cancel a running check, so the caller can report the last state.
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
