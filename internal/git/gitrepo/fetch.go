package gitrepo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	gogit "github.com/go-git/go-git/v5"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
)

const (
	maxFetch    = 1 << 30 // bytes downloaded
	maxCheckout = 1 << 30 // bytes unpacked
)

// ErrNoRevision means that the remote has no such branch, tag or commit. It also matches fs.ErrNotExist.
var ErrNoRevision error = &remoteError{text: "the repo has no such branch, tag or commit", err: fs.ErrNotExist}

// Remotes fetches remote repositories into plain folders, and never prompts. It uses the user's git settings for
// credentials, insteadOf, proxy, CA and SSH. Without git, it uses only insteadOf, URL credentials and ssh-agent.
type Remotes struct {
	options []Option
	limit   int64
	trust   fetch.Trust
}

// RemotesOption configures NewRemotes.
type RemotesOption func(*Remotes)

// WithRemotesTrust limits which URLs get the user's credentials. Only this module can make a policy.
func WithRemotesTrust(policy fetch.Trust) RemotesOption {
	return func(f *Remotes) { f.trust = policy }
}

// NewRemotes returns a Remotes with the given options.
func NewRemotes(options ...RemotesOption) *Remotes {
	f := &Remotes{limit: maxFetch}
	for _, option := range options {
		option(f)
	}
	return f
}

// Resolve returns the commit ID for an Argo CD targetRevision: HEAD (or ""), a branch, a tag, or a version range (its
// highest tag). A full commit ID is returned without a request. For any other revision, the error is ErrNoRevision.
func (f *Remotes) Resolve(ctx context.Context, url, revision string) (commit string, err error) {
	if objectID.MatchString(revision) {
		return revision, nil
	}
	err = f.connect(ctx, url, os.DevNull, func(ctx context.Context, r *Repo, remote string) error {
		_, commit, err = r.resolveRemote(ctx, remote, revision)
		return err
	})
	return commit, err
}

// Fetch writes the tree of a revision into the empty folder dir and returns the commit ID. It fetches history only if
// the server cannot send a single commit. It skips submodules and runs no filters. Like Argo CD, it rejects paths and
// symbolic links that lead outside the tree. After an error, the caller must discard dir.
func (f *Remotes) Fetch(ctx context.Context, url, revision, dir string) (commit string, err error) {
	bare, err := os.MkdirTemp(filepath.Dir(filepath.Clean(dir)), ".fetch-")
	if err != nil {
		return "", err
	}
	err = f.connect(ctx, url, bare, func(ctx context.Context, r *Repo, remote string) error {
		if _, err := gogit.Init(r.objects[0], nil); err != nil && !errors.Is(err, gogit.ErrRepositoryAlreadyExists) { // a retry
			return err
		}
		err := limitSize(ctx, bare, f.limit, func(ctx context.Context) (err error) {
			commit, err = r.fetchRevision(ctx, remote, revision)
			return err
		})
		if err != nil {
			return err
		}
		return checkout(ctx, r.objects, commit, dir)
	})
	if err = errors.Join(err, os.RemoveAll(bare)); err != nil {
		return "", err
	}
	return commit, nil
}

// remoteURL matches the supported URLs. It excludes text that git would parse as an option or run as a command (ext::).
var remoteURL = regexp.MustCompile(
	`^((https?|ssh|git)://[^/\pC-]|file:///|[\w.][\w.-]*@[A-Za-z0-9.][A-Za-z0-9.-]*:[^\pC-])\PC*$`)

// connect sets up a Repo in gitDir with the user's git settings, and then calls do(ctx, repo, url).
func (f *Remotes) connect(ctx context.Context, address, gitDir string, do func(context.Context, *Repo, string) error) error {
	if !remoteURL.MatchString(address) {
		return errors.New("unsupported URL; use https, http, ssh, git, file or user@host:path")
	}
	ctx, stop := context.WithTimeout(ctx, fetch.TimeLimit)
	defer stop()
	r := newRepo(f.options...)
	r.stallLimit = cmp.Or(r.stallLimit, fetch.SilenceLimit)
	if r.git.Run(ctx, "version") != nil { // unusable git, such as the stub on macOS
		r.git = gitcmd.Git{}
	}
	r.objects = openObjects(gitDir)
	r.git = r.git.WithEnv("GIT_DIR=" + gitDir)
	r.git.Secrets = urlmask.GitCredentials("url", address)
	if err := r.loadConfig(ctx, ""); err != nil {
		return err
	}
	// After a redirect, git would send the user's headers and credentials to an unchecked host.
	pinned := f.trust.Limited() && f.trust.Allows(address)
	if pinned {
		r.git = r.git.WithConfig("http.followRedirects=false")
	} else if f.trust.Limited() {
		if err := r.dropCredentials(address, gitDir); err != nil {
			return err
		}
	}
	r.git = r.git.WithConfig("core.hooksPath=" + os.DevNull)
	// Pass these variables to git as settings. Go honors them for all other downloads, but git may not.
	for key, variable := range map[string]string{"http.sslcainfo": "SSL_CERT_FILE", "http.sslcapath": "SSL_CERT_DIR"} {
		if path := r.env.Or(variable, ""); exists(path) && r.config.Get(key).Key == "" {
			r.git = r.git.WithConfig(key + "=" + path)
		}
	}
	var remote string
	if r.git.Found() {
		r.git, remote = hidePassword(r.git, address)
	} else {
		remote = r.rewriteURL(address, "insteadof")
	}
	switch err := do(ctx, r, remote); {
	case err == nil:
		return nil
	case pinned && redirected.MatchString(err.Error()):
		anonymous := *f
		anonymous.trust = fetch.TrustOnly(func(string) bool { return false })
		if err := anonymous.connect(ctx, address, gitDir, do); err != nil {
			return fmt.Errorf("the server redirects, so it got no credentials; use the URL that it redirects to: %w", err)
		}
		return nil
	default:
		return r.masked(err)
	}
}

// hidePassword moves the password of an HTTP URL into git's environment. A password in the URL would show in the
// process list, and git would overwrite the user's stored credentials with it.
func hidePassword(git gitcmd.Git, address string) (gitcmd.Git, string) {
	u, err := url.Parse(address)
	if err != nil || !strings.HasPrefix(u.Scheme, "http") || u.User == nil {
		return git, address
	}
	password, explicit := u.User.Password()
	login := "username=" + u.User.Username() + "\npassword=" + password
	if strings.Count(login, "\n") > 1 || strings.Contains(u.Host, "=") {
		return git, address // git rejects such a URL
	}
	if explicit { // if the URL has no password, the user's credential helpers run before ours
		git, u.User = git.WithConfig("credential.helper="), nil
	}
	helper := "credential." + u.Scheme + "://" + u.Host + `.helper=!f() { printf '%s\n' "$APL_GIT_LOGIN"; }; f`
	return git.WithEnv("APL_GIT_LOGIN=" + login).WithConfig(helper), u.String()
}

// limitSize calls download(ctx), and cancels it once the packs in dir exceed the byte limit. git has no such limit.
func limitSize(ctx context.Context, dir string, limit int64, download func(context.Context) error) error {
	ctx, stop := context.WithCancel(ctx)
	var group concurrent.Group
	group.Go(func() error {
		defer stop()
		return download(ctx)
	})
	var size int64
	for last := false; !last && size <= limit; {
		select {
		case <-ctx.Done():
			last = true
		case <-time.After(50 * time.Millisecond):
		}
		size = 0
		packs, _ := os.ReadDir(filepath.Join(dir, "objects", "pack")) // the folder may not exist yet
		for _, pack := range packs {
			if info, err := pack.Info(); err == nil {
				size += info.Size()
			}
		}
	}
	stop()
	if err := group.Wait(); size <= limit {
		return err
	}
	return fmt.Errorf("the repo is larger than %d MiB", limit>>20)
}
