package cli

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/synced"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Commit writes and commits a plan's files, honoring --dry-run and --no-commit.
func (c *Command) Commit(ctx context.Context, repo *gitrepo.Repo, plan commit.Plan) (commit.Result, Outcome) {
	written, err := c.Deps().Commit(ctx, repo, plan, c.Write())
	return written.Result, c.GitOutcome(written, err)
}

// FilesOutcome is like gitOutcome, for a command that writes its files without a workflow. In a dry run, err is the
// reason why a real run would be refused.
func (c *Command) FilesOutcome(files int, id string, err error) Outcome {
	write := move.Write{DryRun: c.Dry(), NoCommit: c.Repo.NoCommit}
	return c.GitOutcome(write.Classify(files, commit.Result{Commit: id}, err))
}

// GitOutcome returns the outcome of a workflow that writes to git, given the workflow's result and error.
func (c *Command) GitOutcome(w move.Written, err error) Outcome {
	return c.WithPushAndWait(c.CommitOutcome(w), w, err)
}

// CommitOutcome returns the outcome of a write, without the push.
func (c *Command) CommitOutcome(w move.Written) Outcome {
	count := finding.Count(w.Files, "file")
	switch w.Status {
	case move.Refused:
		return Refused()
	case move.Held:
		next := "fix what is blocked, exclude it in " + layout.ConfigFile + ", or add --keep-going"
		return Outcome{Text: "Nothing was written.", Next: finding.Prose(next)}
	case move.Failed:
		return Outcome{Partial: w.Commit != ""}
	case move.Unchanged:
		return NothingToDo()
	case move.Planned:
		if w.Obstacle != nil {
			for obstacle := range strings.SplitSeq(w.Obstacle.Error(), "\n") { // Joined errors take a line each.
				c.Warn("a real run would be refused: %s", obstacle)
			}
		}
		return Outcome{Text: "Dry run: nothing was written. " + count + " would change.", Next: RunForReal}
	case move.InWorkTree:
		return Outcome{Text: "Wrote " + count + " to the work tree; nothing was committed.", Next: c.Repo.Git("status")}
	case move.Overtaken:
		return Outcome{Text: "Nothing to do: another run has just committed the same changes."}
	}
	text := fmt.Sprintf("Committed %s as %.10s.", count, w.Commit)
	// Name the commit by ID and not as HEAD: the user may commit .apl.yaml on top of it.
	undo := "if you have not pushed yet: " + c.Repo.Git("revert", fmt.Sprintf("%.10s", w.Commit))
	out := Outcome{Text: text, Undo: undo, Partial: true}
	if !c.Push { // The error of a failed push says how to go on.
		out.Next = c.PushCommand()
	}
	return out
}

// WithPushAndWait adds the results of --push and --wait to the outcome of a commit. It stores the given error in the
// outcome. After a failed push or wait, that error also tells the user how to continue.
func (c *Command) WithPushAndWait(out Outcome, w move.Written, err error) Outcome {
	isStopped := w.Status == move.Refused || w.Status == move.Held // by errors in the plan, or by blocked apps
	if !isStopped {
		out = c.WithPush(out, w.Branch, w.Pushed)
	}
	if w.Synced > 0 {
		out.Text += " Argo CD has synced " + finding.Count(w.Synced, "app") + "."
	}
	if w.Unconfirmed != "" {
		c.Warn("the change is not confirmed for %s", w.Unconfirmed)
	}
	out.Err = err
	if errors.As(err, &gitcmd.UnconfirmedPushError{}) {
		out.Undo = "" // The advice to revert the commit holds only before the push.
	}
	if errors.Is(err, gitrepo.ErrNotPushed) && c.Retry != "" {
		out.Err = withRetry(err, c.Retry)
	}
	if errors.As(err, &move.WaitError{}) {
		next := "run the same command again to keep waiting, or " + StatusCommand()
		if c.Retry != "" {
			next = "keep waiting with " + c.Retry
		}
		if errors.Is(err, synced.ErrStuck) {
			next = "see what to do with " + StatusCommand()
		}
		out.Err = finding.Errorf("%w; commit %.10s is pushed, so %s", err, w.Pushed.Commit, next)
		if move.NamesKeptFields(err) { // It ends with its own step.
			out.Err = fmt.Errorf("commit %.10s is pushed, but %w", w.Pushed.Commit, err)
		}
		out.Partial = true // The commit exists, so scripts get the result despite the error.
	}
	return out
}

// withRetry names the command that repeats a push, after the steps that the push's error asks for.
func withRetry(err error, command finding.Advice) error {
	if strings.HasSuffix(err.Error(), " and retry") {
		return finding.Errorf("%w with %s", err, command)
	}
	return finding.Errorf("%w; then retry with %s", err, command)
}

// WithPush adds a sentence about the push to the given outcome. The pushed argument is nil if nothing was pushed.
func (c *Command) WithPush(out Outcome, branch move.Branch, pushed *gitrepo.Pushed) Outcome {
	earlierCommits := branch.Ahead // commits from before this run, which the push also publishes
	isUnpushed := pushed == nil && !c.Dry()
	switch {
	case !c.Push || isUnpushed:
		return out
	case c.Dry():
		out.Text += fmt.Sprintf(" It would be pushed to %s", branch.Upstream)
	case pushed.Already: // The remote had the commit before this push.
		out.Text = fmt.Sprintf("%s Nothing to push: %s has it", out.Text, branch.Upstream)
		earlierCommits = 0
	case pushed.Onto != "":
		out.Text += fmt.Sprintf(" Rebased onto %.10s and pushed %.10s to %s", pushed.Onto, pushed.Commit, branch.Upstream)
	case pushed.Commit == branch.Head: // This run made no commit, and pushed the existing HEAD.
		out.Text = fmt.Sprintf("Nothing to write. Pushed %.10s to %s", branch.Head, branch.Upstream)
		earlierCommits-- // The text already names HEAD.
	default:
		out.Text += fmt.Sprintf(" Pushed %.10s to %s", pushed.Commit, branch.Upstream)
	}
	if !c.Dry() {
		out.Next = c.stepAfterPush()
		out.Undo = "" // The advice to revert the commit holds only before the push.
	}
	if earlierCommits > 0 {
		out.Text += ", with " + finding.Count(earlierCommits, "earlier commit") + " of this branch"
	}
	out.Text += "."
	out.Idle = false // A push counts as work, even without a new commit.
	return out
}

// stepAfterPush returns the command that follows a push into the cluster, or "" outside App Platform.
func (c *Command) stepAfterPush() finding.Advice {
	if c.ArgoRoot != "" {
		return ""
	}
	return StatusCommand()
}
