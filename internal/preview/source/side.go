package source

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Side is the base or the work tree.
type Side struct {
	Tree *Tree // this repo, as this side has it
	repo *Repo
	// revision is the commit that Argo CD sees for Tree.
	revision string

	// original is the side that With was called on, or nil.
	original *Side

	located      concurrent.Cache[string, *located]
	buildOptions concurrent.Cache[struct{}, kustomize.Flags]
}

// Own reports whether a source is read from s.Tree: it is this repo, on the branch that the change is for.
func (s *Side) Own(url, revision string) bool {
	branch := s.repo.Branch(url, revision)
	return branch != "" && s.repo.target.includes(branch)
}

// Resembles reports whether a URL ends in the name of the clone's folder or of a remote, as for a mirror or fork.
func (s *Side) Resembles(url string) bool {
	same := func(other string) bool { return path.Base(repoID(other)) == path.Base(repoID(url)) }
	return same(filepath.ToSlash(s.repo.Root)) || slices.ContainsFunc(s.repo.own.remotes, same)
}

// IsMapped reports whether --repo-map names another clone for a URL.
func (s *Side) IsMapped(url string) bool { return s.repo.mapped[repoID(url)] != nil }

// Files returns a repo at a revision: s.Tree, a commit of a clone on this machine, or a tree in the cache.
func (s *Side) Files(ctx context.Context, url, revision string) (*Tree, error) {
	return s.files(ctx, MayFetch, url, revision)
}

func (s *Side) files(ctx context.Context, mode Mode, url, revision string) (*Tree, error) {
	if s.Own(url, revision) {
		return s.Tree, nil
	}
	revision = cmp.Or(s.repo.Branch(url, revision), revision) // The HEAD of this clone is not the server's.
	local := s.repo.cloneOf(url, revision)
	if local != nil {
		if t, err := local.at(ctx, revision); t != nil || err != nil {
			return t, err
		}
	}
	t, err := s.repo.download(ctx, mode, url, revision)
	if local != nil && errors.Is(err, ErrUnavailable) && !s.repo.fetches(mode) {
		cause := fmt.Errorf("the revision %s is %w in the clone %s", argocd.ShortRevision(revision), ErrUnavailable, local.git.Dir)
		return nil, finding.WithNext(cause, "run git fetch --tags there, or pass --fetch")
	}
	return t, err
}

// cloneOf returns the clone to look for a revision in, or nil. --charts is used for a tag or commit of any repo,
// but for a branch only if a remote matches: every repo has a main.
func (r *Repo) cloneOf(url, revision string) *clone {
	switch mapped := r.mapped[repoID(url)]; {
	case r.own.is(url):
		return r.own
	case mapped != nil || r.charts == nil || strings.HasPrefix(url, "oci://"):
		return mapped
	}
	if ref, isBranch := r.charts.resolve(revision); r.charts.is(url) || ref != "" && !isBranch {
		return r.charts
	}
	return nil
}

// download returns a repo from the cache, which it fills if Fetch is set.
func (r *Repo) download(ctx context.Context, mode Mode, url, revision string) (*Tree, error) {
	src := chart.Source{RepoURL: url, Revision: revision}
	if _, host, _ := parseURL(url); host == "" {
		if !r.fetches(mode) || !r.trusts(url) {
			cause := fmt.Errorf("%s is %w, because the plugin does not read file:// URLs by itself", urlmask.URL(url), ErrUnavailable)
			return nil, finding.WithNext(cause, "pass --repo-map URL=DIR")
		}
		if strings.HasPrefix(url, "/") {
			src.RepoURL = "file://" + url
			r.Trust(src.RepoURL)
		}
	}
	found, err := r.storeFor(mode).Repo(ctx, src)
	if err != nil {
		return nil, r.explain(err, src)
	}
	if fetch.IsExactVersion(argocd.ShortRevision(revision)) { // Such a tag rarely moves, so its copy is no warning.
		return r.folder(found.Dir(), "")
	}
	return r.folder(found.Dir(), found.Note())
}

func (r *Repo) folder(dir, note string) (*Tree, error) {
	return r.folders.Try(dir+"\x00"+note, func() (*Tree, error) {
		t, err := folderTree(dir)
		t.note = note
		return t, err
	})
}

// explain wraps ErrUnavailable around an error of the store that Argo CD need not have, and adds the next step.
func (r *Repo) explain(err error, src chart.Source) error {
	name, url := urlmask.URL(src.RepoURL), src.RepoURL
	kind, next := "repos", finding.Advice("--repo-map URL=DIR")
	if src.Chart != "" {
		name = phrase.Named("chart", src.Chart) + " of " + name
		kind, next = "charts", "--charts DIR"
		if !strings.Contains(url, "://") {
			url = "oci://" + url
		}
	}
	switch {
	case errors.Is(err, chart.ErrOffline):
		cause := fmt.Errorf("%s at %s is %w", name, argocd.ShortRevision(src.Revision), ErrNotFetched)
		return needsFetch(kind, cause, "pass --fetch or "+next)
	case errors.Is(err, chart.ErrUnreachable) && !r.trusts(url):
		return fmt.Errorf("%w: %w (this host is new in the change, so no credentials were sent to it; pass %s)", ErrUnavailable, err, next)
	case errors.Is(err, chart.ErrUnreachable), commitID.MatchString(src.Revision): // Argo CD can fetch a short ID
		return fmt.Errorf("%w: %w", ErrUnavailable, err)
	}
	return err
}
