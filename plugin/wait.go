package plugin

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
)

// waitTime is long enough for one reconcile loop of apl-operator, which may have to create the root app first.
const waitTime = 10 * time.Minute

func (f flags) addPush() { f.BoolVar(&f.push, "push", false, "push the commit, fast-forward only") }

// addWait adds --wait, and --timeout unless the command has declared it before.
func (f flags) addWait() {
	f.Bool("wait", false, "after --push, wait until Argo CD has synced")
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
		err = fmt.Errorf("--wait: %w", move.ErrNoCluster)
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

// A log gets a line when the reason for a wait changes, but at most one in logPause. While the reason stays, it gets a
// short line after each logRepeat, so that a CI job does not look dead.
const (
	logPause  = 5 * time.Second
	logRepeat = time.Minute
)

// progress returns a function that shows a stage on the progress line. Where no such line can be drawn, it logs what a
// wait for Argo CD is waiting for, once the given delay has passed.
func (c *command) progress(delay time.Duration) func(stage string, done, total int) {
	if c.streams.drawsProgress() || c.env.Now == nil {
		return c.streams.Progress
	}
	var began, loggedAt time.Time
	var logged string
	return func(stage string, _, _ int) {
		if !strings.HasPrefix(stage, synced.Waiting) {
			return
		}
		now := c.env.Now()
		if began.IsZero() {
			began = now
		}
		pause := logPause
		if stage == logged {
			pause = logRepeat
		}
		if now.Sub(began) < delay || now.Sub(loggedAt) < pause {
			return
		}
		line := stage
		if stage == logged {
			awaited, _, _ := strings.Cut(stage, ";") // The advice has been logged.
			line = "still " + awaited
		}
		logged = stage
		loggedAt = now
		c.logStep(line)
	}
}
