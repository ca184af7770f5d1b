package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	gogit "github.com/go-git/go-git/v5"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/filemode"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// ErrRevision means that a revision is invalid, is missing from this clone, or has no common ancestor with HEAD.
var ErrRevision = errors.New("cannot compare the revision with HEAD")

// ChangedSince returns the sorted files that changed since the merge base of HEAD and the revision. It looks at the
// work tree under the given paths, including uncommitted and ignored files, and ignores line endings. A bad revision
// returns ErrRevision.
func (r *Repo) ChangedSince(ctx context.Context, revision string, paths ...string) ([]string, error) {
	candidates := listing{}
	for _, path := range paths {
		files, err := r.List(path)
		if err != nil {
			return nil, err
		}
		for _, file := range files {
			candidates[file] = entry{}
		}
	}
	base, err := r.mergeBase(ctx, revision)
	if err != nil {
		return nil, err
	}
	before, err := r.tree(ctx, base)
	for path, e := range before {
		if within(path, paths) {
			candidates[path] = e
		}
	}
	known := folders{}
	var changed []string
	for _, path := range candidates.paths() {
		now, _, failed := r.read(known, path)
		was, readable := candidates[path], failed == nil && !now.Delete
		if was.mode == filemode.Symlink {
			to, failed := os.Readlink(filepath.Join(r.root, path))
			now.Data, readable = []byte(filepath.ToSlash(to)), failed == nil
		}
		if !readable || !was.hasContent(now.Data) && !was.hasContent(yamltext.LF(now.Data)) {
			changed = append(changed, path)
		}
	}
	return changed, err
}

func (r *Repo) mergeBase(ctx context.Context, revision string) (base string, err error) {
	var commit string
	head, err := r.Head()
	switch {
	case err != nil:
	case head.Commit == "":
		return "", fmt.Errorf("%w: HEAD has no commit yet", ErrRevision)
	case revision == "" || strings.HasPrefix(revision, "-"):
		return "", fmt.Errorf("%w: invalid revision %q; use a branch, tag or commit", ErrRevision, revision)
	case !r.git.Found():
		commit, base, err = r.mergeBaseWithGoGit(revision, head.Commit)
	default:
		if commit, _ = r.git.Line(ctx, "rev-parse", "-q", "--verify", revision+"^{commit}"); commit != "" { // "" fails below
			base, err = r.git.Line(ctx, "merge-base", commit, head.Commit)
		}
	}
	const inCI = " (in CI: fetch-depth: 0)"
	switch err = cmp.Or(err, ctx.Err()); {
	case err != nil:
		return "", fmt.Errorf("look up %q: %w", revision, err)
	case commit == "":
		return "", fmt.Errorf("%w: %q not found in this clone; fetch it"+inCI, ErrRevision, revision)
	case base == "":
		return "", fmt.Errorf("%w: %q and HEAD have no common ancestor; fetch more history"+inCI, ErrRevision, revision)
	}
	return base, nil
}

func (r *Repo) mergeBaseWithGoGit(revision, head string) (commit, base string, err error) {
	repo := &gogit.Repository{Storer: r.objects[0]}
	id, err := repo.ResolveRevision(plumbing.Revision(revision))
	if err != nil {
		return "", "", nil //nolint:nilerr // go-git does not distinguish a missing revision from a malformed one
	}
	theirs, errTheirs := repo.CommitObject(*id)
	ours, err := repo.CommitObject(plumbing.NewHash(head))
	if err = cmp.Or(errTheirs, err); err != nil {
		return "", "", err
	}
	if bases, _ := ours.MergeBase(theirs); len(bases) > 0 { // an error means that a shallow clone lacks the base
		base = bases[0].Hash.String()
	}
	return id.String(), base, nil
}
