package source

import (
	"bytes"
	"cmp"
	"maps"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// With returns a copy of the tree in which the given files have the given content. A file takes the place of a link of
// the same name. It is left out if a file or link has the name of a folder above it.
func (t *Tree) With(files map[string][]byte) *Tree {
	if len(files) == 0 {
		return t
	}
	replaced := map[string]entry{}
	maps.Copy(replaced, t.replaced)
	contents := make(map[string][]byte, len(files))
	hasSamePaths := true
	for name, data := range files {
		old, exists := t.file(name)
		hasSamePaths = hasSamePaths && exists && old.kind != submodule
		data = t.asStored(name, data)
		replaced[name] = entry{id: blobID(data)}
		contents[name] = bytes.Clone(data)
	}
	read := func(name string, e entry) ([]byte, error) {
		if data, ok := contents[name]; ok {
			return data, nil
		}
		return t.read(name, e)
	}
	if hasSamePaths {
		return &Tree{files: t.files, replaced: replaced, paths: t.paths, folders: t.folders, read: read, note: t.note}
	}
	entries := maps.Clone(t.files)
	maps.Copy(entries, replaced)
	overlaid := newTree(entries, read)
	overlaid.note = t.note
	return overlaid
}

// without returns a copy of the tree that does not have the given files.
func (t *Tree) without(names []string) *Tree {
	entries := maps.Clone(t.files)
	maps.Copy(entries, t.replaced)
	for _, name := range names {
		delete(entries, name)
	}
	rest := newTree(entries, t.read)
	rest.note = t.note
	return rest
}

// asStored returns a new text of a file with LF, if git stores the file with LF. The text then has CRLF from a checkout with
// core.autocrlf, and Argo CD will not see those line endings.
func (t *Tree) asStored(name string, data []byte) []byte {
	if !bytes.Contains(data, []byte("\r\n")) {
		return data
	}
	if stored := t.Peek(name); bytes.Contains(stored, []byte("\n")) && !bytes.Contains(stored, []byte("\r\n")) {
		return yamltext.LF(data)
	}
	return data
}

// With returns a side that is like s, but in which the given files have the given content.
func (s *Side) With(files map[string][]byte) *Side {
	return &Side{Tree: s.Tree.With(files), repo: s.repo, revision: s.revision, original: cmp.Or(s.original, s)}
}
