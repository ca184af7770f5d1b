package preview

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
)

// changes is the files that differ between the sides.
type changes struct {
	paths []string // sorted
	// deployable returns those of them that an app could deploy.
	deployable func() map[string]bool
	// clusters reports whether one of them seems to hold the Secret of a cluster.
	clusters func() bool
}

// clusterSecret matches the label with which a Secret registers a cluster.
var clusterSecret = regexp.MustCompile(`argocd\.argoproj\.io/secret-type["']?\s*:\s*["']?cluster`)

// newChanges lists the changed files. It reads none until it is asked about them.
func newChanges(repo *source.Repo) *changes {
	c := &changes{paths: repo.Changed()}
	c.deployable = sync.OnceValue(func() map[string]bool {
		found := map[string]bool{}
		for _, name := range c.paths {
			if isDeployable(repo.Base.Tree, name) || isDeployable(repo.Work.Tree, name) {
				found[name] = true
			}
		}
		return found
	})
	c.clusters = sync.OnceValue(func() bool {
		for name := range c.deployable() {
			before, _ := repo.Base.Tree.ReadFile(name) // One side can lack the file.
			after, _ := repo.Work.Tree.ReadFile(name)
			if clusterSecret.Match(before) || clusterSecret.Match(after) {
				return true
			}
		}
		return false
	})
	return c
}

// anyDeployable reports whether an app could deploy one of the files.
func (c *changes) anyDeployable() bool { return len(c.deployable()) > 0 }

// touch reports whether a file changed at or below a path, documentation aside. At the root, it must be deployable.
func (c *changes) touch(name string) bool {
	if name == "." {
		return c.anyDeployable()
	}
	if _, found := slices.BinarySearch(c.paths, name); found {
		return true
	}
	from, _ := slices.BinarySearch(c.paths, name+"/")
	for _, changed := range c.paths[from:] {
		if !strings.HasPrefix(changed, name+"/") {
			break
		}
		if !isDocumentation(changed) {
			return true
		}
	}
	return false
}
