package preflight

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// overlaps reports Applications that would sync the planned files. An Application file must be synced only by the root
// app, because two owners both show warnings and keep taking the object from each other. A value file should not be
// synced at all: if it contains the words apiVersion, kind and metadata, Argo CD applies it or fails the whole sync
// (getObjsFromYAMLOrJSON in the repo server).
func (c *checker) overlaps() {
	applications, values := c.files()
	for _, a := range c.Applications {
		var owned, read int
		for _, d := range a.Directories() {
			if !c.inValuesRepo(d) {
				continue
			}
			owned = max(owned, countSynced(d, applications))
			read = max(read, countSynced(d, values))
		}
		if owned > 0 && a.Name() != c.RootApp {
			c.add(finding.Error, RuleOverlap,
				finding.Prose("remove the path from "+a.Name()+" (path, directory.recurse or directory.exclude), or pass --root-app="+a.Name()),
				"Application %s syncs %s that the root app %s would also sync", a.Name(), finding.Count(owned, "file"), c.RootApp)
		}
		if read > 0 {
			c.add(finding.Warning, RuleValuesOverlap, "add a directory.exclude for "+layout.ValuesDir+", or narrow its path",
				"Application %s reads %s of values as manifests, which can break its sync", a.Name(), finding.Count(read, "file"))
		}
	}
}

// inValuesRepo reports whether d is in the values repo at the planned revision. HEAD matches any revision.
func (c *checker) inValuesRepo(d argocd.Directory) bool {
	if !argocd.SameRepo(d.RepoURL, c.ValuesRepoURL) {
		return false
	}
	const head = "HEAD"
	return argocd.SameRevision(d.Revision, c.ValuesRevision) || d.Revision == head || c.ValuesRevision == head
}

func countSynced(d argocd.Directory, files []string) (n int) {
	for _, file := range files {
		if d.Takes(file) {
			n++
		}
	}
	return n
}
