package plugin

import (
	"cmp"
	"errors"
	"fmt"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
)

// waitTime is long enough for one reconcile loop of apl-operator, which may have to create the root app first.
const waitTime = 10 * time.Minute

func (f flags) addPush() { f.BoolVar(&f.push, "push", false, "push the commit, fast-forward only") }

// addWait adds --wait, and --timeout unless the command has declared it before.
func (f flags) addWait() {
	f.Bool("wait", false, "after --push, wait until the apps read the commit and are Synced")
	if f.Lookup("timeout") == nil {
		f.Duration("timeout", waitTime, "with --wait, how long to wait for Argo CD")
		f.mark(rare, "timeout")
	}
}

// checkWait refuses a negative --timeout. It also checks that --wait comes with --push and a configured cluster.
func (c *command) checkWait() error {
	var err error
	switch {
	case c.waitTimeout() < 0:
		err = errors.New("--timeout must not be negative")
	case !c.has("wait") || c.dry():
	case c.connection == nil:
		err = fmt.Errorf("--wait: %w", workflow.ErrNoCluster)
	default:
		if _, err = c.connection.client(); err != nil {
			err = fmt.Errorf("--wait: %w", err)
		}
	}
	return cmp.Or(c.onlyWith("push", "wait"), err)
}

// waitTimeout returns --timeout if it was given, or else waitTime. It ignores the flag's default, which in the migrate
// command is meant for --artifacts.
func (c *command) waitTimeout() time.Duration {
	if timeout, err := c.cmd.Flags().GetDuration("timeout"); err == nil && c.cmd.Flags().Changed("timeout") {
		return timeout
	}
	return waitTime
}
