package gitrepo

import (
	"bytes"
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// state is a snapshot of HEAD, the index and the work tree, read for a set of changes.
type state struct {
	*Repo
	head      Head
	committed listing
	index     index
	targets   []target
	converted map[string]conversion
}

func (r *Repo) readState(ctx context.Context, changes []Change) (s *state, err error) {
	s = &state{Repo: r}
	if s.head, err = r.Head(); err != nil {
		return nil, err
	}
	var reads concurrent.Group
	reads.Go(func() (err error) {
		s.committed, err = r.tree(ctx, s.head.Commit)
		return err
	})
	reads.Go(func() (err error) {
		if s.targets, err = r.readTargets(ctx, changes); err != nil {
			return err
		}
		if s.index, err = r.readIndex(ctx); err != nil {
			return err
		}
		s.converted, err = r.conversions(ctx, s.paths(nil), s.index.files)
		return err
	})
	return s, reads.Wait()
}

// paths returns the paths of the targets that the match function accepts. A nil function accepts all targets.
func (s *state) paths(match func(target) bool) (paths []string) {
	for _, t := range s.targets {
		if match == nil || match(t) {
			paths = append(paths, t.Path)
		}
	}
	return paths
}

func (s *state) isNew(t target) bool { return !t.Delete && s.index.files[t.Path].id == "" }

// staged returns the index entry of a path. It treats the empty entry from git add -N as absent.
func (s *state) staged(path string) entry {
	if e := s.index.files[path]; s.committed[path].id != "" || !e.hasContent(nil) {
		return e
	}
	return entry{}
}

// matches reports whether the entry has the blob that git would store for the file. It is false if a filter fails.
func (s *state) matches(ctx context.Context, e entry, file Change) bool {
	switch c := s.converted[file.Path]; {
	case file.Delete || e.id == "":
		return file.Delete && e.id == ""
	case e.hasContent(file.Data):
		return true
	case !c.filtered:
		return c.why != "" && e.hasContent(yamltext.LF(file.Data))
	}
	// Try both directions: an encrypting clean filter may not be deterministic, and some filters cannot smudge.
	if data, err := s.readBlob(ctx, file.Path, e.id, true); err == nil && bytes.Equal(data, file.Data) {
		return true
	}
	id, err := s.git.WithInput(string(file.Data)).Line(ctx, "hash-object", "--stdin", "--path="+file.Path)
	return err == nil && id == e.id
}

func (s *state) dirty(ctx context.Context) []string {
	return s.paths(func(t target) bool {
		committed, staged := s.committed[t.Path], s.staged(t.Path)
		switch {
		case s.index.unmerged[t.Path]:
			return true
		case staged.id != committed.id && !s.matches(ctx, staged, t.Change):
			return !t.equal(t.old) || !s.matches(ctx, committed, t.Change) // dirty, unless the change is a no-op
		case t.old.Delete:
			return !t.Delete && committed.id != ""
		case !t.Delete && yamltext.SameText(t.old.Data, t.Data), committed.hasContent(yamltext.LF(t.old.Data)):
			return false
		case s.converted[t.Path].filtered && s.index.raw[t.Path].matchesStat(t.info): // no git binary: trust size and mtime
			return false
		}
		return !s.matches(ctx, committed, t.old)
	})
}
