package appedit

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// OverrideRequest is the input of Override.
type OverrideRequest struct {
	move.Write
	Message string
	RootApp string
	// Command is EditRequest.Command.
	Command string

	// edits holds the checked edit of each app. If none changes a file, an earlier commit is still pushed.
	edits []*EditResult
	// removals holds what the edited objects lose, by the names of Applications. See Edits.FindRemovals.
	removals map[string]livefields.Removals
	// shown is nil unless the edit is to be pushed, and has been previewed.
	shown *shownEffect
	// repeatsPush is true if an earlier run of the command has committed the edit, and has failed to push it.
	repeatsPush bool
	// whyNotMeant is EditRequest.WhyNotMeant.
	whyNotMeant func(ctx context.Context, parent string) (string, error)
}

// Override writes the edited files, commits, pushes, and waits until the cluster has the changed fields.
//
// It fails if files have changed since the edit was checked. In the work tree, only the edited files count.
// On the remote, each commit counts that gives the edit another effect, or that changes one of its inputs.
func Override(ctx context.Context, deps move.Deps, request OverrideRequest) (move.Written, error) {
	changes := &arrival{apps: request.edits, namespace: deps.Namespace}
	awaited := move.Awaited{RootApp: request.RootApp, Look: changes.look, Removals: request.removals}
	for _, edited := range request.edits {
		awaited.Names = append(awaited.Names, edited.before.applicationName())
	}
	var clone *gitrepo.Repo
	written, err := deps.CommitAndWait(ctx, request.Write, awaited, func(repo *gitrepo.Repo) (commit.Plan, error) {
		clone = repo
		return request.begin(repo)
	})
	written, err = dropIfOtherEffect(ctx, clone, written, err)
	// begin has left a note that marks this command as failed. Keep it only if a later run has a commit to finish.
	lacksCommit := written.Files > 0 && written.Commit == ""
	leavesNothingToFinish := err == nil || lacksCommit
	if leavesNothingToFinish && HasFailed(clone, request.Command) {
		err = errors.Join(err, os.Remove(unfinishedFile(clone)))
	}
	return written, err
}

// Obstacle returns the error with which Override would stop before it writes, such as for a detached HEAD, or nil.
func (r OverrideRequest) Obstacle(ctx context.Context, deps move.Deps) error {
	write := r.Write
	write.DryRun = true
	planned, err := deps.CommitAndWait(ctx, write, move.Awaited{}, r.plan)
	if err != nil {
		return err
	}
	return planned.Obstacle
}

// begin returns the plan of the commit. If there is something to commit or to push, it also records in the git folder that
// the edit is unfinished.
func (r OverrideRequest) begin(repo *gitrepo.Repo) (commit.Plan, error) {
	plan, err := r.plan(repo)
	if err != nil || plan.Refusal != nil {
		return plan, err
	}
	commits := len(plan.Changes) > 0 && !r.NoCommit
	if commits || r.Push {
		_ = r.noteUnfinished(repo) // If the git folder is not writable, the commit fails too, and reports why.
	}
	return plan, nil
}

// checkEarlierCommits returns the error with which Override would refuse to push the earlier commits of the branch.
func (r OverrideRequest) checkEarlierCommits(ctx context.Context, deps move.Deps) error {
	if !r.Push {
		return nil
	}
	repo, err := deps.Repo()
	if err != nil {
		return err
	}
	plan, err := r.plan(repo)
	if err != nil {
		return err
	}
	return deps.CheckEarlierCommits(ctx, repo, plan.Changes)
}

// plan returns the git plan that writes the edited files of all apps.
func (r OverrideRequest) plan(repo *gitrepo.Repo) (commit.Plan, error) {
	plan := commit.Plan{Message: r.Message, Edit: true, NoCommit: r.NoCommit}
	for _, edited := range r.edits {
		plan.Inputs = append(plan.Inputs, r.inputsOf(edited)...)
		for _, f := range edited.files.written() {
			if slices.ContainsFunc(plan.Changes, func(c gitrepo.Change) bool { return c.Path == f.path }) {
				continue
			}
			if err := planEdit(repo, &plan, f); err != nil {
				return commit.Plan{}, err
			}
		}
	}
	if r.shown != nil {
		head, err := repo.Head()
		if err != nil {
			return commit.Plan{}, err
		}
		plan.PushWith = func(ctx context.Context, commit string, inputs []string) (gitrepo.Pushed, error) {
			madeFor := cmp.Or(commit, head.Commit) + "^" // Only a single commit is rebased.
			return repo.PushChecked(ctx, commit, inputs, func(parent, rebased string) error {
				if err := r.checkStillMeant(ctx, parent); err != nil {
					return err
				}
				if err := r.shown.check(ctx, parent, rebased); err != nil {
					return err
				}
				return r.shown.checkRequest(ctx, madeFor, parent)
			})
		}
	}
	return plan, nil
}

// inputsOf returns the files whose change on the remote stops the push of an app's edit. Outside a values repo, several apps
// often have their values in one chart's folder or in one file, so a complete preview decides alone.
func (r OverrideRequest) inputsOf(edited *EditResult) []string {
	changesStack := edited.files.inputs != nil && (edited.Changes || r.repeatsPush)
	if changesStack && r.shown != nil && r.shown.isComplete {
		return nil
	}
	return edited.files.judgedBy()
}

// planEdit adds the change of the edited file to plan. It sets plan.Refusal instead if the file has changed since the edit
// was checked, or if it has uncommitted changes that are in the way.
func planEdit(repo *gitrepo.Repo, plan *commit.Plan, edited file) error {
	now, exists, err := repo.ReadFile(edited.path) // From this read on, the repo detects changes to the file.
	if err != nil {
		return fmt.Errorf("read %s: %w", edited.path, err)
	}
	isUncommitted := func() bool { return move.WorkTree{Repo: repo}.Uncommitted(edited.path) }
	hasOtherText := exists && !edited.has(now)
	startsAtHead := !plan.NoCommit || edited.isReverted
	switch {
	case hasOtherText && startsAtHead && isUncommitted():
		plan.Refusal = finding.WithNext(fmt.Errorf("%s has uncommitted changes, and nothing was written", edited.path), "commit or stash them first")
	case hasOtherText:
		plan.Refusal = finding.WithNext(fmt.Errorf("%s has just changed, and nothing was written", edited.path), "try again")
	case edited.differs():
		plan.Changes = append(plan.Changes, gitrepo.Change{Path: edited.path, Data: edited.after, Delete: edited.after == nil})
	case isUncommitted():
		plan.Refusal = fmt.Errorf("%s has uncommitted changes, which a push would leave out; commit them first", edited.path)
	}
	return nil
}
