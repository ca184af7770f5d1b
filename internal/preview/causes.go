package preview

import (
	"bytes"
	"slices"
	"strings"
	"sync"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// causes describes the changed files that apps read. It is safe for concurrent use.
type causes struct {
	// files describes each changed file when it is first asked to, because many apps can read one.
	files map[string]func() ChangedFile
	// valueFiles returns the value files of all apps.
	valueFiles func() pathSet
}

func (r *run) newCauses(pairs []*pair) causes {
	c := causes{files: map[string]func() ChangedFile{}}
	for _, name := range r.changes.paths {
		c.files[name] = sync.OnceValue(func() ChangedFile { return changedFile(r.base.Tree, r.work.Tree, name) })
	}
	c.valueFiles = sync.OnceValue(func() pathSet {
		names := pathSet{}
		for _, p := range pairs {
			names.add(p.before.valueFileNames()...)
			names.add(p.after.valueFileNames()...)
		}
		return names
	})
	return c
}

// valueFileNames returns the value files of all sources of a node, which may be nil.
func (n *node) valueFileNames() (names []string) {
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
func (c *comparison) changedFiles() (files []ChangedFile) {
	if c.Result != Changed && c.Result != Added && c.Result != Removed {
		return nil
	}
	read := pathSet{}
	for _, reader := range slices.Concat(c.pair.before.readers(), c.pair.after.readers()) {
		read.add(reader.Paths...)
	}
	for _, name := range c.changes.paths {
		if read[name] || read.covers(name) && !isDocumentation(name) && !c.causes.valueFiles()[name] {
			files = append(files, c.causes.files[name]())
		}
	}
	return files
}

func changedFile(base, work *source.Tree, name string) ChangedFile {
	file := ChangedFile{File: name, Change: manifest.Changed}
	was, errBefore := base.Lstat(name)
	is, errAfter := work.Lstat(name)
	switch {
	case errBefore != nil:
		file.Change = manifest.Added
	case errAfter != nil:
		file.Change = manifest.Removed
	case was.Mode().IsRegular() && is.Mode().IsRegular():
		before, wasText := readText(base, name)
		after, isText := readText(work, name)
		if wasText && isText {
			file.Lines, file.RemovedLines = editedLines(before, after)
		}
	}
	return file
}

// readText reports false for a file that is binary or too large. It drops carriage returns, which git can add to each
// line of a work tree.
func readText(tree *source.Tree, name string) (string, bool) {
	data, err := tree.ReadFile(name)
	if err != nil {
		return "", false
	}
	data = render.AsUTF8(data)
	return strings.ReplaceAll(string(data), "\r\n", "\n"), bytes.IndexByte(data, 0) < 0
}

// editedLines returns the new and changed lines of the second text, and the lines of the first that nothing replaces.
func editedLines(before, after string) (edited, removed []LineRange) {
	offset := 0
	oldLine, newLine := 1, 1
	for _, edit := range udiff.Lines(before, after) {
		equal := countLines(before[offset:edit.Start])
		oldLine += equal
		newLine += equal
		deleted, inserted := countLines(before[edit.Start:edit.End]), countLines(edit.New)
		if inserted > 0 {
			edited = append(edited, LineRange{From: newLine, To: newLine + inserted - 1})
		} else {
			removed = append(removed, LineRange{From: oldLine, To: oldLine + deleted - 1})
		}
		oldLine += deleted
		newLine += inserted
		offset = edit.End
	}
	return edited, removed
}

func countLines(text string) int {
	if text == "" {
		return 0
	}
	return strings.Count(strings.TrimSuffix(text, "\n"), "\n") + 1
}
