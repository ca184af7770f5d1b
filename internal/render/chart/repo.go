package chart

import (
	"context"
	"path"
)

// Repo makes a git repo available on disk even if it has no chart, because value files can be in a separate repo. It
// ignores source.Path and source.Chart, and returns the same errors as Locate.
func (s *Store) Repo(ctx context.Context, source Source) (*Located, error) {
	source = Source{RepoURL: source.RepoURL, Revision: source.Revision, Path: "."}
	t, err := s.tree(ctx, reference{Source: source, trust: s.trust})
	if err != nil {
		return nil, source.explain(err)
	}
	return &Located{root: t.dir, dir: ".", origin: t.origin, note: t.note}, nil
}

// StandsIn reports whether l is a local .tgz that substitutes for the source's folder in a git repo. If so, files of
// that folder may be missing, and the rest of the repo is unavailable.
func (l *Located) StandsIn(source Source) bool {
	return source.kind() == kindGit && l.dir == "." && path.Clean(source.Path) != "."
}
