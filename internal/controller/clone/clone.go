package clone

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/go-git/go-billy/v5/osfs"
	"github.com/go-git/go-git/v5/plumbing"
	"github.com/go-git/go-git/v5/plumbing/cache"
	"github.com/go-git/go-git/v5/plumbing/object"
	"github.com/go-git/go-git/v5/plumbing/revlist"
	"github.com/go-git/go-git/v5/storage/filesystem"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
)

const (
	depth = 1000 // the number of commits to clone
	// maxUpdates is the number of fetches and commits after which Sync clones again. That bounds packs and loose objects.
	maxUpdates = 100
	// maxGrowth is the number of bytes in later fetches after which Sync clones again.
	maxGrowth = 128 << 20
	// maxFileSize is the size above which a file is left out of the clone. An object of Kubernetes has at most 1.5 MB.
	maxFileSize = 16 << 20
	// maxDecoded is the number of commits, and of trees, that are kept in memory. One comparison reads about eight.
	maxDecoded = 64
)

var errNotSynced = errors.New("the values repo is not cloned yet")

// Clone is a clone of one branch. It is safe for concurrent use, but Sync invalidates the result of Open.
type Clone struct {
	dir string
	now func() time.Time

	maxFileSize int64
	stallLimit  time.Duration // Only tests set it; see fetch.UntilStalled.

	mu      sync.Mutex
	remote  *remote
	base    plumbing.Hash // the remote's head at the last Sync or Push; zero if the folder is unusable
	updates int
	growth  int64
	leftOut bool // a fetch has left out a large file
	store   *filesystem.Storage
	reader  *gitrepo.Repo // used by FileAt; does not see packs that arrive after it is opened
	log     *filelog.Log
}

// New returns a clone in dir, which must be empty or hold an earlier Clone. The now function provides commit times.
func New(dir string, now func() time.Time) *Clone {
	return &Clone{dir: filepath.Clean(dir), now: now, maxFileSize: maxFileSize}
}

// Tip returns the remote's head. It fetches nothing, and does not wait for other calls.
func (c *Clone) Tip(ctx context.Context, a Access) (commit string, err error) {
	r, err := c.newRemote(a)
	if err != nil {
		return "", err
	}
	s, err := r.connect(ctx, false)
	if err != nil {
		return "", err
	}
	defer s.close()
	return s.head.String(), nil
}

// Sync resets the branch, the index and the work tree to the remote's head, and returns that commit. Later calls of
// Push and Contains reuse the given Access.
func (c *Clone) Sync(ctx context.Context, a Access) (commit string, err error) {
	r, err := c.newRemote(a)
	if err != nil {
		return "", err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if head, _ := c.head(); head != c.base {
		c.updates++ // count the unpushed commit that Sync is about to drop
	}
	grown := c.updates >= maxUpdates || c.growth > maxGrowth
	fresh := c.base.IsZero() || grown || r.url != c.remote.url || r.branch != c.remote.branch
	err = c.sync(ctx, r, fresh)
	if err != nil && !fresh && c.base.IsZero() && !errors.Is(err, fetch.ErrStalled) {
		err = c.sync(ctx, r, true) // the folder may be damaged
	}
	if err != nil {
		return "", err
	}
	return c.base.String(), nil
}

// sync updates the clone. If connecting fails, the clone is unchanged. After any other error, c.base is zero.
func (c *Clone) sync(ctx context.Context, r *remote, fresh bool) error {
	s, err := r.connect(ctx, false)
	if err != nil {
		return err
	}
	defer s.close()
	have := c.base
	c.remote, c.base, c.reader = r, plumbing.ZeroHash, nil
	if fresh {
		have = plumbing.ZeroHash
		c.updates = 0
		c.growth = 0
		c.leftOut = false
		c.resetLog()
		if err := c.empty(); err != nil {
			return err
		}
	}
	c.store = filesystem.NewStorage(osfs.New(filepath.Join(c.dir, ".git")), cache.NewObjectLRU(8*cache.MiByte))
	if err := c.store.Init(); err != nil {
		return err
	}
	if s.head != have {
		if err := c.fetch(ctx, s, have); err != nil {
			return err
		}
	}
	if err := c.checkout(s.head); err != nil {
		return fmt.Errorf("check out %.10s in %s: %w", s.head, c.dir, err)
	}
	c.base = s.head
	return nil
}

// empty deletes an earlier clone, but never a user's files. A marker file identifies a clone. The marker is outside the
// folder, so that it remains if the process is killed while deleting.
func (c *Clone) empty() error {
	mark := c.dir + ".clone"
	if _, err := os.Stat(mark); err != nil {
		if entries, _ := os.ReadDir(c.dir); len(entries) > 0 {
			return fmt.Errorf("%s holds other files than the controller's clone; pass another --work-dir", c.dir)
		}
	}
	return errors.Join(os.RemoveAll(c.dir), os.MkdirAll(c.dir, 0o700), os.WriteFile(mark, nil, 0o600))
}

// Renew makes the next Sync clone again, which frees the space that earlier fetches and commits take.
func (c *Clone) Renew() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.updates = maxUpdates
}

// Open returns the work tree. It commits as apl-controller, and ignores the machine's git config.
func (c *Clone) Open() (*gitrepo.Repo, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.open()
}

func (c *Clone) open() (*gitrepo.Repo, error) {
	if c.base.IsZero() {
		return nil, errNotSynced
	}
	if _, err := os.Stat(filepath.Join(c.dir, ".git", "HEAD")); err != nil {
		return nil, err // without this check, gitrepo would search the parent folders for a repository
	}
	return gitrepo.Open(c.dir, c.now, gitrepo.WithoutGit(), gitrepo.WithEnviron([]string{
		"GIT_CONFIG_NOSYSTEM=1", "GIT_ATTR_NOSYSTEM=1", "GIT_AUTHOR_NAME=apl-controller", "GIT_COMMITTER_NAME=apl-controller",
		"GIT_AUTHOR_EMAIL=" + c.remote.email, "GIT_COMMITTER_EMAIL=" + c.remote.email,
	}))
}

// Push pushes a commit, or HEAD if commit is "". It ignores the list of input files, and fails whenever the remote's
// head has moved since the last Sync or Push. If the reply is lost, it succeeds if the remote has the commit. All errors
// wrap gitrepo.ErrNotPushed, even if the outcome is not known.
func (c *Clone) Push(ctx context.Context, commit string, _ []string) (pushed gitrepo.Pushed, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	id, err := c.head()
	if commit != "" {
		id = plumbing.NewHash(commit)
	}
	if err == nil {
		pushed.Upstream = gitrepo.Upstream{Remote: "origin", Branch: c.remote.branch.Short(), URL: c.remote.url}
		if pushed.Commit, pushed.Already = id.String(), id == c.base; !pushed.Already {
			err = c.push(ctx, id)
		}
	}
	if err != nil && !errors.Is(err, gitrepo.ErrNotPushed) {
		return pushed, fmt.Errorf("%w: %w", gitrepo.ErrNotPushed, err)
	}
	return pushed, err
}

func (c *Clone) push(ctx context.Context, id plumbing.Hash) error {
	c.updates++
	objects, err := c.newObjects(id)
	if err != nil {
		return fmt.Errorf("read the commits from %.10s to %.10s: %w", c.base, id, err)
	}
	s, err := c.remote.connect(ctx, true)
	if err != nil {
		return err
	}
	defer s.close()
	if s.head != c.base {
		return fmt.Errorf("%s has new commits", c.remote.url)
	}
	isAnswered, err := s.push(ctx, c.store, c.remote.branch, id, objects)
	if err != nil && !isAnswered {
		return c.confirm(ctx, id, c.remote.explain(err))
	}
	if err != nil {
		return c.remote.explain(err)
	}
	c.base = id
	return nil
}

// confirm looks at the remote after a push without an answer. It returns nil if the remote has the commit.
func (c *Clone) confirm(ctx context.Context, id plumbing.Hash, failure error) error {
	ctx, stop := context.WithTimeout(ctx, cmp.Or(c.stallLimit, connectTime))
	defer stop()
	unconfirmed := gitcmd.UnconfirmedPushError{
		Err: fmt.Errorf("%w (the remote may have commit %.10s already)", failure, id), Matches: gitrepo.ErrNotPushed,
	}
	s, err := c.remote.connect(ctx, false)
	if err != nil {
		return unconfirmed
	}
	s.close()
	hasArrived, err := c.contains(ctx, s.head.String(), id.String())
	switch {
	case err != nil:
		return unconfirmed
	case !hasArrived:
		return failure
	}
	c.base = id
	return nil
}

// newObjects returns the objects that a commit adds to base. It fails unless the commit descends from base.
func (c *Clone) newObjects(id plumbing.Hash) ([]plumbing.Hash, error) {
	var commits, trees []plumbing.Hash
	commit, err := object.GetCommit(c.store, id)
	for ; err == nil && commit.Hash != c.base; commit, err = commit.Parent(0) {
		commits, trees = append(commits, commit.Hash), append(trees, commit.TreeHash)
	}
	if err != nil {
		return nil, err
	}
	objects, err := revlist.Objects(c.store, trees, []plumbing.Hash{commit.TreeHash})
	return append(commits, objects...), err
}

func (c *Clone) head() (plumbing.Hash, error) {
	if c.base.IsZero() {
		return c.base, errNotSynced
	}
	ref, err := c.store.Reference(c.remote.branch)
	if err != nil {
		return plumbing.ZeroHash, err
	}
	return ref.Hash(), nil
}
