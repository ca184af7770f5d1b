package source

import (
	"context"
	"crypto/sha1"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
)

// workTree returns the files that git add -A would commit, or only the staged ones. It stores the changed ones as blobs.
func (c *clone) workTree(ctx context.Context, temp string, o Options) (*Tree, error) {
	git := c.git
	if o.IndexFile != "" {
		git = git.WithEnv("GIT_INDEX_FILE=" + o.IndexFile)
	}
	args := []string{"ls-files", "-z", "-t", "--stage"}
	if !o.Staged {
		args = append(args, "--modified", "--others", "--exclude-standard")
	}
	records, err := git.Records(ctx, nil, args...)
	if err != nil {
		return nil, err
	}
	files, changed := make(map[string]entry, len(records)), map[string]bool{}
	for _, record := range records { // "? PATH", or "TAG MODE ID STAGE\tPATH"
		tag, rest, _ := strings.Cut(record, " ")
		if tag == "?" {
			changed[strings.TrimSuffix(rest, "/")] = true
			continue
		}
		head, name, _ := strings.Cut(rest, "\t")
		files[name] = entry{kindOf(head), head[len("100644 ") : len(head)-len(" 0")]}
		if tag == "C" || tag == "M" { // changed, deleted or in conflict
			changed[name] = true
		}
	}
	if err := c.addChanged(ctx, files, changed, temp); err != nil {
		return nil, fmt.Errorf("read the work tree: %w", err)
	}
	return newTree(files, c.read), nil
}

// addChanged updates the entries of the changed paths. git converts their line endings, as it does for a commit.
func (c *clone) addChanged(ctx context.Context, files map[string]entry, changed map[string]bool, temp string) error {
	var names []string
	var input strings.Builder
	for name := range changed {
		delete(files, name)
		info, err := c.work.Lstat(name)
		from := name
		switch {
		case errors.Is(err, fs.ErrPermission):
			return err
		case err != nil: // deleted, or behind a link that leaves the repo
			continue
		case info.IsDir():
			if head, err := gitcmd.FindReader(filepath.Join(c.git.Dir, name)).Line(ctx, "--git-dir=.git", "rev-parse", "HEAD"); err == nil {
				files[name] = entry{submodule, head}
			}
			continue
		case info.Mode().Type() == fs.ModeSymlink: // hash-object would follow it
			target, err := c.work.Readlink(name)
			from = filepath.Join(temp, fmt.Sprint("link-", len(names)))
			if err := errors.Join(err, os.WriteFile(from, []byte(filepath.ToSlash(target)), 0o600)); err != nil {
				return err
			}
		case !info.Mode().IsRegular():
			continue
		case info.Size() > maxFile:
			files[name] = entry{id: tooLarge}
			continue
		}
		names, files[name] = append(names, name), entry{kind: info.Mode().Type()}
		input.WriteString(quote(from) + "\n")
	}
	if names == nil {
		return nil
	}
	git := c.git.WithConfig("core.safecrlf=false", "core.looseCompression=0").WithInput(input.String())
	out, err := git.Output(ctx, "hash-object", "-w", "--stdin-paths")
	for i, id := range strings.Fields(out) {
		files[names[i]] = entry{files[names[i]].kind, id}
	}
	return err
}

// checkedOut returns the content of a regular file in the work tree, or nil.
func (c *clone) checkedOut(name string) []byte {
	if c.work == nil {
		return nil
	}
	f, err := c.work.OpenFile(name, os.O_RDONLY|syscall.O_NONBLOCK, 0) // a pipe must not block
	if err != nil {
		return nil
	}
	defer f.Close() //nolint:errcheck // nothing was written
	info, err := f.Stat()
	if err != nil || !info.Mode().IsRegular() || info.Size() > maxFile {
		return nil
	}
	data := make([]byte, info.Size())
	n, _ := io.ReadFull(f, data) // the caller checks the content
	return data[:n]
}

// blobID returns git's ID of a file in a SHA-1 repo.
func blobID(data []byte) string {
	sum := sha1.New()
	fmt.Fprintf(sum, "blob %d\x00", len(data))
	sum.Write(data)
	return hex.EncodeToString(sum.Sum(nil))
}

// quote quotes a path as git does.
func quote(name string) string {
	return `"` + strings.NewReplacer(`\`, `\\`, `"`, `\"`, "\n", `\n`).Replace(name) + `"`
}
