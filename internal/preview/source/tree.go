package source

import (
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	maxFile   = 10 << 20
	maxLinks  = 40      // in one path
	maxLinked = 100_000 // entries that one walk reaches through links

	submodule = fs.ModeDir | fs.ModeIrregular
	tooLarge  = "large" // in place of the ID of an uncommitted file
)

var (
	errTooLarge  = fmt.Errorf("%w: the file is larger than %d MiB", ErrUnavailable, maxFile>>20)
	errSubmodule = finding.WithNext(fmt.Errorf("%w: git submodules are not read", ErrUnavailable), "use the submodule's repo as the source")
	errOutside   = errors.New("the path leads outside the repo")
	errLinks     = errors.New("too many symbolic links")
)

// entry is a file, a link, a folder or a submodule. The ID is git's; a Tree of a plain folder has none.
type entry struct {
	kind fs.FileMode
	id   string
}

// Tree is the files of a repo at one revision. It follows symbolic links only inside the repo, and refuses files over
// 10 MiB. It implements fs.ReadFileFS, fs.ReadDirFS, fs.StatFS and fs.ReadLinkFS.
type Tree struct {
	// files can be shared with other trees. An entry in replaced takes the place of the one of the same name in files.
	files, replaced map[string]entry

	paths   []string
	folders map[string][]string // the paths in each folder
	read    func(name string, e entry) ([]byte, error)
	note    string

	// These caches are keyed by the folder of a chart.
	chartKeys, usedChartKeys concurrent.Cache[string, string]
	chartFolders, chartPaths concurrent.Cache[string, []string]
}

func newTree(files map[string]entry, read func(string, entry) ([]byte, error)) *Tree {
	t := &Tree{files: files, folders: map[string][]string{".": nil}, read: read}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if !fs.ValidPath(name) || name == "." || !t.add(name) {
			delete(files, name)
		} else if files[name].kind != submodule {
			t.paths = append(t.paths, name)
		}
	}
	return t
}

// add enters a path in its folder. It returns false if a file or link has taken the place of a folder above it.
func (t *Tree) add(name string) bool {
	dir := path.Dir(name)
	if _, known := t.folders[dir]; !known {
		if _, isFile := t.files[dir]; isFile || !t.add(dir) {
			return false
		}
	}
	t.folders[dir] = append(t.folders[dir], name)
	return true
}

// Paths returns every file and symbolic link, sorted.
func (t *Tree) Paths() []string { return slices.Clone(t.paths) }

func (t *Tree) entry(name string) (entry, bool) {
	if _, ok := t.folders[name]; ok {
		return entry{kind: fs.ModeDir}, true
	}
	return t.file(name)
}

// file returns the entry of a file, a link or a submodule.
func (t *Tree) file(name string) (entry, bool) {
	if e, isReplaced := t.replaced[name]; isReplaced {
		return e, true
	}
	e, ok := t.files[name]
	return e, ok
}

// resolve follows the links in a path, and returns the path and entry that it ends at.
func (t *Tree) resolve(name string) (string, entry, error) { return t.follow(name, func(string) {}) }

// RealPath returns a path without its symbolic links. It returns a path that leads nowhere as it is.
func (t *Tree) RealPath(name string) string {
	resolved, _, _ := t.resolve(name)
	return cmp.Or(resolved, name)
}

// follow is like resolve, and also passes on each link that it follows.
func (t *Tree) follow(name string, link func(path string)) (string, entry, error) {
	if e, ok := t.entry(name); ok && e.kind != fs.ModeSymlink {
		return name, e, nil
	}
	at, e, links := ".", entry{kind: fs.ModeDir}, 0
	for rest := name; rest != ""; {
		if e.kind == submodule {
			return "", e, errSubmodule
		}
		part, after, _ := strings.Cut(rest, "/")
		next := path.Join(at, part)
		if next == ".." || path.IsAbs(name) {
			return "", e, errOutside
		}
		found, ok := t.entry(next)
		switch {
		case !ok || !e.kind.IsDir():
			return "", e, fs.ErrNotExist
		case found.kind != fs.ModeSymlink:
			at, e, rest = next, found, after
			continue
		case links == maxLinks:
			return "", e, errLinks
		}
		link(next)
		target, err := t.read(next, found)
		if err != nil || path.IsAbs(string(target)) {
			return "", e, cmp.Or(err, errOutside)
		}
		rest, links = string(target)+"/"+after, links+1
	}
	return at, e, nil
}

// walk visits the files at or below a path, through links. It passes each under the name that leads to it, with its
// real path or with the reason why it has none.
func (t *Tree) walk(name string, visit func(name, real string, e entry, err error) error) error {
	left := maxLinked
	var walk func(name, at string, above []string) error
	walk = func(name, at string, above []string) error {
		real, e, err := t.resolve(at)
		if real != name {
			left--
		}
		switch {
		case left < 0:
			return errLinks
		case e.kind == submodule:
			err = errSubmodule
		case slices.Contains(above, real):
			err = errLinks
		}
		if err != nil || !e.kind.IsDir() {
			return visit(name, real, e, err)
		}
		for _, child := range t.folders[real] {
			if err := walk(path.Join(name, path.Base(child)), child, append(above, real)); err != nil {
				return err
			}
		}
		return nil
	}
	return walk(name, name, nil)
}

// Escapes reports whether a path is a symbolic link that leads out of the repo. Argo CD then refuses the whole repo.
func (t *Tree) Escapes(name string) bool {
	target, err := t.ReadLink(name)
	return err == nil && (path.IsAbs(target) || !fs.ValidPath(path.Join(path.Dir(name), target)))
}

// Digest identifies the names and content of files and folders, through links. A missing path has a digest too.
func (t *Tree) Digest(paths ...string) string { return t.digestWithout(nil, paths) }

func (t *Tree) digestWithout(leftOut map[string]bool, paths []string) string {
	sum := sha256.New()
	for _, name := range paths {
		err := t.walk(path.Clean(name), func(name, real string, e entry, err error) error {
			if leftOut[name] {
				return nil
			}
			if err == nil && e.id == "" {
				var data []byte
				data, err = t.read(real, e)
				e.id = blobID(data)
			}
			fmt.Fprint(sum, name, "\x00", e.id, "\x00", err, "\x00")
			return nil
		})
		fmt.Fprintln(sum, err)
	}
	return fmt.Sprintf("%x", sum.Sum(nil))
}
