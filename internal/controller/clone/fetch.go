package clone

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/go-git/go-git/v5/plumbing"
)

// fetch adds the session's head to the clone. The have argument is a local commit, or zero for a new clone.
func (c *Clone) fetch(ctx context.Context, s *session, have plumbing.Hash) error {
	c.updates++
	c.reader = nil
	if c.store.HasEncodedObject(s.head) == nil {
		return nil
	}
	err := c.fetchPack(ctx, s, s.head, have, false)
	if !errors.Is(err, errNoBase) {
		return err
	}
	// A small file is a delta on a large one, which was dropped as it came. That is rare, so it may cost a second download.
	again, err := c.remote.connect(ctx, false)
	if err != nil {
		return err
	}
	defer again.close()
	return c.fetchPack(ctx, again, s.head, have, true)
}

func (c *Clone) fetchPack(ctx context.Context, s *session, want, have plumbing.Hash, keepLarge bool) error {
	file, err := os.CreateTemp(filepath.Join(c.dir, ".git", "objects", "pack"), "tmp_pack_")
	if err != nil {
		return fmt.Errorf("store the fetched commits: %w", err)
	}
	defer discard(file)
	p := &pack{file: file, maxSize: c.maxFileSize, keepLarge: keepLarge}
	err = s.fetch(ctx, c.store, p, want, have)
	if err == nil {
		err = p.addTo(ctx, c.store)
	}
	_, onDisk := errors.AsType[*fs.PathError](err)
	switch {
	case onDisk:
		return fmt.Errorf("store the fetched commits: %w", err)
	case errors.Is(err, errNoBase):
		return fmt.Errorf("fetch %s: %w; repack the repository on the server", c.remote.url, err)
	case err != nil:
		return fmt.Errorf("fetch %w", c.remote.explain(err))
	}
	if !have.IsZero() {
		c.growth += p.stored
	}
	c.leftOut = c.leftOut || slices.ContainsFunc(p.entries, p.isLarge)
	return nil
}
