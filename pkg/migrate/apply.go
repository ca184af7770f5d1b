package migrate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repofiles"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
)

// Repo is the values repo to write to.
type Repo interface {
	Files
	// Check returns why Land would refuse to write; Land writes all changes, or none, and commits exactly them unless keep tells
	// to leave them in the work tree. It returns the commit's id.
	Check(ctx context.Context, changes []gitrepo.Change, keep bool) error
	Land(ctx context.Context, changes []gitrepo.Change, message string, keep bool) (hash string, err error)
	// Delegates returns why Land would have the git binary make the commit, none when it does not.
	Delegates(ctx context.Context, changes []gitrepo.Change) ([]string, error)
	// Push pushes a commit, "" for what HEAD names, fast-forward only. Commits of others on the inputs stand against it.
	Push(ctx context.Context, commit string, inputs []string) (gitrepo.Pushed, error)
}

// ErrHeld says that apps are blocked, and that the plan is all or nothing.
var ErrHeld = errors.New("apps are blocked")

// Check returns why Carry would refuse to write, as gitrepo.RefusedError, or nil. It writes nothing.
//
// Deprecated: Pass Changes to gitrepo.Repo.Check.
func (p *Plan) Check(ctx context.Context, repo Repo, keep bool) error {
	r, err := git.Apply(ctx, repo, git.Plan{Changes: p.Changes(), DryRun: true, NoCommit: keep, Explain: true})
	p.Git = r.Git
	return err
}

// Carry writes the plan's files, and commits them unless keep tells to leave them in the work tree. It does nothing
// when there is nothing to write. The commit's id becomes part of the plan. A plan that is held writes nothing and returns
// ErrHeld.
//
// It returns what the repo returns, gitrepo's errors, for a repo that must not be written: nothing is written then.
//
// Deprecated: Pass Changes and Message to gitrepo.Repo.Land, unless the plan is Held.
func (p *Plan) Carry(ctx context.Context, repo Repo, keep bool) error {
	if p.Held() {
		return ErrHeld
	}
	r, err := git.Apply(ctx, repo, git.Plan{Changes: p.Changes(), Message: p.Message(), NoCommit: keep, Explain: true})
	p.Commit, p.Git = r.Commit, r.Git
	return err
}

// subject is the first line of the commit's message.
func (p *Plan) subject() string {
	applications := func(change FileChange) bool {
		return slices.ContainsFunc(p.Apps, func(a App) bool {
			return slices.ContainsFunc(a.Files, func(f File) bool { return f.Change == change && repofiles.IsApplication(f.Path) })
		})
	}
	if others := p.Parts.subject(); len(others) > 0 {
		if p.Summary.Migrate > 0 {
			others = append([]string{finding.Count(p.Summary.Migrate, "app")}, others...)
		}
		return "Move to git: " + strings.Join(others, ", ")
	}
	if applications(Update) && !applications(Create) {
		return fmt.Sprintf("Update the files of %s", finding.Count(p.Summary.Migrate, "app"))
	}
	return fmt.Sprintf("Move %s to managed and custom values", finding.Count(p.Summary.Migrate, "app"))
}

// Message returns the message of the commit: what moved, what is custom where, what was introduced, what is left. Each is
// one line of text, whatever characters the live names hold.
func (p *Plan) Message() string {
	var b strings.Builder
	b.WriteString(p.subject() + "\n\n")
	b.WriteString("Written by kubectl apl migrate from the live Applications. What runs does not change, but for keys\nlisted as introduced and accepted.\n\n")
	for _, a := range p.Apps {
		if a.Action != Migrate {
			continue
		}
		b.WriteString("* " + phrase.Printable(a.App) + "\n")
		if len(a.Custom) > 0 {
			b.WriteString("  custom: " + phrase.Printable(strings.Join(a.Custom, ", ")) + "\n")
		}
		for _, i := range a.Introduced {
			fmt.Fprintf(&b, "  introduced (%s): %s\n", i.Effect, phrase.Printable(i.Path))
		}
		if len(a.accepted) > 0 {
			b.WriteString("  secrets accepted by .apl.yaml: " + phrase.Printable(strings.Join(a.accepted, ", ")) + "\n")
		}
	}
	b.WriteString(p.Parts.message())
	if p.Summary.Blocked > 0 {
		b.WriteString("\nNot moved:\n")
		for _, a := range p.Apps {
			if a.Action == Blocked {
				b.WriteString("* " + phrase.Printable(cmp.Or(a.App, a.Application)) + ": " + phrase.Printable(a.Reason) + "\n")
			}
		}
	}
	return b.String()
}
