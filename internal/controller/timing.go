package controller

import (
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/pause"
)

// Timing holds the clock, and the periods that have no flag because they follow from how Argo CD and apl-operator work.
// Tests that stand in for those two choose shorter periods.
type Timing struct {
	Now func() time.Time
	// PauseSettle is how long a push waits after a pause, for the comparisons that Argo CD had queued.
	PauseSettle time.Duration
	// DeployingQuiet is how long writes must pause while apl-operator's status is "deploying". Waiting for that status to
	// end is not an option: the operator's post-upgrade hooks wait for the apps, and a crash leaves the status set.
	DeployingQuiet time.Duration
}

// DefaultTiming returns the timing for a real platform.
func DefaultTiming(now func() time.Time) Timing {
	return Timing{Now: now, PauseSettle: pause.Settle, DeployingQuiet: 15 * time.Second}
}
