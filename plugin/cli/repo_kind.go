package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// worksAnywhere is the annotation of a command that also works outside a values repo.
const worksAnywhere = "kubectl-apl/works-anywhere"

// FindArgoRepo tells the two kinds of repository apart. It returns the top of the git work tree around --repo, or around the
// working directory, if that is an Argo CD repository and no values repo of App Platform. Otherwise it returns "".
//
// A folder env/ alone decides nothing: it is a new values repo only if no file declares an Application.
func (c *Command) FindArgoRepo(ctx context.Context) string {
	return c.FindArgoRepoWith(ctx, c.Cmd.Annotations[worksAnywhere] != "")
}

// FindArgoRepoWith is like findArgoRepo. With mayLackApplications, a repository also counts if its Applications are elsewhere.
func (c *Command) FindArgoRepoWith(ctx context.Context, mayLackApplications bool) string {
	if found, err := FindRepo(c.Repo.Dir); err == nil && HasPlatformFiles(found) {
		return ""
	}
	root, err := gitcmd.FindReader(cmp.Or(c.Repo.Dir, ".")).Line(ctx, "rev-parse", "--show-toplevel")
	if err != nil || HasPlatformFiles(root) {
		return ""
	}
	root = filepath.FromSlash(root)
	// For a command of the platform, -f has the live Applications instead.
	hasOutsideRoots := c.Has(c.FlagOfApplications()) && mayLackApplications
	if hasOutsideRoots && !IsValuesRepo(root) {
		return root
	}
	// A chart can have its Applications from the dependency argocd-apps.
	const declaration = `kind["']?[[:space:]]*:[[:space:]]*["']?Application(Set)?([^[:alnum:]]|$)|name:[[:space:]]*["']?argocd-apps`
	git := gitcmd.FindReader(root)
	if git.Run(ctx, "grep", "--quiet", "--untracked", "--extended-regexp", declaration, "--", ":!*.md") == nil {
		return root
	}
	if !mayLackApplications || HasAny(root, "env/apps", "env/teams", "env/manifests", layout.ValuesDir) {
		return ""
	}
	// The Applications of these can all be elsewhere.
	if found, _ := git.Output(ctx, "ls-files", "--", "*kustomization.yaml", "*kustomization.yml", "*Chart.yaml"); found != "" {
		return root
	}
	if git.Run(ctx, "grep", "--quiet", "--extended-regexp", `^apiVersion:`, "--", "*.yaml", "*.yml") == nil {
		return root
	}
	return ""
}

// HasPlatformFiles reports whether a folder has the settings, the manifests or the value files of App Platform.
func HasPlatformFiles(dir string) bool {
	return HasAny(dir, "env/settings", layout.NamespacesDir, layout.GlobalDir, layout.ValuesDir+"/*/*/values.[mc]*.yaml")
}

// HasAny reports whether a path below a folder fits one of some patterns.
func HasAny(dir string, patterns ...string) bool {
	files := os.DirFS(dir)
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		found, _ := fs.Glob(files, pattern) // The patterns are valid.
		return found != nil
	})
}

// RefuseInArgoRepo returns an error in an Argo CD repository that is no values repo. The feature is a command or a flag, and
// instead says what does its job there, or is "".
func (c *Command) RefuseInArgoRepo(ctx context.Context, feature string, instead finding.Advice) error {
	if c.FindArgoRepo(ctx) == "" {
		return nil
	}
	return ErrForPlatform(feature, instead)
}

// ErrForPlatform returns the error for a feature that needs a values repo. The advice can be empty.
func ErrForPlatform(feature string, instead finding.Advice) error {
	const works = "get, values, why, set, patch, edit, apply, validate, render, history, undo, diff --base and diff --against work here"
	return finding.Errorf("%s is for App Platform, and this repository is not a values repo; %s", feature, cmp.Or(instead, works))
}

// explainMissingRepo says that a command is for App Platform, if it has failed for lack of a values repo in another Argo CD
// repository. It returns any other error as it is.
func (c *Command) explainMissingRepo(ctx context.Context, err error) error {
	lacksRepo := errors.Is(err, errNoRepo) || errors.Is(err, errNoEnv)
	if !lacksRepo {
		return err
	}
	if c.FindArgoRepo(ctx) == "" {
		return c.withOtherRepos(err)
	}
	feature := strings.TrimPrefix(c.Cmd.CommandPath(), c.Cmd.Root().CommandPath()+" ")
	if feature == "diff" {
		return c.errBareDiff(ctx)
	}
	return fmt.Errorf("%w\n%w", ErrForPlatform(feature, ""), err)
}

// withOtherRepos rewords errNoRepo for a command that would also take another Argo CD repository.
func (c *Command) withOtherRepos(err error) error {
	if c.Cmd.Annotations[worksAnywhere] == "" {
		return err
	}
	const text = "this folder is not in a git repository with Argo CD Applications or App Platform values; run the command in a clone, or pass --repo"
	return rewordedError{cause: err, text: strings.Replace(err.Error(), errNoRepo.Error(), text, 1)}
}

// IsArgoRepo reports whether the command runs in an Argo CD repository that is no values repo, and sets c.argoRoot.
func (c *Command) IsArgoRepo(ctx context.Context) bool {
	if c.ArgoRoot == "" {
		c.ArgoRoot = c.FindArgoRepo(ctx)
	}
	return c.ArgoRoot != ""
}

// RefuseArgoFlags returns an error if one of some flags is set in a values repo.
func (c *Command) RefuseArgoFlags(names ...string) error {
	for _, name := range names {
		if c.Cmd.Flags().Changed(name) {
			return fmt.Errorf("--%s does not apply to a values repo of App Platform; leave it out", name)
		}
	}
	return nil
}
