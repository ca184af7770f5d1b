package repotree

import (
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// follow resolves a symbolic link among the value files, because Argo CD reads value files through links. It returns
// nil for any other entry, and for a link that is broken, absolute, or points outside the work tree.
func (t *Tree) follow(name string, entry fs.DirEntry) fs.FileInfo {
	below, ok := strings.CutPrefix(name, layout.ValuesDir+"/")
	if !ok || entry.Type()&fs.ModeSymlink == 0 {
		return nil
	}
	written, _ := fs.ReadLink(t.root.FS(), name) // if the link cannot be read, Stat below fails too
	target := path.Join(path.Dir(name), written)
	root, _ := filepath.Abs(t.Dir)
	root, _ = filepath.EvalSymlinks(root)
	if resolved, err := filepath.EvalSymlinks(filepath.Join(root, name)); err == nil {
		target, _ = filepath.Rel(root, resolved)
		target = filepath.ToSlash(target)
	}
	if !filepath.IsLocal(target) || target == "." || slices.Contains(strings.Split(strings.ToLower(target), "/"), ".git") {
		return nil
	}
	t.Links[name] = target
	info, err := t.root.Stat(name)
	if err != nil || info.IsDir() && strings.Count(below, "/") > 1 { // the depth limit also stops link cycles
		return nil
	}
	return info
}

// WithLinks returns the selected paths, plus the links that point to them.
func (t *Tree) WithLinks(paths []string) []string {
	for link, target := range t.Links {
		if slices.ContainsFunc(paths, func(p string) bool { return Covers(p, target) || Covers(target, p) }) {
			paths = append(paths, link)
		}
	}
	return paths
}

// Covers reports whether the path p is the given file or one of its parent folders.
func Covers(p, file string) bool { return p == "." || strings.HasPrefix(file+"/", p+"/") }
