package preview

import (
	"slices"
	"sync"
)

// causes describes the changed files that apps read. It is safe for concurrent use.
type causes struct {
	// files describes each changed file when it is first asked to, because many apps can read one.
	files map[string]func() ChangedFile
	// valueFiles returns the value files of all apps.
	valueFiles func() pathSet
}

func newCauses(apps *graph, pairs []*pair) causes {
	c := causes{files: map[string]func() ChangedFile{}}
	for _, name := range apps.changes.paths {
		c.files[name] = sync.OnceValue(func() ChangedFile { return changedFile(apps.base.Tree, apps.work.Tree, name) })
	}
	c.valueFiles = sync.OnceValue(func() pathSet {
		names := pathSet{}
		for _, p := range pairs {
			names.add(valueFileNames(p.before)...)
			names.add(valueFileNames(p.after)...)
		}
		return names
	})
	return c
}

// valueFileNames returns the value files of all sources of a node, which may be nil.
func valueFileNames(n *node) (names []string) {
	if n == nil {
		return nil
	}
	for _, in := range n.inputs {
		for _, file := range in.ValueFiles {
			names = append(names, file.Name)
		}
	}
	return names
}

// changedFiles returns the changed files that the app reads on either side, if the app differs. A chart's folder is read
// whole, so its documentation and the value files of other apps are left out.
func (c *description) changedFiles() (files []ChangedFile) {
	if c.Result != Changed && c.Result != Added && c.Result != Removed {
		return nil
	}
	read := pathSet{}
	for _, reader := range slices.Concat(c.pair.before.readers(), c.pair.after.readers()) {
		read.add(reader.Paths...)
	}
	for _, name := range c.apps.changes.paths {
		isInReadFolder := read.covers(name) && !isDocumentation(name) && !c.causes.valueFiles()[name]
		if read[name] || isInReadFolder {
			files = append(files, c.causes.files[name]())
		}
	}
	return files
}
