package cli

import (
	"cmp"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
)

// WaitTime is long enough for one reconcile loop of apl-operator, which may have to create the root app first.
const WaitTime = 10 * time.Minute

// AddPush adds --push.
func (f Flags) AddPush() { f.BoolVar(&f.Push, "push", false, "push the commit, fast-forward only") }

// AddWait adds --wait, and --timeout unless the command has declared it before.
func (f Flags) AddWait() {
	f.Bool("wait", false, "after --push, wait until Argo CD has synced")
	if f.Lookup("timeout") == nil {
		f.Duration("timeout", WaitTime, "with --wait, how long to wait for Argo CD")
		f.Mark(Rare, "timeout")
	}
}

// CheckWait refuses a negative --timeout. It also checks that --wait comes with --push and a configured cluster.
func (c *Command) CheckWait() error {
	var err error
	switch {
	case c.WaitTimeout() < 0:
		err = errors.New("--timeout must not be negative")
	case !c.Has("wait") || c.Dry():
	case c.Connection == nil:
		err = fmt.Errorf("--wait: %w", move.ErrNoCluster)
	default:
		if _, err = c.Connection.Client(); err != nil {
			err = fmt.Errorf("--wait: %w", err)
		}
	}
	return cmp.Or(c.OnlyWith("push", "wait"), err)
}

// WaitTimeout returns --timeout if it was given, or else waitTime. It ignores the flag's default, which in the migrate
// command is meant for --artifacts.
func (c *Command) WaitTimeout() time.Duration {
	if timeout, err := c.Cmd.Flags().GetDuration("timeout"); err == nil && c.Cmd.Flags().Changed("timeout") {
		return timeout
	}
	return WaitTime
}

// A log gets a line when the reason for a wait changes, but at most one in LogPause. While the reason stays, it gets a
// short line after each logRepeat, so that a CI job does not look dead.
const (
	LogPause  = 5 * time.Second
	logRepeat = time.Minute
)

// Progress returns a function that shows a stage on the progress line. Where no such line can be drawn, it logs what a
// wait for Argo CD is waiting for, once the given delay has passed.
func (c *Command) Progress(delay time.Duration) func(stage string, done, total int) {
	if c.Streams.drawsProgress() || c.Env.Now == nil {
		return c.Streams.Progress
	}
	var began, loggedAt time.Time
	var logged string
	return func(stage string, _, _ int) {
		if !strings.HasPrefix(stage, synced.Waiting) {
			return
		}
		now := c.Env.Now()
		if began.IsZero() {
			began = now
		}
		pause := LogPause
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
		c.LogStep(line)
	}
}
