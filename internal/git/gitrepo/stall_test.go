package gitrepo

import (
	"context"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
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

func stallAfter(limit time.Duration) Option { return func(r *Repo) { r.stallLimit = limit } }

// wantStall demands that a call gives up by itself. The deadline only keeps a failing test from hanging.
func wantStall(t *testing.T, reason string, call func(context.Context) error) {
	t.Helper()
	ctx, stop := context.WithTimeout(t.Context(), time.Minute)
	defer stop()
	wantError(t, reason, call(ctx), fetch.ErrStalled)
}

func TestSilentServerStalls(t *testing.T) {
	part.LeaveToGate(t)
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
			repo := openTest(t, l.Repo, append(test.options, stallAfter(2*time.Second))...)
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

func TestSilentHookIsNoStall(t *testing.T) {
	part.LeaveToGate(t)
	l := newLinked(t)
	hook("pre-push", "sleep 2")(t, l.Repo)
	repo := openTest(t, l.Repo, stallAfter(time.Second))
	_, err := repo.Push(t.Context(), save(t, repo, map[string]string{"env/a": "2\n"}), nil)
	wantError(t, "a hook may be silent for longer than a server", err, nil)
}
