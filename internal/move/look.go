package move

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Look reads the objects that a push has changed. It gets the state of the branch before the run.
type Look func(ctx context.Context, client *cluster.Client, repo *gitrepo.Repo, before Branch) (Seen, error)

// Seen is the result of a Look. Its texts have no secrets, and are "" if there is nothing to name.
type Seen struct {
	// Missing names the changed fields that the cluster does not have, and what to do.
	Missing finding.Advice
	// Unconfirmed names the objects that were not read.
	Unconfirmed string
}

// lookTime is how long a changed field may be missing once Argo CD shows Synced. A self-heal takes some seconds.
const lookTime = 30 * time.Second

// confirm ends a wait, whose error so far is waited, with a look at the objects. It sets written.Unconfirmed.
func (r *run) confirm(ctx context.Context, client *cluster.Client, look Look, written *Written, waited error, timeLeft time.Duration) error {
	if waited != nil {
		if !hasEnded(waited) {
			return waited
		}
		if seen, _ := look(ctx, client, r.repo, r.branch); seen.Missing != "" { // The wait has failed anyway.
			return finding.Errorf("%w; %s", waited, seen.Missing)
		}
		return waited
	}
	var seen Seen
	hasArrived, err := cluster.Wait(ctx, min(timeLeft, lookTime), func() (_ bool, err error) {
		seen, err = look(ctx, client, r.repo, r.branch)
		if seen.Missing != "" {
			r.Progress(synced.Waiting+"the cluster does not have the changed fields yet", 0, 0)
		}
		return seen.Missing == "", err
	})
	switch {
	case errors.Is(err, cluster.ErrForbidden):
		written.Unconfirmed = "the changed objects (" + err.Error() + ")"
		return nil
	case err != nil:
		return fmt.Errorf("read the changed objects: %w", err)
	case !hasArrived:
		return finding.Errorf("the app shows Synced, but the cluster does not have the change: %s", seen.Missing)
	}
	written.Unconfirmed = seen.Unconfirmed
	return nil
}

// hasEnded reports whether a wait has failed because of Argo CD's state, and not because of a request.
func hasEnded(waited error) bool {
	return errors.Is(waited, synced.ErrTimeout) || errors.Is(waited, synced.ErrStuck)
}
