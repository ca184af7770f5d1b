package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"

	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/object"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
)

// abbreviated matches the revisions that Argo CD treats as abbreviated commit IDs.
var abbreviated = regexp.MustCompile(`^[0-9a-f]{7,39}$`)

// fetchRevision fetches a revision and returns its commit. git is given either a commit ID or a ref that the remote
// lists, never arbitrary text.
func (r *Repo) fetchRevision(ctx context.Context, remote, revision string) (commit string, err error) {
	wanted := revision
	if objectID.MatchString(revision) {
		err = r.fetch(ctx, remote, 1, revision+":"+fetchedRef)
		if err != nil && !errors.Is(err, fetch.ErrStalled) { // some servers refuse a fetch by ID
			err = r.fetch(ctx, remote, 0, "+refs/heads/*:refs/heads/*", "+refs/tags/*:refs/tags/*")
		}
	} else if revision, _, err = r.resolveRemote(ctx, remote, revision); err == nil {
		wanted, err = fetchedRef, r.fetch(ctx, remote, 1, "+"+revision+":"+fetchedRef)
	}
	if err != nil {
		return "", err
	}
	id := plumbing.NewHash(wanted)
	if ref, err := r.objects[0].Reference(plumbing.ReferenceName(wanted)); err == nil {
		id = ref.Hash()
	}
	for tag := new(object.Tag); r.objects.decode(id.String(), tag) == nil; {
		id = tag.Target
	}
	if r.objects.decode(id.String(), &object.Commit{}) != nil {
		return "", ErrNoRevision
	}
	return id.String(), nil
}

// resolveRemote picks a ref as Argo CD does, but fails if the revision names a branch and a tag at different commits.
func (r *Repo) resolveRemote(ctx context.Context, remote, revision string) (ref, commit string, err error) {
	ids, err := r.listRemote(ctx, remote)
	if err != nil {
		return "", "", err
	}
	highest, _ := fetch.HighestTag(revision, maps.Keys(ids))
	revision = cmp.Or(highest, revision, "HEAD")
	for _, name := range []string{revision, branchPrefix + revision, "refs/tags/" + revision, "refs/" + revision} {
		if id := ids[name]; commit == "" {
			ref, commit = name, id
		} else if id != "" && id != commit {
			return "", "", fmt.Errorf("%q is ambiguous; use %s or %s", revision, ref, name)
		}
	}
	if commit != "" {
		return ref, commit, nil
	} else if abbreviated.MatchString(revision) {
		return "", "", fmt.Errorf("%w; abbreviated commit ids cannot be fetched: use all 40 digits", ErrNoRevision)
	}
	return "", "", ErrNoRevision
}
