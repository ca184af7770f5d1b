// Package commit writes, commits and pushes the files of a plan. Every command that writes to a repository uses Apply.
package commit

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Repo is the part of gitrepo.Repo that Apply needs.
type Repo interface {
	Check(ctx context.Context, changes []gitrepo.Change, keep bool) error
	Delegates(ctx context.Context, changes []gitrepo.Change) ([]string, error)
	Write(ctx context.Context, changes []gitrepo.Change) error
	Land(ctx context.Context, changes []gitrepo.Change, message string, keep bool) (hash string, err error)
	Push(ctx context.Context, commit string, inputs []string) (gitrepo.Pushed, error)
}

// PushFunc has the signature of gitrepo.Repo.Push.
type PushFunc func(ctx context.Context, commit string, inputs []string) (gitrepo.Pushed, error)

// SkipCI adds "[ci skip]" to a commit message, so that the commit does not make apl-operator reconcile.
func SkipCI(message string) string { return strings.Replace(message, "\n", " [ci skip]\n", 1) }

// Plan holds the changes to write, and selects whether to commit and push them.
type Plan struct {
	Changes []gitrepo.Change
	Message string
	Refusal error // if set, nothing is written or pushed

	DryRun   bool // only check whether a run would be refused
	NoCommit bool // leave the files in the work tree
	// Edit means that the changes were computed from the files in the work tree. With NoCommit, they may then overwrite
	// uncommitted modifications.
	Edit    bool
	Explain bool     // fill in Result.Git
	Push    bool     // push even without changes, to finish an earlier run
	Inputs  []string // files that the plan was computed from; a remote change to them fails the push
	// PushWith replaces the repo's Push. It can be nil.
	PushWith PushFunc
}

// Result describes the completed steps. It is valid even after an error.
type Result struct {
	Commit string
	Git    []string        // why the commit needs the git binary instead of go-git
	Pushed *gitrepo.Pushed // also set if the commit was rebased before an error
}

// Apply writes all changes or none, commits only those files, and pushes. If another run has just committed the same
// changes, Apply still pushes, and returns gitrepo.ErrNothingToCommit. Use the Failure function to ignore that error.
func Apply(ctx context.Context, repo Repo, p Plan) (r Result, err error) {
	err = p.Refusal
	if p.Explain && !p.NoCommit && len(p.Changes) > 0 {
		r.Git, err = repo.Delegates(ctx, p.Changes)
		if err != nil {
			err = fmt.Errorf("inspect the repo: %w", err)
		}
		err = errors.Join(p.Refusal, err)
	}
	inPlace := p.Edit && p.NoCommit
	switch {
	case len(p.Changes) == 0:
	case p.DryRun && !inPlace:
		err = errors.Join(err, repo.Check(ctx, p.Changes, p.NoCommit))
	case p.DryRun, err != nil:
	case inPlace:
		err = repo.Write(ctx, p.Changes)
	default:
		r.Commit, err = repo.Land(ctx, p.Changes, p.Message, p.NoCommit)
	}
	if p.Push && !p.DryRun && Failure(err) == nil {
		push := repo.Push
		if p.PushWith != nil {
			push = p.PushWith
		}
		if err := r.Push(ctx, push, p.Inputs...); err != nil {
			return r, err
		}
	}
	return r, err
}

// Failure returns an error of Apply unchanged, except that it returns nil for gitrepo.ErrNothingToCommit.
func Failure(err error) error {
	if errors.Is(err, gitrepo.ErrNothingToCommit) {
		return nil
	}
	return err
}

// Push pushes r.Commit, or HEAD if r.Commit is empty. If the remote has new commits, Push rebases. It fails if those
// commits change .apl.yaml or one of the input files, because the plan could be out of date.
func (r *Result) Push(ctx context.Context, push PushFunc, inputs ...string) error {
	pushed, err := push(ctx, r.Commit, append([]string{layout.ConfigFile}, inputs...))
	if err == nil || pushed.Onto != "" {
		r.Pushed = &pushed
		if r.Commit != "" {
			r.Commit = pushed.Commit
		}
	}
	if err != nil {
		return fmt.Errorf("push: %w", err)
	}
	return nil
}
