package argo

import (
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// WatchValueFiles returns the value of the manifest-generate-paths annotation with those of an app's value files added
// that it does not cover. Relative entries start at the chart's folder, so only absolute ones count. An empty
// annotation covers everything.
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
