package chart

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path"
	"path/filepath"

	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
)

// Git fetches remote repos. internal/git/gitrepo implements it.
type Git interface {
	// Resolve returns the commit of a revision on the remote: a branch, a tag, HEAD (or ""), a version range, or a full
	// commit ID, which needs no network. The error wraps fs.ErrNotExist if the remote lacks the revision, and never
	// contains credentials.
	Resolve(ctx context.Context, url, revision string) (commit string, err error)
	// Fetch writes a revision's tree to the empty folder dir and returns its commit. No symlink may lead outside dir.
	Fetch(ctx context.Context, url, revision, dir string) (commit string, err error)
}

// Store finds charts in a local folder, or downloads them from their source into a cache. It is safe for concurrent
// use, and several processes can share the cache.
type Store struct {
	folder  *Folder
	at      func(ctx context.Context, revision string) string
	cache   cache
	git     Git
	http    *http.Client
	offline bool
	hosts   func(url string) bool
	helm    helmConfig
	trust   fetch.Trust

	trees *concurrent.Cache[string, *storedTree]
	// run is for a context that has none.
	run *fetch.Run
}

// Option configures a Store.
type Option func(*Store)

// WithFolder makes the Store read every git source from dir, a local checkout, regardless of the source's repo. The
// source's path is relative to dir. A chart from a Helm repository is also read from dir, if dir has a matching version
// as a folder or a .tgz.
func WithFolder(dir string) Option {
	return func(s *Store) {
		folder := NewFolder(dir)
		s.folder = &folder
	}
}

// WithFolderAt sets a function that picks the folder from which Locate reads a git revision. It requires WithFolder.
// The function returns "" if the folder lacks the revision. The chart then comes from its source.
func WithFolderAt(at func(ctx context.Context, revision string) (dir string)) Option {
	return func(s *Store) { s.at = at }
}

// WithCache stores downloads under dir, which is created when needed. Without a cache, nothing can be downloaded.
func WithCache(dir string) Option { return func(s *Store) { s.cache = cache{dir: dir} } }

// WithGit sets the git client. Without one, fetching a git source fails with ErrUnreachable.
func WithGit(git Git) Option { return func(s *Store) { s.git = git } }

// WithOffline disables network access.
func WithOffline() Option { return func(s *Store) { s.offline = true } }

// WithHosts makes the Store offline for each repository or registry that a function does not accept.
func WithHosts(accepts func(url string) bool) Option { return func(s *Store) { s.hosts = accepts } }

// WithHelmConfig sets the paths of Helm's repositories.yaml and registry config.json. The defaults are Helm's own.
func WithHelmConfig(repositories, registry string) Option {
	return func(s *Store) { s.helm = helmConfig{repositories, registry} }
}

// WithTrust limits which URLs get the user's credentials. The git client needs the same policy.
func WithTrust(policy fetch.Trust) Option { return func(s *Store) { s.trust = policy } }

// NewStore returns a Store. It does no I/O.
func NewStore(options ...Option) *Store {
	s := &Store{http: withSafeRedirects(&http.Client{}), helm: defaultHelmConfig(), run: &fetch.Run{}}
	s.trees = &concurrent.Cache[string, *storedTree]{}
	for _, option := range options {
		option(s)
	}
	return s
}

// CacheOnly returns a Store that is offline, and otherwise the same.
func (s *Store) CacheOnly() *Store {
	offline := *s
	offline.offline = true
	return &offline
}

// Local reports whether the source's chart comes from the local folder, unless that lacks its revision.
func (s *Store) Local(source Source) bool { return s.folder != nil && source.kind() == kindGit }

// Locate makes a source's chart available on disk. Each Store resolves a branch, tag or range once, and downloads the
// result unless it is cached. An offline Store uses the last cached resolution. As in Argo CD, an exact version of a Helm
// repository or a registry needs no request once it is cached. A Store that is online replaces a damaged chart.
//
// The error wraps ErrNotFound, ErrOffline, ErrUnreachable or ErrUnfit, and never contains credentials.
func (s *Store) Locate(ctx context.Context, source Source) (found *Located, err error) {
	if folder := s.folderFor(ctx, source); folder != nil {
		found, err = s.inFolder(ctx, *folder, source)
	}
	if found == nil && err == nil {
		found, err = s.fetch(ctx, reference{Source: source, trust: s.trust})
	}
	if err != nil && source.misnamed() {
		err = fmt.Errorf("%w. The repoURL is probably wrong, because Argo CD ignores the chart field for an oci:// URL; remove oci:// from the URL, or append /%s to it", err, source.Chart)
	}
	return s.withDependencies(ctx, found, err)
}

// folderFor returns the local folder in which to look for a source, or nil.
func (s *Store) folderFor(ctx context.Context, source Source) *Folder {
	if s.at == nil || !s.Local(source) {
		return s.folder
	}
	dir := s.at(ctx, source.Revision)
	if dir == "" {
		return nil
	}
	return new(NewFolder(dir))
}

// fetch is like Locate, but ignores the local folder.
func (s *Store) fetch(ctx context.Context, source reference) (*Located, error) {
	t, err := s.tree(ctx, source)
	if err != nil {
		return nil, source.explain(err)
	}
	inside := path.Clean(source.Path)
	if source.kind() == kindHelm || source.kind() == kindOCI {
		inside = "."
	}
	if !filepath.IsLocal(filepath.FromSlash(inside)) {
		return nil, fmt.Errorf("%w: %s is outside its repo", ErrUnfit, source)
	}
	out := &Located{root: t.dir, dir: inside, origin: t.origin, note: t.note}
	if inside != "." {
		out.origin = inside + " of " + t.origin
	}
	if err := hasChart(out.root, inside); err != nil {
		return nil, source.explain(err)
	}
	return out, nil
}

// hasChart returns ErrNotFound if the given subfolder of root has no Chart.yaml.
func hasChart(root, inside string) error {
	within, err := os.OpenRoot(root)
	if err != nil {
		return fmt.Errorf("read the cache: %w", err)
	}
	defer within.Close() //nolint:errcheck // nothing was written
	_, err = within.Stat(filepath.Join(filepath.FromSlash(inside), chartutil.ChartfileName))
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return notFound("the repository has no %s (submodules are not searched)", path.Join(inside, chartutil.ChartfileName))
	case err != nil:
		return fmt.Errorf("%w: %s: %w", ErrUnfit, path.Join(inside, chartutil.ChartfileName), err)
	}
	return nil
}

// storedTree is the cache folder that a source resolved to.
type storedTree struct{ dir, origin, note string }

// tree returns the tree that holds the source's chart. Charts of the same repo and revision share a tree.
func (s *Store) tree(ctx context.Context, source reference) (*storedTree, error) {
	key := s.key(source)
	// A lookup that failed without credentials can succeed once the URL is trusted.
	attempt := fmt.Sprint(key, source.byHelm, source.trust.Allows(source.RepoURL), s.isOfflineFor(source))
	return s.trees.Try(attempt, func() (*storedTree, error) { return s.lookUp(ctx, source, key) })
}

func (s *Store) isOfflineFor(source reference) bool {
	isOtherHost := s.hosts != nil && !s.hosts(source.RepoURL)
	return s.offline || isOtherHost
}

// key returns the cache key of a source. It omits the path, so charts of one repo share a checkout.
func (s *Store) key(source reference) string {
	plain, _ := withoutUser(source.RepoURL)
	return digestOf(fmt.Appendf(nil, "%d\n%s\n%s\n%s", source.kind(), plain, source.Chart, source.Revision))
}

func (s *Store) lookUp(ctx context.Context, source reference, key string) (*storedTree, error) {
	if s.cache.dir == "" {
		return nil, fmt.Errorf("%w: no cache folder to download into", ErrUnreachable)
	}
	if s.isOfflineFor(source) {
		return s.fromCache(source, key)
	}
	if cached, err := s.fromCache(source, key); err == nil && source.isPinned() && s.cache.hasIntact(filepath.Base(cached.dir)) {
		return cached, nil
	}
	download := func(ctx context.Context) (resolved, error) { return s.download(ctx, source) }
	r, err := fetch.From(fetch.WithRun(ctx, s.run), source.server(), source.String(), download)
	if err != nil {
		return nil, err
	}
	if err := s.cache.saveRef(key, r); err != nil {
		return nil, err
	}
	return &storedTree{dir: s.cache.treeDir(r.Tree), origin: r.Origin}, nil
}

func (s *Store) download(ctx context.Context, source reference) (resolved, error) {
	switch source.kind() {
	case kindHelm:
		return s.fromHelm(ctx, source)
	case kindOCI, kindArtifact:
		return s.fromRegistry(ctx, source)
	default:
		return s.fromGit(ctx, source.Source)
	}
}

// fromCache returns the tree that the source last resolved to, or ErrOffline.
func (s *Store) fromCache(source reference, key string) (*storedTree, error) {
	r, ok, err := s.cache.loadRef(key)
	if err != nil {
		return nil, err
	}
	if !ok && source.kind() == kindGit && isCommit(source.Revision) {
		r, ok = resolved{Tree: gitTree(source.Revision), Origin: gitOrigin(source.Source, source.Revision), Fixed: true}, true
	}
	if !ok || !s.cache.has(r.Tree) {
		return nil, ErrOffline
	}
	out := &storedTree{dir: s.cache.treeDir(r.Tree), origin: r.Origin}
	if !r.Fixed && !source.isPinned() {
		out.note = fmt.Sprintf("using the cached copy of %s (%s)", source, r.Origin)
	}
	return out, nil
}
