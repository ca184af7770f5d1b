package gitrepo

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"io/fs"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"
)

// Change is the desired state of one file. Path is relative to the work tree's root. Nil Data writes an empty file.
type Change struct {
	Path string
	Data []byte
	// Delete removes the file and any parent folders that become empty. Data is ignored.
	Delete bool
}

func (c Change) equal(other Change) bool {
	return c.Delete == other.Delete && (c.Delete || bytes.Equal(c.Data, other.Data))
}

// digest returns the SHA-256 of the content, or "" for a deletion.
func (c Change) digest() string {
	if c.Delete {
		return ""
	}
	return fmt.Sprintf("%x", sha256.Sum256(c.Data))
}

const maxPath = 4096 // PATH_MAX on Linux

// sortChanges returns the changes sorted by path, or ErrUnsafePath if a path is invalid or two paths collide.
func sortChanges(changes []Change) ([]Change, error) {
	list := slices.SortedFunc(slices.Values(changes), func(a, b Change) int { return strings.Compare(a.Path, b.Path) })
	files := make(map[string]bool, len(list))
	for _, c := range list {
		if err := checkPath(c.Path); err != nil {
			return nil, err
		}
		if isRuleFile(c.Path) {
			return nil, fmt.Errorf("%w: %q configures git; edit it by hand", ErrUnsafePath, c.Path)
		}
		for at := c.Path; at != "."; at = parent(at) {
			if files[at] {
				return nil, fmt.Errorf("%w: %q would be written twice, or as both file and folder", ErrUnsafePath, at)
			}
		}
		files[c.Path] = true
	}
	return list, nil
}

// isRuleFile reports whether p is a file that configures git, like .gitignore. Such a file must not change together
// with the files that it affects.
func isRuleFile(p string) bool {
	return slices.Contains([]string{attributesFile, ignoreFile, ".gitmodules"}, canonicalName(path.Base(p)))
}

// checkPath returns ErrUnsafePath unless a path is relative, clean, portable and outside .git.
func checkPath(p string) error {
	switch {
	case len(p) > maxPath:
		return fmt.Errorf("%w: %q... is longer than %d bytes", ErrUnsafePath, p[:64], maxPath)
	case !utf8.ValidString(p) || strings.ContainsFunc(p, func(r rune) bool { return r < ' ' || r == 0x7f || r == '\\' }):
		return fmt.Errorf("%w: %q contains a non-portable character", ErrUnsafePath, p)
	case !filepath.IsLocal(filepath.FromSlash(p)):
		return fmt.Errorf("%w: %q is outside the work tree", ErrUnsafePath, p)
	case p == "." || !fs.ValidPath(p):
		return fmt.Errorf("%w: %q is not a clean path", ErrUnsafePath, p)
	case slices.ContainsFunc(strings.Split(p, "/"), isDotGit):
		return fmt.Errorf("%w: %q goes through the .git folder", ErrUnsafePath, p)
	}
	return nil
}

func isDotGit(name string) bool {
	return slices.Contains([]string{dotGit, "git~1"}, canonicalName(name))
}

// canonicalName normalizes a file name as a file system might. HFS+ ignores some characters. NTFS ignores trailing
// dots, spaces and streams. Both ignore case. See git's verify_dotfile, is_hfs_dotgit and is_ntfs_dotgit.
func canonicalName(part string) string {
	part = strings.Map(func(r rune) rune {
		switch {
		case 0x200c <= r && r <= 0x200f, 0x202a <= r && r <= 0x202e, 0x206a <= r && r <= 0x206f, r == 0xfeff:
			return -1
		}
		return r
	}, part)
	part, _, _ = strings.Cut(part, ":")
	return strings.ToLower(strings.TrimRight(part, " ."))
}

// parent returns the folder of a path, or "." at the root.
func parent(p string) string { return cmp.Or(p[:max(0, strings.LastIndexByte(p, '/'))], ".") }

// foldersOf returns all parent folders of the paths, including the root.
func foldersOf(paths []string) folders {
	dirs := folders{}
	for _, p := range paths {
		for dir := parent(p); !dirs[dir]; dir = parent(dir) {
			dirs[dir] = true
		}
	}
	return dirs
}

// within reports whether p equals one of the paths or is below one of them.
func within(p string, paths []string) bool {
	return slices.ContainsFunc(paths, func(other string) bool { return p == other || strings.HasPrefix(p, other+"/") })
}
