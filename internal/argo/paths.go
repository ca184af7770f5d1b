package argo

import (
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// WatchValueFiles returns the value of a manifest-generate-paths annotation, extended to cover an app's value files.
// Only absolute entries can already cover a file, because relative ones start at the chart's folder. An empty
// annotation covers everything, and stays empty.
func WatchValueFiles(paths string, id app.ID) string {
	if paths == "" {
		return ""
	}
	entries := strings.Split(paths, ";")
	for _, file := range []string{"/" + layout.ManagedFile(id), "/" + layout.CustomFile(id)} {
		covers := func(entry string) bool {
			matches, _ := path.Match(entry, file) // a bad pattern matches nothing
			return matches || path.IsAbs(entry) && strings.HasPrefix(file, strings.TrimSuffix(entry, "/")+"/")
		}
		if !slices.ContainsFunc(entries, covers) {
			paths += ";" + file
		}
	}
	return paths
}
