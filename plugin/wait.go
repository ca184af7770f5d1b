package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/rootapp"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// waitTime allows for a whole round of apl-operator, which may have to create the root app first.
const waitTime = 10 * time.Minute

// addWait adds --wait, and --timeout unless the command has declared it before.
func (f flags) addWait() {
	f.Bool("wait", false, "after --push, wait until the apps read the commit and are Synced")
	if f.Lookup("timeout") == nil {
		f.Duration("timeout", waitTime, "with --wait, how long to wait for Argo CD")
		f.mark(rare, "timeout")
	}
}

// checkWait refuses --wait without --push, and a negative --timeout.
func (c *command) checkWait() error {
	var err error
	if c.waitTimeout() < 0 {
		err = errors.New("--timeout must not be negative")
	}
	return cmp.Or(err, c.onlyWith("push", "wait"))
}

// waitTimeout returns --timeout if it was given. Its default may be meant for another wait of the command.
func (c *command) waitTimeout() time.Duration {
	if timeout, err := c.cmd.Flags().GetDuration("timeout"); err == nil && c.cmd.Flags().Changed("timeout") {
		return timeout
	}
	return waitTime
}

// await does what --wait asks for after a push, and adds the result to the outcome. names are those of Applications.
// It does nothing without --wait, in a dry run, after an error, or without a commit or names.
func (c *command) await(ctx context.Context, did outcome, push rootapp.Push, names []string) outcome {
	if !c.has("wait") || c.dry() || did.err != nil || push.Commit == "" || len(names) == 0 {
		return did
	}
	push.Namespace = c.connection.namespace()
	if err := rootapp.AwaitApps(ctx, push, names, c.waitTimeout(), c.streams.Progress); err != nil {
		const format = "%w; commit %.10s is pushed, so run the same command again to keep waiting, or %s"
		did.err, did.partial = fmt.Errorf(format, err, push.Commit, c.statusCommand()), true
		return did
	}
	did.text += " Argo CD has synced " + finding.Count(len(names), "app") + "."
	return did
}
