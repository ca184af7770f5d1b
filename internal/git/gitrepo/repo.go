// Package gitrepo reads a git work tree, commits exactly the given files, pushes, and fetches remote repositories.
//
// It uses the git binary to commit, fetch and push. Without one, it uses go-git and refuses repositories that go-git
// cannot handle; see docs/design/git.md. Paths are relative to the root of the work tree, with forward slashes.
//
// The git processes of a command inherit its lock on the clone, so the lock of a killed command lasts until they exit.
// Keepalive packets do not count as the progress of a transfer, because a server sends them even while one of its hooks
// hangs. go-git cannot interrupt an SSH handshake or write, so a hung call is left running in the background.
package gitrepo

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo/internal/gitconfig"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
)

// Repo is an open work tree with its repository. It is not safe for concurrent use.
type Repo struct {
	root, prefix string
	gitDir       string
	commonDir    string // objects and branches; differs from gitDir in a linked worktree

	env        gitconfig.Env
	environ    []string
	withoutGit bool
	detached   bool
	asGitPush  bool
	pushTries  int
	now        func() time.Time
	wait       time.Duration
	stallLimit time.Duration // See fetch.UntilStalled.

	git       gitcmd.Git
	config    gitconfig.Config
	feature   string // a repository feature that requires the git binary, or ""
	untrusted bool   // git rejects the repository because another user owns it
	locked    bool
	objects   objectStore
	commits   map[string]*snapshot
	seen      map[string]string // digests of the files that ReadFile returned, by path

	// leftOutAbove is the setting apl.maxFileSize, or 0. The controller's clone lacks the content of larger files.
	leftOutAbove int64

	// step is called before each change on disk, so that tests can fail or kill a run there.
	step func(name string) error
}

// Option configures Open.
type Option func(*Repo)

// WithEnv sets the function that looks up environment variables. The default is os.LookupEnv.
func WithEnv(lookup func(name string) (string, bool)) Option {
	return func(r *Repo) { r.env = lookup }
}

// WithEnviron sets the environment for git and for variable lookups. The default is os.Environ.
func WithEnviron(environ []string) Option {
	return func(r *Repo) {
		r.environ = environ
		r.env = func(name string) (string, bool) {
			for _, entry := range slices.Backward(environ) {
				if value, ok := strings.CutPrefix(entry, name+"="); ok {
					return value, true
				}
			}
			return "", false
		}
	}
}

// WithoutGit disables the git binary, as if it were not installed.
func WithoutGit() Option {
	return func(r *Repo) { r.withoutGit = true }
}

// WithDetached allows Save and Commit on a detached HEAD. The commit is then not on any branch.
func WithDetached() Option {
	return func(r *Repo) { r.detached = true }
}

// WithPushDefaults makes Push behave as the plugin's --push does. A branch is pushed under its own name if it has no
// upstream, or if push.default says so; that remote branch then counts as its upstream. A push that loses a race is
// rebased again, for a few minutes at most.
func WithPushDefaults() Option {
	return func(r *Repo) {
		r.asGitPush = true
		r.pushTries = maxPushTries
	}
}

func newRepo(options ...Option) *Repo {
	r := &Repo{
		env: os.LookupEnv, environ: os.Environ(), wait: 10 * time.Second, pushTries: 1,
		commits: map[string]*snapshot{}, seen: map[string]string{}, step: func(string) error { return nil },
	}
	for _, option := range options {
		option(r)
	}
	if !r.withoutGit {
		r.git = gitcmd.Find(r.env.Or("PATH", ""), r.gitEnviron(), "")
	}
	return r
}

// gitEnviron returns the environment for git. The variables that locate git's config are taken from r.env.
func (r *Repo) gitEnviron() []string {
	names := []string{"HOME", "XDG_CONFIG_HOME", "GIT_ATTR_NOSYSTEM", "GIT_CONFIG_NOSYSTEM", "GIT_CONFIG_SYSTEM",
		"GIT_CONFIG_GLOBAL", "GIT_CONFIG_PARAMETERS", "GIT_CONFIG_COUNT"}
	count, _ := strconv.ParseUint(r.env.Or("GIT_CONFIG_COUNT", ""), 10, 10) // git reports an invalid count
	for i := range count {
		names = append(names, fmt.Sprint("GIT_CONFIG_KEY_", i), fmt.Sprint("GIT_CONFIG_VALUE_", i))
	}
	environ := slices.Clone(r.environ)
	for _, name := range names {
		environ = slices.DeleteFunc(environ, func(pair string) bool { return strings.HasPrefix(pair, name+"=") })
		if value, ok := r.env(name); ok {
			environ = append(environ, name+"="+value)
		}
	}
	return environ
}

// Open opens the work tree that contains dir, and cleans up after a killed run. Commit timestamps come from now().
// Errors can wrap ErrNotRepository, ErrBare, ErrLocked, or ErrUnsupported with the name of the feature.
func Open(dir string, now func() time.Time, options ...Option) (*Repo, error) {
	r := newRepo(options...)
	r.now = now
	if err := r.open(context.Background(), dir); err != nil {
		return nil, fmt.Errorf("open repo %q: %w", dir, err)
	}
	return r, nil
}

func (r *Repo) open(ctx context.Context, dir string) error {
	if err := r.discover(dir); err != nil {
		return err
	}
	r.git.Dir, r.objects = r.root, openObjects(r.commonDir)
	if err := r.git.Run(ctx, "rev-parse", "--git-dir"); err != nil { // if git fails here, use go-git instead
		r.git, r.untrusted = gitcmd.Git{}, strings.Contains(err.Error(), "safe.directory")
	}
	configFiles, err := r.checkFormat()
	if err != nil {
		return err
	}
	head, err := r.Head()
	if err != nil {
		return err
	}
	if err := r.loadConfig(ctx, head.Branch, configFiles...); err != nil {
		return err
	}
	r.leftOutAbove, _ = strconv.ParseInt(r.config.Get("apl.maxfilesize").Value, 10, 64) // Other clones lack the setting.
	return r.recoverAtOpen(ctx)
}

// loadConfig reads the git config, and registers the credentials in it for masking.
func (r *Repo) loadConfig(ctx context.Context, branch string, files ...string) error {
	records, err := r.git.Records(ctx, nil, "config", "--list", "--show-origin", "-z")
	for ; len(records) >= 2; records = records[2:] {
		e := gitconfig.Entry{Key: records[1], Value: "true", Origin: strings.TrimPrefix(records[0], "file:")}
		if key, value, ok := strings.Cut(e.Key, "\n"); ok {
			e.Key, e.Value = key, value
		}
		r.config = append(r.config, e)
	}
	if !r.git.Found() {
		r.config, err = gitconfig.Load(r.env, r.gitDir, branch, files...)
	}
	for _, e := range r.config {
		r.git.Secrets = append(r.git.Secrets, urlmask.GitCredentials(e.Key, e.Value)...)
	}
	return err
}

// Root returns the absolute path of the work tree's root, with symbolic links resolved.
func (r *Repo) Root() string { return r.root }

// Prefix returns the opened folder relative to the root, with forward slashes. It returns "" for the root itself.
func (r *Repo) Prefix() string { return r.prefix }
