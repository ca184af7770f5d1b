package chart

import (
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"time"
)

// cache stores content-addressed trees, and the tree that each reference last resolved to. A tree is written under tmp/
// and then renamed, so readers never see a partial tree. No lock is needed: if two processes write the same tree, the
// first rename wins.
//
//	trees/git-<commit>      a checkout
//	trees/sha256-<digest>   an unpacked package
//	trees/files-<digest>    a pull from an OCI registry
//	refs/<digest>.json      a resolved reference
//	sums/<tree>             the checksum of a tree's files
//	summaries/              what package render has found in each package
//	tmp/                    unfinished writes
type cache struct{ dir string }

// resolved is the result of resolving a reference.
type resolved struct {
	Tree   string `json:"tree"`
	Origin string `json:"origin"` // for display, without credentials
	// Fixed is true if the reference is immutable: a commit or a digest.
	Fixed bool `json:"fixed,omitempty"`
}

// treeName matches valid tree names. A ref file with any other name in it is ignored.
var treeName = regexp.MustCompile(`^(?:git|sha256|files)-[0-9a-f]{40,64}$`)

// staleAfter is the age at which an entry in tmp/ is assumed to belong to a killed process.
const staleAfter = 24 * time.Hour

func (c cache) treeDir(tree string) string { return filepath.Join(c.dir, "trees", tree) }

func (c cache) has(tree string) bool {
	info, err := os.Stat(c.treeDir(tree))
	return treeName.MatchString(tree) && err == nil && info.IsDir()
}

// tempDir creates a private folder under tmp/. The caller must remove it.
func (c cache) tempDir() (string, error) {
	for _, name := range []string{"tmp", "trees", "refs", "sums"} {
		if err := os.MkdirAll(filepath.Join(c.dir, name), 0o700); err != nil {
			return "", fmt.Errorf("create the chart cache: %w", err)
		}
	}
	dir, err := os.MkdirTemp(filepath.Join(c.dir, "tmp"), "")
	if err != nil {
		return "", fmt.Errorf("create a folder in the chart cache: %w", err)
	}
	c.sweep(dir)
	return dir, nil
}

// sweep removes stale entries from tmp/, ignoring errors. The argument is a new folder, whose mtime serves as "now".
func (c cache) sweep(fresh string) {
	now, err := os.Stat(fresh)
	if err != nil {
		return
	}
	entries, err := os.ReadDir(filepath.Join(c.dir, "tmp"))
	if err != nil {
		return
	}
	for _, entry := range entries {
		if info, err := entry.Info(); err == nil && now.ModTime().Sub(info.ModTime()) > staleAfter {
			_ = os.RemoveAll(filepath.Join(c.dir, "tmp", entry.Name()))
		}
	}
}

// fill calls write(dir) with an empty folder, and then stores that folder under the tree name that the call returned.
func (c cache) fill(write func(dir string) (tree string, err error)) error {
	dir, err := c.tempDir()
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)              //nolint:errcheck // sweep does it later
	target := filepath.Join(dir, "tree") // the write function may put temporary files in the parent folder
	if err := os.Mkdir(target, 0o700); err != nil {
		return fmt.Errorf("create a folder in the chart cache: %w", err)
	}
	tree, err := write(target)
	if err != nil {
		return err
	}
	if err := c.saveChecksum(tree, target); err != nil {
		return err
	}
	if err := os.Rename(target, c.treeDir(tree)); err != nil && !c.has(tree) {
		return fmt.Errorf("put %s into the chart cache: %w", tree, err)
	}
	return nil
}

// withFile writes data to a temporary file, and passes the file's path to the callback.
func (c cache) withFile(data []byte, use func(file string) error) error {
	dir, err := c.tempDir()
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir) //nolint:errcheck // sweep does it later
	file := filepath.Join(dir, "file")
	if err := os.WriteFile(file, data, 0o600); err != nil {
		return fmt.Errorf("write to the chart cache: %w", err)
	}
	return use(file)
}

func (c cache) saveRef(key string, r resolved) error {
	data, _ := json.Marshal(r) // strings and a boolean always encode
	return c.withFile(data, func(file string) error { return os.Rename(file, c.refFile(key)) })
}

// loadRef returns what a reference last resolved to. A corrupt file counts as missing.
func (c cache) loadRef(key string) (r resolved, ok bool, err error) {
	data, err := os.ReadFile(c.refFile(key))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return resolved{}, false, fmt.Errorf("read the chart cache: %w", err)
	}
	ok = json.Unmarshal(data, &r) == nil && treeName.MatchString(r.Tree)
	return r, ok, nil
}

func (c cache) refFile(key string) string { return filepath.Join(c.dir, "refs", key+".json") }

func digestOf(data []byte) string { return fmt.Sprintf("%x", sha256.Sum256(data)) }
