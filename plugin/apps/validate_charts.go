package apps

import (
	"context"
	"os"
	"path"
	"path/filepath"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// This file finds the charts that a values repo has itself.

// chartFolders returns the folders of the values repo from which its apps take charts, as git names them. Each covers the neighbours
// of a chart, since those can be its dependencies.
func (o *validateOptions) chartFolders(ctx context.Context, t *repotree.Tree) (folders []string) {
	given := ""
	if o.charts.Dir != "" {
		given, _ = t.Within(o.charts.Dir) // It is usually elsewhere.
	}
	if _, err := os.Lstat(filepath.Join(t.Dir, given, ".git")); given != "" && err != nil { // Another clone only lies there.
		folders = append(folders, given)
	}
	repo, _ := t.Repo(ctx) // The checks report what cannot be read.
	for _, file := range group.Where(repo.Files, func(file string) bool { return path.Dir(file) == layout.ApplicationsDir }) {
		applications, _ := repo.Applications(file)
		for _, a := range applications {
			source, err := a.ChartSource()
			folder := path.Clean(source.Path)
			hasFolder := err == nil && folder != "." && filepath.IsLocal(folder)
			isInThisRepo := given == "." || a.HasOwnChart()
			if !hasFolder || !isInThisRepo {
				continue
			}
			if parent := path.Dir(folder); parent != "." {
				folder = parent
			}
			folders = append(folders, folder)
		}
	}
	return group.Once(folders)
}

func isInAny(folders []string, file string) bool {
	return slices.ContainsFunc(folders, func(folder string) bool { return repotree.Covers(folder, file) })
}
