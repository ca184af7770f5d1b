package argocd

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
		if !slices.ContainsFunc(entries, func(entry string) bool { return covers(entry, file) }) {
			paths += ";" + file
		}
	}
	return paths
}

// Refreshes reports whether Argo CD generates the manifests of a source again after some files have changed. It takes the value
// of a manifest-generate-paths annotation, and the source's folder. Without an entry or without files, it always does.
func Refreshes(paths, folder string, files []string) bool {
	hasEntries := false
	for entry := range strings.SplitSeq(paths, ";") {
		entry = strings.TrimSpace(entry)
		if entry == "" {
			continue
		}
		hasEntries = true
		if !path.IsAbs(entry) {
			entry = path.Join("/", folder, entry)
		}
		if slices.ContainsFunc(files, func(file string) bool { return covers(path.Clean(entry), "/"+file) }) {
			return true
		}
	}
	return !hasEntries || len(files) == 0
}

// covers reports whether an entry of that annotation is a file, a folder above it, or a pattern for it. Both start with a slash,
// or else the entry covers nothing.
func covers(entry, file string) bool {
	matches, _ := path.Match(entry, file) // A bad pattern matches nothing.
	isAbove := path.IsAbs(entry) && strings.HasPrefix(file, strings.TrimSuffix(entry, "/")+"/")
	return matches || isAbove
}
