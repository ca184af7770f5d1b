package plugin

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

// repoFlags select the values repo, and control whether written files are committed.
type repoFlags struct {
	dir           string
	noCommit      bool
	allowDetached bool
}

// readsRepo adds the flag --repo.
func (f flags) readsRepo() {
	f.dir(&f.repo.dir, "repo", "values repo (default: nearest folder with env/)")
}

// takesAnyRepo marks a command that also works outside a values repo, and rewords its --repo.
func (f flags) takesAnyRepo() {
	if f.cmd.Annotations == nil {
		f.cmd.Annotations = map[string]string{}
	}
	f.cmd.Annotations[worksAnywhere] = "true"
	f.Lookup("repo").Usage = "any Argo CD repository (default: this one)"
}

// writesRepo adds --repo and the flags that control the commit.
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

// git returns a git command for the repo, to suggest to the user.
func (r repoFlags) git(args ...string) finding.Advice { return finding.Git(r.dir, args...) }

// openRepo opens the values repo that --repo names, or else the nearest one at or above the working directory.
func (c *command) openRepo() (*gitrepo.Repo, error) {
	dir, err := findRepo(cmp.Or(c.argoRoot, c.repo.dir))
	if err != nil {
		return nil, err
	}
	options := []gitrepo.Option{gitrepo.WithEnv(c.env.Lookup)}
	if c.repo.allowDetached {
		options = append(options, gitrepo.WithDetached())
	}
	if c.push {
		options = append(options, gitrepo.WithPushDefaults())
	}
	repo, err := gitrepo.Open(dir, c.env.Now, options...)
	switch {
	case errors.Is(err, gitrepo.ErrNotRepository):
		return nil, fmt.Errorf("%s: %w; pass a clone of the values repo as --repo", dir, gitrepo.ErrNotRepository)
	case err != nil:
		return nil, err
	case repo.Prefix() != "": // Argo CD reads $values/env/... from the root
		return nil, fmt.Errorf("--repo %s is inside the git repository %s; env/ must be at its root", dir, repo.Root())
	case c.argoRoot == "" && !isValuesRepo(repo.Root()):
		c.warn("%s has no env/ yet; is it the values repo?", dir)
	}
	return repo, nil
}

// openConfigured is like openRepo, but also reads .apl.yaml, which may be missing.
func (c *command) openConfigured() (*gitrepo.Repo, *config.Config, error) {
	repo, err := c.openRepo()
	if err != nil {
		return nil, nil, err
	}
	parsed, err := move.ReadConfig(repo)
	return repo, parsed, err
}

// gitIndexFile is the variable that passes a temporary index to hooks, as in "git commit -a" or "git commit PATH".
const gitIndexFile = "GIT_INDEX_FILE"

// fileLog returns the git history of the files in dir. It returns nil if dir is not the root of a git repository that
// can be read.
func (c *command) fileLog(dir string) *filelog.Log {
	clone, _ := c.openHistory(dir) // The history is optional, and FileLog accepts a nil clone.
	return clone.FileLog()
}

// openHistory opens the git repository of a folder for reading. It returns nil unless the folder is a repository's root.
func (c *command) openHistory(dir string) (*gitrepo.Repo, error) {
	clone, err := gitrepo.Open(dir, c.env.Now, gitrepo.WithDetached(), gitrepo.WithEnv(func(name string) (string, bool) {
		if name == gitIndexFile { // hide the variable: Open refuses a temporary index, although reading is safe
			return "", false
		}
		return c.env.Lookup(name)
	}))
	isSubfolder := err == nil && clone.Prefix() != ""
	if errors.Is(err, gitrepo.ErrNotRepository) || isSubfolder {
		return nil, nil
	}
	return clone, err
}
