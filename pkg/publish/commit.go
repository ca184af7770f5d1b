package publish

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
)

// Repo is a writable values repo. gitrepo.Repo implements it.
type Repo interface {
	Files
	// Check returns an error if the Land method would refuse the changes.
	Check(ctx context.Context, changes []gitrepo.Change, keep bool) error
	// Land writes all changes or none, commits only those changes, and returns the commit hash. If the keep argument is
	// true, it leaves them uncommitted in the work tree.
	Land(ctx context.Context, changes []gitrepo.Change, message string, keep bool) (hash string, err error)
	// Delegates returns the reasons why Land would commit with the git binary, if there are any.
	Delegates(ctx context.Context, changes []gitrepo.Change) ([]string, error)
}

// ErrRefused is returned for a plan with errors. No part of such a plan is written.
var ErrRefused = errors.New("the plan has errors")

// Check returns a gitrepo.RefusedError if Carry would refuse to write. It writes nothing.
//
// Deprecated: Pass Changes to gitrepo.Repo.Check.
func (p *Plan) Check(ctx context.Context, repo Repo, keep bool) error {
	r, err := commit.Apply(ctx, repo, commit.Plan{Changes: p.Changes(), DryRun: true, NoCommit: keep, Explain: true})
	p.Git = r.Git
	return err
}

// Carry writes the plan's files, commits them unless keep is true, and stores the hash in p.Commit. It does nothing if
// there are no changes. If the plan has errors, it writes nothing and returns ErrRefused. Any other error is the
// Repo's.
//
// Deprecated: Pass Changes and Message to gitrepo.Repo.Land, unless the plan is Refused.
func (p *Plan) Carry(ctx context.Context, repo Repo, keep bool) error {
	if p.Refused() {
		return ErrRefused
	}
	r, err := commit.Apply(ctx, repo, commit.Plan{Changes: p.Changes(), Message: p.Message(), NoCommit: keep, Explain: true})
	p.Commit, p.Git = r.Commit, r.Git
	return err
}

// Message returns the commit message: a subject that counts the files, an explanation, and the result of p.Body.
func (p *Plan) Message() string {
	s := p.Summary
	var b strings.Builder
	switch {
	case s.Add+s.Change == 0:
		fmt.Fprintf(&b, "Remove %s that no release renders any more\n\n", finding.Count(s.Remove, "artifact"))
	case s.Add == 0:
		fmt.Fprintf(&b, "Update %s\n\n", finding.Count(s.Change+s.Remove, "artifact"))
	default:
		fmt.Fprintf(&b, "Write %s, one object a file\n\n", finding.Count(s.Add+s.Change, "artifact"))
	}
	b.WriteString("Written by kubectl apl artifacts from what the releases render.\n\n" + p.Body())
	return b.String()
}

// Body returns the lines of the commit message that count each release's changes and list the objects left out of git.
func (p *Plan) Body() string {
	var b strings.Builder
	for _, r := range p.Releases {
		var counts []string
		for _, action := range []Action{Add, Change, Remove} {
			if n := r.count(action); n > 0 {
				counts = append(counts, fmt.Sprintf("%s %d", action, n))
			}
		}
		if len(counts) > 0 {
			fmt.Fprintf(&b, "* %s: %s\n", r.App, strings.Join(counts, ", "))
		}
		for _, o := range r.Objects {
			if o.Action == Left {
				fmt.Fprintf(&b, "* %s: left out: %q\n", r.App, o.Object)
			}
		}
	}
	return b.String()
}

func (r *Release) count(action Action) (n int) {
	for _, o := range r.Objects {
		if o.Action == action {
			n++
		}
	}
	return n
}
