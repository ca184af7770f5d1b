package clone

import (
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

const stallLimit = 3 * time.Second

// eachProtocol runs a test over HTTP, HTTPS and SSH, with a link between the clone and its server.
func eachProtocol(t *testing.T, test func(f *fixture, link *gitserver.Link)) {
	t.Parallel()
	for _, protocol := range []string{"http", "https", "ssh"} {
		t.Run(protocol, func(t *testing.T) {
			f := start(t, gitserver.Options{TLS: protocol == "https", User: "admin", Password: password})
			if protocol == "ssh" {
				f.useSSH(t)
			}
			address, err := url.Parse(f.access.URL)
			f.check(err)
			link := gitserver.StartLink(t, address.Host)
			f.access.URL = strings.Replace(f.access.URL, address.Host, link.Address, 1)
			_, port, _ := strings.Cut(link.Address, ":")
			f.access.KnownHosts = []byte(strings.Replace(string(f.access.KnownHosts), address.Port(), port, 1))
			f.mustSync()
			test(f, link)
		})
	}
}

func (f *fixture) useSSH(t *testing.T) {
	var address string
	address, f.access.SSHKey, f.access.KnownHosts = serveSSH(t)
	f.access.URL = "ssh://git@" + address + f.server.Dir
}

// noise returns data that does not compress.
func noise(size int) string {
	data := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{}).Read(data)
	return string(data)
}

func (f *fixture) stallAfter(limit time.Duration) {
	f.stallLimit = limit
	if f.remote != nil {
		f.remote.stallLimit = limit
	}
}

// wantStall demands that a call gives up by itself. The deadline only keeps a failing test from hanging.
func (f *fixture) wantStall(call func(context.Context) error) {
	f.t.Helper()
	f.stallAfter(stallLimit)
	defer f.stallAfter(0)
	ctx, stop := context.WithTimeout(f.t.Context(), time.Minute)
	defer stop()
	err := call(ctx)
	f.wantError(err, "the git server has stalled: no progress for 3s")
	if !errors.Is(err, fetch.ErrStalled) || ctx.Err() != nil {
		f.t.Errorf("got %v, want ErrStalled before the deadline", err)
	}
}

func (f *fixture) trySync(ctx context.Context) error {
	_, err := f.Sync(ctx, f.access)
	return err
}

func (f *fixture) tryPush(ctx context.Context) error {
	_, err := f.Push(ctx, "", nil)
	return err
}

//test:race
func TestFetchStalls(t *testing.T) {
	eachProtocol(t, func(f *fixture, link *gitserver.Link) {
		f.server.Commit(f.t, "Large", files{"large": noise(1 << 20)})
		link.StallAfter(200 << 10)
		f.wantStall(f.trySync)
		link.StallAfter(-1)
		f.roundTrip("a", "the server is back")
	})
}

func TestPushStalls(t *testing.T) {
	eachProtocol(t, func(f *fixture, link *gitserver.Link) {
		f.commit("large", noise(3<<20))
		link.StallAfter(200 << 10)
		f.wantStall(f.tryPush)
		link.StallAfter(-1)
		f.roundTrip("a", "the server is back")
	})
}

// Over SSH, the client gets the keepalive packets that git sends while it waits for its own processes.
func TestKeepaliveIsNoProgress(t *testing.T) {
	part.LeaveToGate(t)
	f := start(t, gitserver.Options{})
	f.useSSH(t)
	f.mustSync()
	// This hook ends when its repository is removed.
	hang := "#!/bin/sh\nwhile test -d '" + f.server.Dir + "'; do sleep 1; done\n"
	hook := filepath.Join(f.server.Dir, "hooks", "pre-receive")
	f.check(os.WriteFile(hook, []byte(hang), 0o755))
	f.server.Git(t, "config", "receive.keepAlive", "1")
	f.commit("a", "1")
	f.wantStall(f.tryPush)

	// git takes this hook from the user's settings only.
	f.check(os.WriteFile(filepath.Join(f.server.Dir, "global"), []byte("[uploadpack]\nkeepAlive = 1\npackObjectsHook = "+hook+"\n"), 0o600))
	f.server.Commit(t, "Other", files{"other": ""})
	f.wantStall(f.trySync)
}

func TestStalledHandshakeIsClosed(t *testing.T) {
	f := start(t, gitserver.Options{})
	f.useSSH(t)
	listener := listen(t)
	f.access.URL = "ssh://" + listener.Addr().String() + "/values.git"
	r, err := f.newRemote(f.access)
	f.check(err)
	if r.endpoint.Proxy != expireAfter(connectTime+transferTime) {
		t.Fatalf("the connection does not expire: %+v", r.endpoint.Proxy)
	}
	r.endpoint.Proxy = expireAfter(time.Second)
	if _, err := r.connect(t.Context(), false); err == nil {
		t.Fatal("connected to a silent server")
	}
	conn, err := listener.Accept()
	f.check(err)
	f.check(conn.SetDeadline(time.Now().Add(10 * time.Second)))
	_, err = io.Copy(io.Discard, conn)
	f.check(errors.Join(err, conn.Close()))
}
