package check

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// checkFolders reports each Application that applies a folder which already gets an Application from the operator. Both
// would compete for the same objects. Platform apps are skipped: subject.charts checks their sources.
func (r *run) checkFolders(all []*declared) {
	repo := r.valuesRepo.URL
	if repo == "" {
		return // the repo's own URL is unknown
	}
	owned := r.folderApps(repo)
	for _, d := range all {
		if d.bound {
			continue
		}
		for _, folder := range d.Directories() {
			files := r.takenBy(folder)
			var taken []string
			for _, name := range values.Keys(owned, nil) {
				o := owned[name].Directory()
				if name != d.Name() && folder.Overlaps(o) && (!folder.Filtered() || slices.ContainsFunc(files, o.Takes)) {
					taken = append(taken, name)
				}
			}
			if len(taken) > 0 {
				at, _ := values.ParsePath(folder.At) // spec.source or spec.sources[N]
				r.ownedTwice(d, at.Key("path"), "this path is already applied by "+phrase.List(taken, 3),
					"change path, directory.recurse or directory.exclude so that they do not overlap")
			}
		}
	}
}

// folderApps returns the Applications that the operator creates: one per namespace folder, and one for the global
// folder.
func (r *run) folderApps(repo string) map[string]argocd.FolderApp {
	found := map[string]argocd.FolderApp{}
	for _, file := range r.paths {
		name, folder := argocd.FolderAppOf(file)
		if name == "" {
			continue
		}
		dir := layout.GlobalDir
		if folder != "" {
			dir = layout.NamespacesDir + "/" + folder
		}
		found[name] = argocd.FolderApp{Name: name, RepoURL: repo, Path: dir}
	}
	return found
}

// takenBy returns the files that match a folder's include and exclude patterns, or nil if it has no patterns.
func (r *run) takenBy(folder argocd.Directory) []string {
	if !folder.Filtered() {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(r.paths), func(file string) bool { return !folder.Takes(file) })
}
