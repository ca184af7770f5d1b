package preview

import (
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
)

// causes describes the changed files that apps read. It is safe for concurrent use.
type causes struct {
	// files describes each changed file when it is first asked to, because many apps can read one.
	files map[string]func() result.ChangedFile
}

func newCauses(apps *graph.Graph) causes {
	c := causes{files: map[string]func() result.ChangedFile{}}
	for _, name := range apps.Changes.Paths {
		c.files[name] = sync.OnceValue(func() result.ChangedFile { return changeset.Describe(apps.Base.Tree, apps.Work.Tree, name) })
	}
	return c
}

// changedFiles returns the changed files that the app reads on either side, if the app differs.
func (c *description) changedFiles() (files []result.ChangedFile) {
	if c.Result != result.Changed && c.Result != result.Added && c.Result != result.Removed {
		return nil
	}
	for _, name := range c.found.ChangedFiles(c.Pair) {
		files = append(files, c.causes.files[name]())
	}
	return files
}
