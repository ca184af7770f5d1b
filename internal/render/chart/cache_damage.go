package chart

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// checksum returns a digest of the files in a tree's folder. A checkout can be large, so only its names and sizes count.
func checksum(tree, dir string) (string, error) {
	isCheckout := strings.HasPrefix(tree, gitTree(""))
	files := os.DirFS(dir)
	sum := sha256.New()
	err := fs.WalkDir(files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		info, err := entry.Info()
		if err != nil {
			return err
		}
		var content []byte
		if !isCheckout && info.Mode().IsRegular() {
			content, err = fs.ReadFile(files, name)
		}
		_, _ = fmt.Fprintf(sum, "%q %d %s\n", name, info.Size(), digestOf(content)) // A hash takes all.
		return err
	})
	return fmt.Sprintf("%x", sum.Sum(nil)), err
}

func (c cache) checksumFile(tree string) string { return filepath.Join(c.dir, "sums", tree) }

// saveChecksum records the files of a new tree, which are still in a temporary folder.
func (c cache) saveChecksum(tree, dir string) error {
	sum, err := checksum(tree, dir)
	if err != nil {
		return fmt.Errorf("read the chart cache: %w", err)
	}
	return c.withFile([]byte(sum), func(file string) error { return os.Rename(file, c.checksumFile(tree)) })
}

// hasIntact is like has, for a caller that can download the tree again. It removes a tree whose files have changed. A tree
// that an older release has stored has no checksum, and counts as intact.
func (c cache) hasIntact(tree string) bool {
	if !c.has(tree) {
		return false
	}
	recorded, err := os.ReadFile(c.checksumFile(tree))
	if err != nil {
		return true
	}
	if sum, err := checksum(tree, c.treeDir(tree)); err == nil && sum == string(recorded) {
		return true
	}
	c.discard(tree)
	return false
}

// discard removes a tree in one step, with the summaries that may have been made of its damaged files. Errors come up again
// when the new tree is stored.
func (c cache) discard(tree string) {
	dir, err := c.tempDir()
	if err != nil {
		return
	}
	_ = os.Rename(c.treeDir(tree), filepath.Join(dir, "tree"))
	_ = os.Rename(filepath.Join(c.dir, "summaries"), filepath.Join(dir, "summaries"))
	_ = os.RemoveAll(dir)
}
