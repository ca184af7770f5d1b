package gitrepo

import (
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo/internal/gitconfig"
)

// harmlessExtension matches the repository extensions that do not affect go-git.
var harmlessExtension = regexp.MustCompile(
	`^extensions\.(noop|noop-v1|preciousobjects|relativeworktrees|worktreeconfig|objectformat|refstorage)$`)

// checkFormat returns the repository's config files, or an error if its format is unsupported.
func (r *Repo) checkFormat() (files []string, err error) {
	files = []string{filepath.Join(r.commonDir, "config")}
	own, err := gitconfig.ReadFile(files[0])
	if r.gitDir != r.commonDir { // a linked worktree ignores core.bare and core.worktree, so clear them
		own = append(own, gitconfig.Entry{Key: "core.bare"}, gitconfig.Entry{Key: "core.worktree"})
	}
	if own.Bool("extensions.worktreeconfig") {
		files = append(files, filepath.Join(r.gitDir, "config.worktree"))
		var more gitconfig.Config
		more, err = gitconfig.ReadFile(files[1])
		own = append(own, more...)
	}
	switch worktree := own.Get("core.worktree").Value; {
	case err != nil:
		return nil, err
	case own.Bool("core.bare"):
		return nil, fmt.Errorf("%w: core.bare is true; %s", ErrBare, useWorkTree)
	case worktree != "" && !sameFile(resolve(r.gitDir, worktree), r.root):
		return nil, unsupported("core.worktree pointing to another folder", "use that folder")
	}
	if r.feature = unsupportedFeature(own); r.feature == "" {
		if _, err = readIndexFile(r.indexPath()); errors.Is(err, errIndexKind) {
			r.feature, err = err.Error(), nil
		}
	}
	if r.feature != "" && !r.git.Found() {
		return nil, unsupported(r.feature, "put a git that can read this clone on the PATH")
	}
	return files, err
}

// unsupportedFeature returns a feature of the repository that go-git lacks, or "".
func unsupportedFeature(own gitconfig.Config) string {
	version := own.Get("core.repositoryformatversion").Value
	for _, e := range own {
		switch value := strings.ToLower(e.Value); {
		case version != "" && version != "0" && version != "1":
			return "repository format version " + version
		case e.Key == "extensions.objectformat" && value != "sha1":
			return "object format " + value + " (extensions.objectFormat)"
		case e.Key == "extensions.refstorage" && value != "files":
			return "reference storage " + value + " (extensions.refStorage)"
		case e.Key == "extensions.partialclone", strings.HasSuffix(e.Key, ".promisor") && own.Bool(e.Key):
			return "partial clone"
		case e.Key == "core.sparsecheckout" && own.Bool(e.Key):
			return "sparse checkout"
		case version == "1" && strings.HasPrefix(e.Key, "extensions.") && !harmlessExtension.MatchString(e.Key):
			return e.Key
		}
	}
	return ""
}
