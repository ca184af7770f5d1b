// Package git writes, commits and pushes the files of a plan. Every command that writes to a repository uses Apply.
package git

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Repo is the part of gitrepo.Repo that every plan needs. The released Repo interfaces cannot gain methods, so the
// fields of Plan that need one more say which.
type Repo interface {
	Check(ctx context.Context, changes []gitrepo.Change, keep bool) error
	Land(ctx context.Context, changes []gitrepo.Change, message string, keep bool) (hash string, err error)
}

type explainer interface {
	Delegates(ctx context.Context, changes []gitrepo.Change) ([]string, error)
}

type pusher interface {
	Push(ctx context.Context, commit string, inputs []string) (gitrepo.Pushed, error)
}

// Plan is what to write, and how far to take it.
type Plan struct {
	Changes []gitrepo.Change
	Message string
	Refusal error // the caller's verdict: if set, nothing is written or pushed

	DryRun   bool // only return why a run would be refused
	NoCommit bool // leave the files in the work tree
	// Edit says that the changes were made from the work tree's files, so that with NoCommit they lose no uncommitted
	// work. It needs a *gitrepo.Repo.
	Edit    bool
	Explain bool     // fill in Result.Git; needs an explainer
	Push    bool     // also without changes, which completes a run that could not push; needs a pusher
	Inputs  []string // see Result.Push
}

// Result is what was done, also when there is an error.
type Result struct {
	Commit string
	Git    []string        // why the git binary makes the commit
	Pushed *gitrepo.Pushed // also set if the commit was rebased before an error
}

// Apply writes all changes or none, commits exactly them, and pushes. If another run has just committed the same, it
// still pushes, and returns gitrepo.ErrNothingToCommit; see Failure.
func Apply(ctx context.Context, repo Repo, p Plan) (r Result, err error) {
	err = p.Refusal
	if p.Explain && !p.NoCommit && len(p.Changes) > 0 {
		if r.Git, err = repo.(explainer).Delegates(ctx, p.Changes); err != nil {
			err = fmt.Errorf("inspect the repo: %w", err)
		}
		err = errors.Join(p.Refusal, err)
	}
	switch inPlace := p.Edit && p.NoCommit; {
	case len(p.Changes) == 0:
	case p.DryRun && !inPlace:
		err = errors.Join(err, repo.Check(ctx, p.Changes, p.NoCommit))
	case p.DryRun, err != nil:
	case inPlace:
		err = repo.(*gitrepo.Repo).Write(ctx, p.Changes)
	default:
		r.Commit, err = repo.Land(ctx, p.Changes, p.Message, p.NoCommit)
	}
	if p.Push && !p.DryRun && Failure(err) == nil {
		err = cmp.Or(r.Push(ctx, repo.(pusher), p.Inputs...), err)
	}
	return r, err
}

// Failure returns an error of Apply, or nil if it only says that another run has committed the same changes.
func Failure(err error) error {
	if errors.Is(err, gitrepo.ErrNothingToCommit) {
		return nil
	}
	return err
}

// Push pushes the commit, or HEAD if there is none. If the remote has moved on, the commit is rebased, unless .apl.yaml
// or one of inputs has changed there: the plan could then be a different one.
func (r *Result) Push(ctx context.Context, repo pusher, inputs ...string) error {
	pushed, err := repo.Push(ctx, r.Commit, append([]string{layout.ConfigFile}, inputs...))
	if err == nil || pushed.Onto != "" {
		if r.Pushed = &pushed; r.Commit != "" {
			r.Commit = pushed.Commit
		}
	}
	if err != nil {
		return fmt.Errorf("push: %w", err)
	}
	return nil
}
