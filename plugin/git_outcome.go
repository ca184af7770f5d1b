package plugin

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

// commit writes and commits a plan's files, honoring --dry-run and --no-commit.
func (c *command) commit(ctx context.Context, repo *gitrepo.Repo, plan commit.Plan) (commit.Result, outcome) {
	written, err := c.deps().Commit(ctx, repo, plan, c.write())
	return written.Result, c.gitOutcome(written, err)
}

// filesOutcome is like gitOutcome, for a command that writes its files without a workflow. In a dry run, err is the
// reason why a real run would be refused.
func (c *command) filesOutcome(files int, id string, err error) outcome {
	write := move.Write{DryRun: c.dry(), NoCommit: c.repo.noCommit}
	return c.gitOutcome(write.Classify(files, commit.Result{Commit: id}, err))
}

// gitOutcome returns the outcome of a workflow that writes to git, given the workflow's result and error.
func (c *command) gitOutcome(w move.Written, err error) outcome {
	return c.withPushAndWait(c.commitOutcome(w), w, err)
}

// commitOutcome returns the outcome of a write, without the push.
func (c *command) commitOutcome(w move.Written) outcome {
	count := finding.Count(w.Files, "file")
	switch w.Status {
	case move.Refused:
		return refused()
	case move.Held:
		next := "fix what is blocked, exclude it in " + layout.ConfigFile + ", or add --keep-going"
		return outcome{text: "Nothing was written.", next: finding.Prose(next)}
	case move.Failed:
		return outcome{partial: w.Commit != ""}
	case move.Unchanged:
		return nothingToDo()
	case move.Planned:
		if w.Obstacle != nil {
			for obstacle := range strings.SplitSeq(w.Obstacle.Error(), "\n") { // Joined errors take a line each.
				c.warn("a run would be refused: %s", obstacle)
			}
		}
		return outcome{text: "Dry run: nothing was written. " + count + " would change.", next: runForReal}
	case move.InWorkTree:
		return outcome{text: "Wrote " + count + " to the work tree; nothing was committed.", next: c.repo.git("status")}
	case move.Overtaken:
		return outcome{text: "Nothing to do: another run has just committed the same changes."}
	}
	text := fmt.Sprintf("Committed %s as %.10s.", count, w.Commit)
	// Name the commit by ID and not as HEAD: the user may commit .apl.yaml on top of it.
	undo := "before the push, undo the commit: " + c.repo.git("revert", fmt.Sprintf("%.10s", w.Commit))
	out := outcome{text: text, undo: undo, partial: true}
	if !c.push { // The error of a failed push says how to go on.
		out.next = c.pushCommand()
	}
	return out
}

// withPushAndWait adds the results of --push and --wait to the outcome of a commit. It stores the given error in the
// outcome. After a failed push or wait, that error also tells the user how to continue.
func (c *command) withPushAndWait(out outcome, w move.Written, err error) outcome {
	isStopped := w.Status == move.Refused || w.Status == move.Held // by errors in the plan, or by blocked apps
	if !isStopped {
		out = c.withPush(out, w.Branch, w.Pushed)
	}
	if w.Synced > 0 {
		out.text += " Argo CD has synced " + finding.Count(w.Synced, "app") + "."
	}
	if w.Unconfirmed != "" {
		c.warn("the change is not confirmed for %s", w.Unconfirmed)
	}
	out.err = err
	if errors.As(err, &gitcmd.UnconfirmedPushError{}) {
		out.undo = "" // The advice to revert the commit holds only before the push.
	}
	if errors.Is(err, gitrepo.ErrNotPushed) && c.retry != "" {
		out.err = withRetry(err, c.retry)
	}
	if errors.As(err, &move.WaitError{}) {
		next := "run the same command again to keep waiting, or " + statusCommand()
		if c.retry != "" {
			next = "keep waiting with " + c.retry
		}
		if errors.Is(err, synced.ErrStuck) {
			next = "see what to do with " + statusCommand()
		}
		out.err = finding.Errorf("%w; commit %.10s is pushed, so %s", err, w.Pushed.Commit, next)
		if move.NamesKeptFields(err) { // It ends with its own step.
			out.err = fmt.Errorf("commit %.10s is pushed, but %w", w.Pushed.Commit, err)
		}
		out.partial = true // The commit exists, so scripts get the result despite the error.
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

// withPush adds a sentence about the push to the given outcome. The pushed argument is nil if nothing was pushed.
func (c *command) withPush(out outcome, branch move.Branch, pushed *gitrepo.Pushed) outcome {
	earlierCommits := branch.Ahead // commits from before this run, which the push also publishes
	isUnpushed := pushed == nil && !c.dry()
	switch {
	case !c.push || isUnpushed:
		return out
	case c.dry():
		out.text += fmt.Sprintf(" It would be pushed to %s", branch.Upstream)
	case pushed.Already: // The remote had the commit before this push.
		out.text = fmt.Sprintf("%s Nothing to push: %s has it", out.text, branch.Upstream)
		earlierCommits = 0
	case pushed.Onto != "":
		out.text += fmt.Sprintf(" Rebased onto %.10s and pushed %.10s to %s", pushed.Onto, pushed.Commit, branch.Upstream)
	case pushed.Commit == branch.Head: // This run made no commit, and pushed the existing HEAD.
		out.text = fmt.Sprintf("Nothing to write. Pushed %.10s to %s", branch.Head, branch.Upstream)
		earlierCommits-- // The text already names HEAD.
	default:
		out.text += fmt.Sprintf(" Pushed %.10s to %s", pushed.Commit, branch.Upstream)
	}
	if !c.dry() {
		out.next = c.stepAfterPush()
		out.undo = "" // The advice to revert the commit holds only before the push.
	}
	if earlierCommits > 0 {
		out.text += ", with " + finding.Count(earlierCommits, "earlier commit") + " of this branch"
	}
	out.text += "."
	out.idle = false // A push counts as work, even without a new commit.
	return out
}

// stepAfterPush returns the command that follows a push into the cluster, or "" outside App Platform.
func (c *command) stepAfterPush() finding.Advice {
	if c.argoRoot != "" {
		return ""
	}
	return statusCommand()
}
