package commit

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// OnBranch calls commit(dir) in a temporary work tree of HEAD, and then creates the branch. An existing branch is
// never moved: its commit is returned if it already has the changes, and otherwise the call fails.
func OnBranch(ctx context.Context, repo *gitrepo.Repo, name string, changes []gitrepo.Change, commit func(dir string) (string, error)) (id string, err error) {
	git := gitcmd.Find(os.Getenv("PATH"), os.Environ(), repo.Root())
	ctx = context.WithoutCancel(ctx) // an interrupt must not leave half a work tree
	if err := git.Run(ctx, "check-ref-format", "--branch", name); err != nil {
		return "", err
	}
	if id, _ = git.Line(ctx, "rev-parse", "--quiet", "--verify", "refs/heads/"+name); id != "" {
		for _, c := range changes {
			if there, _, err := repo.FileAt(ctx, id, c.Path); err != nil || !yamltext.SameText(there, c.Data) {
				return "", fmt.Errorf("branch %s exists with other content; pass a new name as --branch", name)
			}
		}
		return id, nil
	}
	dir, err := os.MkdirTemp("", "kubectl-apl-")
	if err != nil {
		return "", err
	}
	if err := git.Run(ctx, "worktree", "add", "--quiet", "--detach", dir); err != nil {
		return "", errors.Join(err, os.RemoveAll(dir))
	}
	if err = copyHooks(ctx, git, dir); err == nil {
		id, err = commit(dir)
	}
	if err == nil {
		err = git.Run(ctx, "branch", "--", name, id)
	}
	cleanup := git.Run(ctx, "worktree", "remove", "--force", dir)
	return id, errors.Join(err, cleanup)
}

// copyHooks copies untracked hooks into a new work tree. husky keeps them in an ignored folder of the checkout, and git
// would silently skip them.
func copyHooks(ctx context.Context, git gitcmd.Git, dir string) error {
	hooks, err := git.Line(ctx, "config", "--type=path", "core.hooksPath")
	if err != nil || !filepath.IsLocal(hooks) {
		return err
	}
	entries, _ := os.ReadDir(filepath.Join(git.Dir, hooks)) // the folder is optional
	if _, err := os.Lstat(filepath.Join(dir, hooks)); err == nil || len(entries) == 0 {
		return nil
	}
	return os.CopyFS(filepath.Join(dir, hooks), os.DirFS(filepath.Join(git.Dir, hooks)))
}
