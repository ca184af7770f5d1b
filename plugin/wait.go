package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/rootapp"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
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

// checkWait refuses --wait without --push or a cluster, and a negative --timeout.
func (c *command) checkWait() error {
	var err error
	switch {
	case c.waitTimeout() < 0:
		err = errors.New("--timeout must not be negative")
	case !c.has("wait") || c.dry():
	case c.connection == nil:
		err = fmt.Errorf("--wait: %w", errNoCluster)
	default:
		if _, err = c.connection.client(); err != nil {
			err = fmt.Errorf("--wait: %w", err)
		}
	}
	return cmp.Or(c.onlyWith("push", "wait"), err)
}

// waitTimeout returns --timeout if it was given. Its default may be meant for another wait of the command.
func (c *command) waitTimeout() time.Duration {
	if timeout, err := c.cmd.Flags().GetDuration("timeout"); err == nil && c.cmd.Flags().Changed("timeout") {
		return timeout
	}
	return waitTime
}

// await does what --wait asks for after a push, and adds the result to the outcome. names are those of Applications.
// It does nothing without --wait, a push or names.
func (c *command) await(ctx context.Context, did outcome, repo *gitrepo.Repo, pushed *gitrepo.Pushed, root string, names []string) outcome {
	if !c.has("wait") || did.err != nil || pushed == nil || len(names) == 0 {
		return did
	}
	client, err := c.connection.client()
	push := rootapp.Push{Cluster: client, Repo: repo, Namespace: c.connection.namespace(), RootApp: root, Commit: pushed.Commit}
	if err == nil {
		err = rootapp.AwaitApps(ctx, push, names, c.waitTimeout(), c.streams.Progress)
	}
	if err != nil {
		const format = "%w; commit %.10s is pushed, so run the same command again to keep waiting, or %s"
		did.err, did.partial = fmt.Errorf(format, err, push.Commit, c.statusCommand()), true
		return did
	}
	did.text += " Argo CD has synced " + finding.Count(len(names), "app") + "."
	return did
}
