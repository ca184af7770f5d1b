package gitrepo

import (
	"context"
	"math/rand/v2"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/git/stall"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

// linked is a clone whose server is behind a link.
type linked struct {
	remote
	server *gitserver.Server
	link   *gitserver.Link
	url    string
}

func newLinked(t *testing.T) linked {
	t.Helper()
	t.Parallel()
	l := linked{remote: newRemote(t), server: gitserver.Start(t, gitserver.Options{})}
	address, err := url.Parse(l.server.URL)
	if err != nil {
		t.Fatal(err)
	}
	l.link = gitserver.StartLink(t, address.Host)
	l.url = "http://" + l.link.Address + address.Path
	l.Git(t, "remote", "set-url", "origin", l.url)
	l.Git(t, "push", "-q", "origin", "main")
	return l
}

// noise returns data that does not compress.
func noise(size int) string {
	data := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{}).Read(data)
	return string(data)
}

// wantStall demands that a call gives up by itself. The deadline only keeps a failing test from hanging.
func wantStall(t *testing.T, reason string, call func(context.Context) error) {
	t.Helper()
	ctx, stop := context.WithTimeout(stall.WithLimit(t.Context(), 2*time.Second), time.Minute)
	defer stop()
	wantError(t, reason, call(ctx), stall.ErrStalled)
}

func TestSilentServerStalls(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		protocol string
		options  []Option
	}{
		"HTTP":            {protocol: "http"},
		"HTTPS":           {protocol: "https"},
		"SSH":             {protocol: "ssh"},
		"HTTP by go-git":  {protocol: "http", options: []Option{WithoutGit()}},
		"HTTPS by go-git": {protocol: "https", options: []Option{WithoutGit()}},
	} {
		t.Run(name, func(t *testing.T) {
			l := newLinked(t)
			l.link.StallAfter(0)
			address := strings.Replace(l.url, "http", test.protocol, 1)
			setConfig("remote.origin.url", address, "core.sshCommand", "sleep 60 #", "ssh.variant", "ssh")(t, l.Repo)
			repo := openTest(t, l.Repo, test.options...)
			save(t, repo, map[string]string{"env/a": "2\n"})
			wantStall(t, "the push", func(ctx context.Context) error {
				_, err := repo.Push(ctx, "", nil)
				return err
			})
			wantStall(t, "the listing", func(ctx context.Context) error {
				_, _, err := repo.Unpushed(ctx, "env")
				return err
			})
		})
	}
}

func TestDownloadStalls(t *testing.T) {
	t.Parallel()
	bothWays(t, func(t *testing.T, way Option) {
		l := newLinked(t)
		commit := l.server.Commit(t, "Large", map[string]string{"large": noise(1200 << 10)})
		remotes := NewRemotes(WithRemotesEnviron(l.Environ()))
		remotes.options = append(remotes.options, way)
		l.link.StallAfter(200 << 10)
		wantStall(t, "the server stops in the middle of the pack", func(ctx context.Context) error {
			_, err := remotes.Fetch(ctx, l.url, "main", t.TempDir())
			return err
		})

		l.link.StallAfter(-1)
		l.link.Throttle(100 << 10)
		ctx := stall.WithLimit(t.Context(), 10*time.Second)
		found, err := openTest(t, l.Repo, way).Contains(ctx, commit, l.at(t))
		if err != nil || !found {
			t.Errorf("a download that takes longer than the limit: %t, %v", found, err)
		}
	})
}

// The pack is several times the size of the kernel's buffers, whose content counts as sent.
func TestLargeUploadStalls(t *testing.T) {
	t.Parallel()
	bothWays(t, func(t *testing.T, way Option) {
		l := newLinked(t)
		l.Commit(t, map[string]string{"large": noise(16 << 20)})
		repo := openTest(t, l.Repo, way)
		l.link.StallAfter(200 << 10)
		wantStall(t, "the server stops reading the pack", func(ctx context.Context) error {
			_, err := repo.Push(ctx, "", nil)
			return err
		})

		l.link.StallAfter(-1)
		l.link.Throttle(800 << 10)
		pushed, err := repo.Push(stall.WithLimit(t.Context(), 15*time.Second), "", nil)
		if err != nil || pushed.Commit != l.server.Head(t) {
			t.Errorf("an upload that takes longer than the limit: %+v, %v", pushed, err)
		}
	})
}

func TestSilentHookIsNoStall(t *testing.T) {
	l := newLinked(t)
	hook("pre-push", "sleep 2")(t, l.Repo)
	repo := openTest(t, l.Repo)
	_, err := repo.Push(stall.WithLimit(t.Context(), time.Second), save(t, repo, map[string]string{"env/a": "2\n"}), nil)
	wantError(t, "a hook may be silent for longer than a server", err, nil)
}
