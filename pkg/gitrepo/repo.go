// Package gitrepo reads a git work tree, commits exactly the planned files or nothing, pushes, and fetches other
// repositories. It knows nothing of apps, values or Argo CD, and is the only importer of go-git.
//
// The git binary commits, fetches and pushes. Without one, go-git does so in plain repositories and refuses the rest;
// see docs/design/git.md. Paths are relative to the root of the work tree, with forward slashes.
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
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo/internal/gitconfig"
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
	now        func() time.Time
	wait       time.Duration

	git       gitcmd.Git
	config    gitconfig.Config
	feature   string // why only the git binary can read this repository, if so
	untrusted bool   // git refuses it as another user's
	locked    bool
	objects   objectStore
	commits   map[string]*snapshot
	seen      map[string]string // what ReadFile found, by path

	// step is called before each change on disk, so that tests can fail or kill a run there.
	step func(name string) error
}

// Option changes how a repo is opened.
type Option func(*Repo)

// WithEnv takes environment variables from lookup; os.LookupEnv is the default.
func WithEnv(lookup func(name string) (string, bool)) Option {
	return func(r *Repo) { r.env = lookup }
}

// WithEnviron gives git this environment, and takes environment variables from it; os.Environ is the default.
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

// WithoutGit never runs the git binary, as if there were none.
func WithoutGit() Option {
	return func(r *Repo) { r.withoutGit = true }
}

// WithDetached lets Save and Commit commit on a detached HEAD, which no branch keeps.
func WithDetached() Option {
	return func(r *Repo) { r.detached = true }
}

// WithLockWait bounds how long to wait for another process that is at work in the repo; ten seconds is the default.
func WithLockWait(wait time.Duration) Option {
	return func(r *Repo) { r.wait = wait }
}

func newRepo(options ...Option) *Repo {
	r := &Repo{
		env: os.LookupEnv, environ: os.Environ(), wait: 10 * time.Second,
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

// gitEnviron lets WithEnv decide on the variables by which git finds its configuration.
func (r *Repo) gitEnviron() []string {
	names := []string{"HOME", "XDG_CONFIG_HOME", "GIT_ATTR_NOSYSTEM", "GIT_CONFIG_NOSYSTEM", "GIT_CONFIG_SYSTEM",
		"GIT_CONFIG_GLOBAL", "GIT_CONFIG_PARAMETERS", "GIT_CONFIG_COUNT"}
	count, _ := strconv.ParseUint(r.env.Or("GIT_CONFIG_COUNT", ""), 10, 10) // git reports a bad one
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

// Open opens the work tree that holds dir, and cleans up after a killed run. It returns ErrNotRepository, ErrBare,
// ErrLocked, or ErrUnsupported with the name of a feature that cannot be read. now is the clock that dates commits.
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
	if err := r.git.Run(ctx, "rev-parse", "--git-dir"); err != nil { // a git that does not work here counts as none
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
	return r.recoverAtOpen(ctx)
}

// loadConfig reads git's settings, and learns from them which credentials to mask.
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
		r.git.Secrets = append(r.git.Secrets, redact.GitCredentials(e.Key, e.Value)...)
	}
	return err
}

// Root returns the work tree's root, an absolute path in which symbolic links are resolved.
func (r *Repo) Root() string { return r.root }

// Prefix returns the folder that was opened, relative to the root with forward slashes; "" for the root itself.
func (r *Repo) Prefix() string { return r.prefix }

// RedactURL returns text with the credentials of the URLs in it replaced.
func RedactURL(text string) string { return redact.Text(text) }
