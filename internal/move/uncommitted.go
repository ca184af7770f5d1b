package move

import (
	"context"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// WorkTree compares a repo's files with HEAD.
type WorkTree struct{ *gitrepo.Repo }

// Uncommitted reports whether a file differs from HEAD. It ignores read errors, which the caller has already handled.
func (w WorkTree) Uncommitted(path string) bool {
	now, _, _ := w.ReadFile(path)
	head, _, err := w.HeadFile(path)
	return err == nil && !yamltext.SameText(now, head)
}

// YAMLFiles returns the YAML files below a folder that HEAD or the work tree has, sorted.
func (w WorkTree) YAMLFiles(ctx context.Context, folder string) ([]string, error) {
	committed, err := w.HeadFiles(ctx, folder)
	if err != nil {
		return nil, err
	}
	present, err := w.List(folder)
	if err != nil {
		return nil, err
	}
	files := slices.DeleteFunc(slices.Concat(committed, present), func(file string) bool { return path.Ext(file) != ".yaml" })
	slices.Sort(files)
	return slices.Compact(files), nil
}

// settingsFiles returns the files of the platform's settings that HEAD or the work tree has.
func (w WorkTree) settingsFiles(ctx context.Context) ([]string, error) {
	files, err := w.YAMLFiles(ctx, "env")
	return slices.DeleteFunc(files, func(file string) bool {
		return strings.HasPrefix(file, layout.ValuesDir+"/") || strings.HasPrefix(file, layout.ManifestsDir+"/")
	}), err
}

// CheckCommitted returns an error if a result that is to be pushed depends on files that the push would leave out.
func (w WorkTree) CheckCommitted(files []string) error {
	files = slices.DeleteFunc(slices.Clone(files), func(file string) bool { return !w.Uncommitted(file) })
	if len(files) == 0 {
		return nil
	}
	return fmt.Errorf("the result depends on uncommitted changes in %s, which would not be pushed; commit or stash them first",
		phrase.List(files, 3))
}

// WarnIfUncommitted warns if a result depends on a file whose changes CI and Argo CD will not see.
func (d Deps) WarnIfUncommitted(repo *gitrepo.Repo, path string) {
	if (WorkTree{repo}).Uncommitted(path) {
		d.Warn("%s has uncommitted changes; commit it before you push", path)
	}
}
