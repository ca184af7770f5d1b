package clone

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"strconv"
	"strings"

	"github.com/go-git/go-git/v5/config"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/format/index"
	"github.com/go-git/go-git/v5/plumbing/object"
)

// noConversion overrides .gitattributes, because the work tree holds each blob as it is stored. It keeps the filter
// attribute, so that gitrepo refuses to commit plaintext to a file that git would encrypt.
const noConversion = "* -text -ident -working-tree-encoding\n"

// checkout makes the work tree, the index and the branch equal to a commit. It writes only the files that differ.
func (c *Clone) checkout(id plumbing.Hash) error {
	commit, err := object.GetCommit(c.store, id)
	if err != nil {
		return err
	}
	missing := map[string]object.TreeEntry{}
	if err := c.list(commit.TreeHash, "", missing); err != nil {
		return err
	}
	staged := &index.Index{Version: 2}
	for name, e := range missing {
		if e.Mode != filemode.Dir {
			staged.Entries = append(staged.Entries, &index.Entry{Name: name, Mode: e.Mode, Hash: e.Hash})
		}
	}
	root, err := os.OpenRoot(c.dir)
	if err != nil {
		return err
	}
	defer root.Close() //nolint:errcheck // closing a folder loses no data
	if err := c.sweep(missing); err != nil {
		return err
	}
	for name, e := range missing {
		if err := c.write(root, name, e); err != nil {
			return err
		}
	}
	settings, branch := config.NewConfig(), c.remote.branch
	settings.Raw.SetOption("core", "", "filemode", "false") // file modes come from the index, not from disk
	settings.Raw.SetOption("apl", "", "maxFileSize", strconv.FormatInt(c.maxFileSize, 10))
	settings.Remotes["origin"] = &config.RemoteConfig{Name: "origin", URLs: []string{c.remote.url}}
	settings.Branches[branch.Short()] = &config.Branch{Name: branch.Short(), Remote: "origin", Merge: branch}
	return cmp.Or(c.store.SetConfig(settings), c.store.SetIndex(staged),
		root.MkdirAll(".git/info", 0o700), root.WriteFile(".git/info/attributes", []byte(noConversion), 0o600),
		c.store.SetReference(plumbing.NewHashReference(branch, id)),
		c.store.SetReference(plumbing.NewSymbolicReference(plumbing.HEAD, branch)))
}

// list adds the files and folders of a git tree to the entries map.
func (c *Clone) list(id plumbing.Hash, prefix string, entries map[string]object.TreeEntry) error {
	tree, err := object.GetTree(c.store, id)
	if err != nil {
		return err
	}
	for _, e := range tree.Entries {
		name := prefix + e.Name
		if !fs.ValidPath(name) || strings.Contains(e.Name, "/") || strings.EqualFold(e.Name, ".git") {
			return fmt.Errorf("git does not allow the path %q; remove it from the branch", name)
		}
		if entries[name] = e; e.Mode == filemode.Dir {
			if err := c.list(e.Hash, name+"/", entries); err != nil {
				return err
			}
		}
	}
	return nil
}

// sweep deletes each file in the work tree that differs from its entry in the map, or has none. It removes the entries
// of up-to-date files from the map, which leaves the files that must be written.
func (c *Clone) sweep(entries map[string]object.TreeEntry) error {
	files := os.DirFS(c.dir)
	return fs.WalkDir(files, ".", func(name string, found fs.DirEntry, err error) error {
		switch e := entries[name]; {
		case err != nil, name == ".":
			return err
		case name == ".git":
			return fs.SkipDir
		case found.IsDir() && e.Mode == filemode.Dir, found.Type().IsRegular() && e.Mode.IsFile() && c.hasBlob(files, name, e):
			delete(entries, name)
			return nil
		}
		if err := os.RemoveAll(path.Join(c.dir, name)); err != nil || !found.IsDir() {
			return err
		}
		return fs.SkipDir
	})
}

func (c *Clone) hasBlob(files fs.FS, name string, e object.TreeEntry) bool {
	info, err := fs.Stat(files, name)
	if err != nil || info.Size() > c.maxFileSize {
		return false
	}
	data, err := fs.ReadFile(files, name)
	return err == nil && e.Mode != filemode.Symlink && plumbing.ComputeHash(plumbing.BlobObject, data) == e.Hash
}

func (c *Clone) write(root *os.Root, name string, e object.TreeEntry) error {
	if !e.Mode.IsFile() { // a submodule is an empty folder
		return root.MkdirAll(name, 0o700)
	}
	if err := root.MkdirAll(path.Dir(name), 0o700); err != nil {
		return err
	}
	blob, err := object.GetBlob(c.store, e.Hash)
	if errors.Is(err, plumbing.ErrObjectNotFound) && c.leftOut {
		return c.writePlaceholder(root, name)
	}
	if err != nil {
		return err
	}
	data, err := object.NewFile(name, e.Mode, blob).Contents()
	if err != nil {
		return err
	}
	if e.Mode == filemode.Symlink {
		return root.Symlink(data, name)
	}
	return root.WriteFile(name, []byte(data), 0o600)
}

// writePlaceholder writes a sparse file in place of a large one. gitrepo refuses to read or replace it, because it is
// larger than apl.maxFileSize. Without it, a large file of custom values would count as missing.
func (c *Clone) writePlaceholder(root *os.Root, name string) error {
	file, err := root.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(file.Truncate(c.maxFileSize+1), file.Close())
}
