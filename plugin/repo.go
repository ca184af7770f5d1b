package plugin

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/git"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/confignames"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/text/charset"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/config"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// repoFlags name the values repo, and say what becomes of the files that are written.
type repoFlags struct {
	dir           string
	noCommit      bool
	allowDetached bool
}

func (f flags) readsRepo() {
	f.dir(&f.repo.dir, "repo", "values repo (default: nearest folder with env/)")
}

func (f flags) writesRepo() {
	f.readsRepo()
	f.BoolVar(&f.repo.noCommit, "no-commit", false, "write the files, but do not commit them")
	f.mark(rare, "no-commit")
	f.addAllowDetached()
}

func (f flags) addAllowDetached() {
	f.BoolVar(&f.repo.allowDetached, "allow-detached", false, "commit even if HEAD is detached")
	f.mark(rare, "allow-detached")
}

// push returns the arguments of git that push the commit.
func (r repoFlags) push() string {
	if r.allowDetached {
		return "push origin HEAD:BRANCH"
	}
	return "push"
}

// given returns --repo as it was typed, to append to a suggested command.
func (r repoFlags) given() string {
	if r.dir == "" {
		return ""
	}
	return " --repo=" + phrase.ShellQuote(r.dir)
}

// git returns a git command for the repo.
func (r repoFlags) git(args string) string {
	if r.dir == "" {
		return "git " + args
	}
	return "git -C " + phrase.ShellQuote(r.dir) + " " + args
}

// openRepo opens the values repo that --repo names, or the nearest one upwards.
func (c *command) openRepo() (*gitrepo.Repo, error) {
	dir, err := findRepo(c.repo.dir)
	if err != nil {
		return nil, err
	}
	options := []gitrepo.Option{gitrepo.WithEnv(c.env.Lookup)}
	if c.repo.allowDetached {
		options = append(options, gitrepo.WithDetached())
	}
	repo, err := gitrepo.Open(dir, c.env.Now, options...)
	switch {
	case errors.Is(err, gitrepo.ErrNotRepository):
		return nil, fmt.Errorf("%s: %w; pass a clone of the values repo as --repo", dir, gitrepo.ErrNotRepository)
	case err != nil:
		return nil, err
	case repo.Prefix() != "": // Argo CD reads $values/env/... from the root
		return nil, fmt.Errorf("--repo %s is inside the git repository %s; env/ must be at its root", dir, repo.Root())
	case !isValuesRepo(repo.Root()):
		c.warn("%s has no env/ yet; is it the values repo?", dir)
	}
	return repo, nil
}

// openConfigured also reads .apl.yaml, which may be missing.
func (c *command) openConfigured() (*gitrepo.Repo, *config.Config, error) {
	repo, err := c.openRepo()
	if err != nil {
		return nil, nil, err
	}
	data, found, err := repo.ReadFile(layout.ConfigFile)
	if !found && err == nil {
		err = confignames.MisnamedFile(func(name string) bool { _, found, _ := repo.ReadFile(name); return found })
	}
	if err != nil {
		return nil, nil, fmt.Errorf("read %s: %w", layout.ConfigFile, err)
	}
	parsed, err := config.Parse(layout.ConfigFile, data)
	return repo, parsed, err
}

// gitIndexFile names a temporary index in the hooks of git commit -a and git commit PATH.
const gitIndexFile = "GIT_INDEX_FILE"

// history opens the git repository of a tree for reading. It returns nil unless the tree is the root of one.
func (c *command) history(t *repotree.Tree) (*gitrepo.Repo, error) {
	clone, err := gitrepo.Open(t.Dir, c.env.Now, gitrepo.WithDetached(), gitrepo.WithEnv(func(name string) (string, bool) {
		if name == gitIndexFile { // which only a commit has to refuse
			return "", false
		}
		return c.env.Lookup(name)
	}))
	if errors.Is(err, gitrepo.ErrNotRepository) || err == nil && clone.Prefix() != "" {
		return nil, nil
	}
	return clone, err
}

// commit takes a plan as far as --dry-run, --no-commit and --push say.
func (c *command) commit(ctx context.Context, repo *gitrepo.Repo, plan git.Plan) (git.Result, outcome) {
	plan.DryRun, plan.NoCommit, plan.Push = c.dry(), c.repo.noCommit, c.pushFlag.wanted
	if len(plan.Changes) > 0 && !c.dry() {
		c.streams.Progress("writing files", 0, 0)
	}
	result, err := git.Apply(ctx, repo, plan)
	return result, c.pushed(c.wrote(len(plan.Changes), result.Commit, err), result.Pushed)
}

// wrote describes a write. In a dry run, err is why a real run would be refused.
func (c *command) wrote(files int, commit string, err error) outcome {
	count := finding.Count(files, "file")
	unpushed := commit != "" && errors.Is(err, gitrepo.ErrNotPushed) // so say how to undo it
	switch err = git.Failure(err); {
	case err != nil && !c.dry() && !unpushed:
		return outcome{err: err, partial: commit != ""}
	case files == 0:
		return outcome{text: nothingToDo}
	case c.dry():
		if err != nil {
			c.warn("a run would be refused: %v", err)
		}
		return outcome{text: "Dry run: nothing was written. " + count + " would change.", next: runForReal}
	case c.repo.noCommit:
		return outcome{text: "Wrote " + count + " to the work tree; nothing was committed.", next: c.repo.git("status")}
	case commit == "":
		return outcome{text: "Nothing to do: another run has just committed the same changes."}
	}
	text := fmt.Sprintf("Committed %s as %.10s.", count, commit)
	// By its id: HEAD~ would be the wrong commit once .apl.yaml is committed on top.
	undo := "before the push, undo the commit: " + c.repo.git(fmt.Sprintf("revert %.10s", commit))
	return outcome{text: text, next: c.repo.git(c.repo.push()), undo: undo, err: err, partial: true}
}

// held is the outcome of an all-or-nothing plan with blocked apps.
func held() outcome {
	next := "fix what is blocked, exclude it in " + layout.ConfigFile + ", or add --keep-going"
	return outcome{text: "Nothing was written.", next: next}
}

// workTree compares a repo's files with HEAD.
type workTree struct{ *gitrepo.Repo }

// Uncommitted reports whether a file that was read before differs from HEAD.
func (w workTree) Uncommitted(path string) bool {
	now, _, _ := w.ReadFile(path) // an error was reported then
	head, _, err := w.HeadFile(path)
	return err == nil && !charset.SameText(now, head)
}

// warnIfUncommitted says when a result rests on a file that CI and Argo CD will not see.
func (c *command) warnIfUncommitted(repo *gitrepo.Repo, path string) {
	if (workTree{repo}).Uncommitted(path) {
		c.warn("%s has uncommitted changes; commit it before you push", path)
	}
}
