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
	// valueFiles returns the value files of all apps.
	valueFiles func() changeset.Paths
}

func newCauses(apps *graph.Graph, pairs []*graph.Pair) causes {
	c := causes{files: map[string]func() result.ChangedFile{}}
	for _, name := range apps.Changes.Paths {
		c.files[name] = sync.OnceValue(func() result.ChangedFile { return changeset.Describe(apps.Base.Tree, apps.Work.Tree, name) })
	}
	c.valueFiles = sync.OnceValue(func() changeset.Paths {
		names := changeset.Paths{}
		for _, p := range pairs {
			names.Add(valueFileNames(p.Before)...)
			names.Add(valueFileNames(p.After)...)
		}
		return names
	})
	return c
}

// valueFileNames returns the value files of all sources of a node, which may be nil.
func valueFileNames(n *graph.Node) (names []string) {
	for _, in := range n.AllInputs() {
		for _, file := range in.ValueFiles {
			names = append(names, file.Name)
		}
	}
	return names
}

// changedFiles returns the changed files that the app reads on either side, if the app differs. A chart's folder is
// read whole, so its documentation and the value files of other apps are left out.
func (c *description) changedFiles() (files []result.ChangedFile) {
	if c.Result != result.Changed && c.Result != result.Added && c.Result != result.Removed {
		return nil
	}
	read := c.Pair.ReadPaths()
	for _, name := range c.apps.Changes.Paths {
		isInReadFolder := read.Covers(name) && !changeset.IsDocumentation(name) && !c.causes.valueFiles()[name]
		if read[name] || isInReadFolder {
			files = append(files, c.causes.files[name]())
		}
	}
	return files
}
