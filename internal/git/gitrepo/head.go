package gitrepo

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"

	"github.com/go-git/go-git/v5/plumbing"
)

// Head is the branch and commit that HEAD points to.
type Head struct {
	Branch string // short name, like "main"; "" when HEAD is detached
	Commit string // commit ID; "" when the branch has no commits yet
}

const branchPrefix = "refs/heads/"

var objectID = regexp.MustCompile(`^([0-9a-f]{40}|[0-9a-f]{64})$`)

// Head reads the current HEAD.
func (r *Repo) Head() (Head, error) {
	data, err := os.ReadFile(filepath.Join(r.gitDir, "HEAD"))
	name := strings.TrimSpace(strings.TrimPrefix(string(data), "ref:"))
	if r.usesReftable() {
		if name, err = r.git.Line(context.Background(), "symbolic-ref", "-q", "HEAD"); name == "" && err == nil {
			name, err = r.readRef("HEAD")
		}
	}
	branch, isBranch := strings.CutPrefix(name, branchPrefix)
	switch {
	case err != nil:
		return Head{}, fmt.Errorf("read HEAD: %w", err)
	case objectID.MatchString(name):
		return Head{Commit: name}, nil
	case !isBranch || !isRef(name):
		return Head{}, errors.New("read HEAD: not a branch or commit id")
	}
	id, err := r.readRef(name)
	return Head{Branch: branch, Commit: id}, err
}

func (r *Repo) usesReftable() bool { return r.feature != "" && isDir(r.commonDir+"/reftable") }

func isRef(name string) bool { return plumbing.ReferenceName(name).Validate() == nil }

// readRef returns the commit of a ref, or "" if the ref does not exist. It rejects an empty ref file, which a crash can
// leave. go-git would read such a file as a branch without commits, and the next commit would start a new history.
func (r *Repo) readRef(name string) (string, error) {
	if r.usesReftable() {
		return r.git.Line(context.Background(), "rev-parse", "-q", "--verify", name)
	}
	loose := filepath.Join(r.commonDir, name)
	data, err := os.ReadFile(loose)
	id := strings.TrimSpace(string(data))
	if errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOTDIR) || err != nil && isDir(loose) {
		data, err = os.ReadFile(filepath.Join(r.commonDir, "packed-refs"))
		before, _, found := bytes.Cut(data, []byte(" "+name+"\n"))
		if !found {
			return "", ignoreMissing(err)
		}
		id = string(before[bytes.LastIndexByte(before, '\n')+1:])
	}
	if strings.HasPrefix(id, "ref:") {
		return "", unsupported(name+", which is a symbolic reference", "check out the branch it points to")
	} else if !objectID.MatchString(id) {
		return "", fmt.Errorf("read %s: %w; run git fsck", name, cmp.Or(err, errors.New("invalid commit id")))
	}
	return id, nil
}
