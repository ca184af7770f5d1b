package cli

import (
	"cmp"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// RepoFlags select the values repo, and control whether written files are committed.
type RepoFlags struct {
	Dir           string
	NoCommit      bool
	AllowDetached bool
}

// ReadsRepo adds the flag --repo.
func (f Flags) ReadsRepo() {
	f.Dir(&f.Repo.Dir, "repo", "values repo (default: nearest folder with env/)")
}

// TakesAnyRepo marks a command that also works outside a values repo, and rewords its --repo.
func (f Flags) TakesAnyRepo() {
	if f.Cmd.Annotations == nil {
		f.Cmd.Annotations = map[string]string{}
	}
	f.Cmd.Annotations[worksAnywhere] = "true"
	f.Lookup("repo").Usage = "any Argo CD repository (default: this one)"
}

// WritesRepo adds --repo and the flags that control the commit.
func (f Flags) WritesRepo() {
	f.ReadsRepo()
	f.BoolVar(&f.Repo.NoCommit, "no-commit", false, "write the files, but do not commit them")
	f.Mark(Rare, "no-commit")
	f.AddAllowDetached()
}

// AddAllowDetached adds --allow-detached.
func (f Flags) AddAllowDetached() {
	f.BoolVar(&f.Repo.AllowDetached, "allow-detached", false, "commit even if HEAD is detached")
	f.Mark(Rare, "allow-detached")
}

// Git returns a git command for the repo, to suggest to the user.
func (r RepoFlags) Git(args ...string) finding.Advice { return finding.Git(r.Dir, args...) }

// OpenRepo opens the values repo that --repo names, or else the nearest one at or above the working directory.
func (c *Command) OpenRepo() (*gitrepo.Repo, error) {
	dir, err := FindRepo(cmp.Or(c.ArgoRoot, c.Repo.Dir))
	if err != nil {
		return nil, err
	}
	options := []gitrepo.Option{gitrepo.WithEnv(c.Env.Lookup)}
	if c.Repo.AllowDetached {
		options = append(options, gitrepo.WithDetached())
	}
	if c.Push {
		options = append(options, gitrepo.WithPushDefaults())
	}
	repo, err := gitrepo.Open(dir, c.Env.Now, options...)
	switch {
	case errors.Is(err, gitrepo.ErrNotRepository):
		return nil, fmt.Errorf("%s: %w; pass a clone of the values repo as --repo", dir, gitrepo.ErrNotRepository)
	case err != nil:
		return nil, err
	case repo.Prefix() != "": // Argo CD reads $values/env/... from the root
		return nil, fmt.Errorf("--repo %s is inside the git repository %s; env/ must be at its root", dir, repo.Root())
	case c.ArgoRoot == "" && !IsValuesRepo(repo.Root()):
		c.Warn("%s has no env/ yet; is it the values repo?", dir)
	}
	return repo, nil
}

// OpenConfigured is like openRepo, but also reads .apl.yaml, which may be missing.
func (c *Command) OpenConfigured() (*gitrepo.Repo, *config.Config, error) {
	repo, err := c.OpenRepo()
	if err != nil {
		return nil, nil, err
	}
	parsed, err := move.ReadConfig(repo)
	return repo, parsed, err
}

// GitIndexFile is the variable that passes a temporary index to hooks, as in "git commit -a" or "git commit PATH".
const GitIndexFile = "GIT_INDEX_FILE"

// FileLog returns the git history of the files in dir. It returns nil if dir is not the root of a git repository that
// can be read.
func (c *Command) FileLog(dir string) *filelog.Log {
	clone, _ := c.OpenHistory(dir) // The history is optional, and FileLog accepts a nil clone.
	return clone.FileLog()
}

// OpenHistory opens the git repository of a folder for reading. It returns nil unless the folder is a repository's root.
func (c *Command) OpenHistory(dir string) (*gitrepo.Repo, error) {
	clone, err := gitrepo.Open(dir, c.Env.Now, gitrepo.WithDetached(), gitrepo.WithEnv(func(name string) (string, bool) {
		if name == GitIndexFile { // hide the variable: Open refuses a temporary index, although reading is safe
			return "", false
		}
		return c.Env.Lookup(name)
	}))
	isSubfolder := err == nil && clone.Prefix() != ""
	if errors.Is(err, gitrepo.ErrNotRepository) || isSubfolder {
		return nil, nil
	}
	return clone, err
}
