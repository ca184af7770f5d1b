package chart

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
)

// commitID matches a full commit ID, the only immutable kind of revision.
var commitID = regexp.MustCompile(`^[0-9a-f]{40}(?:[0-9a-f]{24})?$`)

func isCommit(revision string) bool { return commitID.MatchString(revision) }

func gitTree(commit string) string { return "git-" + commit }

func gitOrigin(source Source, commit string) string {
	return fmt.Sprintf("%s at commit %.12s", redacted(source.RepoURL), commit)
}

// fromGit resolves a source's revision, and fetches it unless it is cached.
func (s *Store) fromGit(ctx context.Context, source Source) (resolved, error) {
	if s.git == nil {
		return resolved{}, fmt.Errorf("%w: fetching from git is not enabled", ErrUnreachable)
	}
	commit, err := s.git.Resolve(ctx, source.RepoURL, source.Revision)
	if err == nil && !s.cache.hasIntact(gitTree(commit)) {
		err = s.cache.fill(func(dir string) (string, error) {
			// The branch may have moved since Resolve, so use the fetched commit.
			if commit, err = s.git.Fetch(ctx, source.RepoURL, source.Revision, dir); err == nil && !isCommit(commit) {
				err = errors.New("git returned no commit id")
			}
			return gitTree(commit), err
		})
	}
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return resolved{}, notFound("%w", err)
	case err != nil:
		return resolved{}, fmt.Errorf("%w: %w", ErrUnreachable, err)
	}
	return resolved{Tree: gitTree(commit), Origin: gitOrigin(source, commit), Fixed: isCommit(source.Revision)}, nil
}
