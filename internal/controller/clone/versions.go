package clone

import (
	"context"
	"errors"
	"path"
	"strings"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"
	"github.com/go-git/go-git/v5/plumbing/object"
)

// Versions implements commit.History. It follows first parents.
func (c *Clone) Versions(ctx context.Context, folder string) (map[string][]string, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	id, err := c.head()
	if err != nil {
		return nil, err
	}
	versions := map[string][]string{}
	commit, err := object.GetCommit(c.store, id)
	for err == nil && !commit.Hash.IsZero() && ctx.Err() == nil {
		var parent *object.Commit
		if parent, err = commit.Parent(0); errors.Is(err, object.ErrParentNotFound) || errors.Is(err, plumbing.ErrObjectNotFound) {
			parent = &object.Commit{} // the history, or the clone, ends here
		} else if err != nil {
			break
		}
		err = c.diff("", folder, [2]plumbing.Hash{commit.TreeHash, parent.TreeHash}, func(file string) {
			versions[file] = append(versions[file], commit.Hash.String())
		})
		commit = parent
	}
	return versions, errors.Join(err, ctx.Err())
}

// diff calls changed for each file below folder in which two trees at dir differ. A zero tree is empty.
func (c *Clone) diff(dir, folder string, trees [2]plumbing.Hash, changed func(file string)) error {
	if trees[0] == trees[1] || dir != "" && !strings.HasPrefix(folder+"/", dir+"/") && !strings.HasPrefix(dir, folder+"/") {
		return nil
	}
	type entry struct {
		name  string
		isDir bool
	}
	entries := map[entry][2]plumbing.Hash{}
	for side, id := range trees {
		if id.IsZero() {
			continue
		}
		tree, err := object.GetTree(c.store, id)
		if err != nil {
			return err
		}
		for _, e := range tree.Entries {
			key := entry{e.Name, e.Mode == filemode.Dir}
			ids := entries[key]
			ids[side] = e.Hash
			entries[key] = ids
		}
	}
	for e, ids := range entries {
		if e.isDir {
			if err := c.diff(path.Join(dir, e.name), folder, ids, changed); err != nil {
				return err
			}
		} else if file := path.Join(dir, e.name); ids[0] != ids[1] && strings.HasPrefix(file, folder+"/") {
			changed(file)
		}
	}
	return nil
}
