package migrate

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/repofiles"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
)

// Repo is a values repo that can be written to. *gitrepo.Repo implements it.
type Repo interface {
	Files
	// Check returns an error if the Land method would refuse the changes.
	Check(ctx context.Context, changes []gitrepo.Change, keep bool) error
	// Land writes all changes or none, commits only those changes, and returns the commit hash. If keep is true, it
	// leaves them uncommitted in the work tree.
	Land(ctx context.Context, changes []gitrepo.Change, message string, keep bool) (hash string, err error)
	// Delegates returns the reasons why Land would commit with the git binary, or none if it would not.
	Delegates(ctx context.Context, changes []gitrepo.Change) ([]string, error)
	// Push pushes a commit, or HEAD if commit is empty, as a fast-forward. It fails if new commits on the remote changed
	// any of the input paths.
	Push(ctx context.Context, commit string, inputs []string) (gitrepo.Pushed, error)
}

// ErrHeld means that the plan must not be written, because Plan.Held is true.
var ErrHeld = errors.New("apps are blocked")

// Check returns a gitrepo.RefusedError if Carry would refuse to write. It writes nothing.
//
// Deprecated: Pass Changes to gitrepo.Repo.Check.
func (p *Plan) Check(ctx context.Context, repo Repo, keep bool) error {
	r, err := commit.Apply(ctx, repo, commit.Plan{Changes: p.Changes(), DryRun: true, NoCommit: keep, Explain: true})
	p.Git = r.Git
	return err
}

// Carry writes and commits the plan's files, and sets p.Commit. If keep is true, it only writes them to the work tree.
// It does nothing if there are no changes. It writes nothing and returns an error if Plan.Held is true (ErrHeld), or if
// the repo refuses the changes (an error of package gitrepo).
//
// Deprecated: Pass Changes and Message to gitrepo.Repo.Land, unless the plan is Held.
func (p *Plan) Carry(ctx context.Context, repo Repo, keep bool) error {
	if p.Held() {
		return ErrHeld
	}
	r, err := commit.Apply(ctx, repo, commit.Plan{Changes: p.Changes(), Message: p.Message(), NoCommit: keep, Explain: true})
	p.Commit, p.Git = r.Commit, r.Git
	return err
}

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

// Message returns the commit message. It lists the migrated apps with their custom and introduced keys, and the blocked
// apps. Names that contain control characters are quoted.
func (p *Plan) Message() string {
	var b strings.Builder
	b.WriteString(p.subject() + "\n\n")
	exceptions := "introduced and accepted"
	if slices.ContainsFunc(p.Apps, func(a App) bool { return a.Action == Migrate && len(a.restored) > 0 }) {
		exceptions += ", or as restored"
	}
	b.WriteString("Written by kubectl apl migrate from the live Applications. What runs does not change, but for keys\nlisted as " + exceptions + ".\n\n")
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
		if len(a.restored) > 0 {
			var keys []string
			for _, difference := range a.restored {
				keys = append(keys, difference.Path)
			}
			b.WriteString("  restored, which changes what runs: " + phrase.Printable(strings.Join(keys, ", ")) + "\n")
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
