package clone

import (
	"context"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"encoding/pem"
	"errors"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/knownhosts"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

func (f *fixture) refuses(text string, edit func(*Access)) {
	f.t.Helper()
	a := f.access
	edit(&a)
	_, err := f.Tip(f.t.Context(), a)
	f.wantError(err, text)
}

func (f *fixture) wantNoPasswordOnDisk() {
	f.t.Helper()
	f.check(filepath.WalkDir(filepath.Dir(f.dir), func(path string, _ fs.DirEntry, err error) error {
		if data, _ := os.ReadFile(path); strings.Contains(string(data), "otter") || strings.Contains(path, "known_hosts") {
			f.t.Errorf("%s holds credentials", path)
		}
		return err
	}))
}

func withUser(address string, user *url.Userinfo) string {
	return strings.Replace(address, "://", "://"+user.String()+"@", 1)
}

func TestPassword(t *testing.T) {
	f := start(t, gitserver.Options{User: "admin", Password: password})
	f.access.Username, f.access.Password, f.access.URL = "", "", withUser(f.server.URL, url.UserPassword("admin", password))
	f.roundTrip("a", "the login is in the URL")
	f.wantNoPasswordOnDisk()

	f.server.SetPassword("otter 2")
	f.refuses("refused the login", func(*Access) {})
	f.commit("a", "with the old password")
	_, err := f.Push(t.Context(), "", nil)
	f.wantError(err, "refused the login")
	f.access.Username, f.access.Password = "admin", "otter 2"
	f.roundTrip("a", "the Secret's keys win")

	f.refuses("repository not found", func(a *Access) { a.URL += "x" })
	f.refuses("not a branch name", func(a *Access) { a.Branch = "a..b" })
	f.refuses("has a query", func(a *Access) { a.URL += "?token=otter" })
	f.refuses("unescaped credentials", func(a *Access) { a.URL = f.server.URL + "/otter@127.0.0.1/values.git" })
	f.refuses("not an HTTP", func(a *Access) { a.URL = strings.Replace(f.server.URL, "://", "://admin:otter/x@", 1) })
	f.refuses("not an HTTP", func(a *Access) { a.URL = f.server.Dir })
}

func TestToken(t *testing.T) {
	f := start(t, gitserver.Options{User: "otter-token"})
	f.access.Username, f.access.Password = "", "otter-token"
	f.roundTrip("a", "the token is the password")
	f.access.Password, f.access.URL = "", withUser(f.server.URL+"/", url.User("otter-token"))
	f.roundTrip("a", "the token is in the URL")
	f.wantNoPasswordOnDisk()
}

func TestPrivateCA(t *testing.T) {
	f := start(t, gitserver.Options{TLS: true, User: "admin", Password: password})
	f.roundTrip("a", "1")
	f.refuses("put the server's CA in ca.crt", func(a *Access) { a.CA = nil })
	f.refuses("holds no certificate", func(a *Access) { a.CA = []byte("otter") })
}

func TestOtherServersGetNoLogin(t *testing.T) {
	f := start(t, gitserver.Options{User: "admin", Password: password})
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if rest, ok := strings.CutPrefix(r.URL.RequestURI(), "/moved"); ok {
			http.Redirect(w, r, f.server.URL+rest, http.StatusFound)
			return
		}
		_, sent, _ := r.BasicAuth()
		http.Error(w, "cannot log in with "+sent, http.StatusInternalServerError)
	}))
	defer front.Close()
	f.refuses("refused the login", func(a *Access) { a.URL = front.URL + "/moved" })
	f.wantRequests("denied")
	f.refuses("500", func(a *Access) { a.URL = front.URL + "/echo" })
}

func listen(t *testing.T) net.Listener {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = listener.Close() })
	return listener
}

// serveSSH serves git to one key. It has two host keys, and prefers the one that knownHosts lacks.
func serveSSH(t *testing.T) (address string, key, knownHosts []byte) {
	t.Helper()
	_, private, errClient := ed25519.GenerateKey(nil)
	_, known, errKnown := ed25519.GenerateKey(nil)
	unknown, errUnknown := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	block, err := ssh.MarshalPrivateKey(private, "")
	if err = errors.Join(errClient, errKnown, errUnknown, err); err != nil {
		t.Fatal(err)
	}
	signer := func(key any) ssh.Signer { s, _ := ssh.NewSignerFromKey(key); return s }
	config := &ssh.ServerConfig{PublicKeyCallback: func(c ssh.ConnMetadata, key ssh.PublicKey) (*ssh.Permissions, error) {
		if c.User() != "git" || string(key.Marshal()) != string(signer(private).PublicKey().Marshal()) {
			return nil, errors.New("unknown key")
		}
		return &ssh.Permissions{}, nil
	}}
	config.AddHostKey(signer(unknown))
	config.AddHostKey(signer(known))
	listener := listen(t)
	go func() {
		for conn, err := listener.Accept(); err == nil; conn, err = listener.Accept() {
			go serveGit(t.Context(), conn, config)
		}
	}()
	address = listener.Addr().String()
	return address, pem.EncodeToMemory(block), []byte(knownhosts.Line([]string{address}, signer(known).PublicKey()))
}

func serveGit(ctx context.Context, conn net.Conn, config *ssh.ServerConfig) {
	_, channels, global, err := ssh.NewServerConn(conn, config)
	if err != nil {
		return
	}
	go ssh.DiscardRequests(global)
	for offer := range channels {
		channel, requests, _ := offer.Accept()
		request := <-requests
		_ = request.Reply(true, nil)
		service, dir, _ := strings.Cut(string(request.Payload[4:]), " ")
		dir = strings.Trim(dir, "'")
		cmd := exec.CommandContext(ctx, "git", strings.TrimPrefix(service, "git-"), dir)
		cmd.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL="+filepath.Join(dir, "global"))
		input, _ := cmd.StdinPipe()
		cmd.Stdout, cmd.Stderr = channel, channel.Stderr()
		go func() { _, _ = io.Copy(input, channel); _ = input.Close() }()
		_ = cmd.Run()
		_, _ = channel.SendRequest("exit-status", false, []byte{0, 0, 0, byte(cmd.ProcessState.ExitCode())})
		_ = channel.Close()
	}
}

func TestSSH(t *testing.T) {
	f := start(t, gitserver.Options{})
	f.useSSH(t)
	address, _, _ := strings.Cut(strings.TrimPrefix(f.access.URL, "ssh://git@"), "/")
	f.roundTrip("a", "1")
	f.server.Commit(t, "Other", files{"other": ""})
	f.roundTrip("a", "2")
	f.wantRequests()
	f.wantNoPasswordOnDisk()

	otherAddress, otherKey, otherHosts := serveSSH(t)
	f.refuses("needs sshPrivateKey and knownHosts", func(a *Access) { a.KnownHosts = nil })
	f.refuses("key is unknown; verify", func(a *Access) { a.KnownHosts = otherHosts })
	f.refuses("key mismatch; verify", func(a *Access) {
		a.KnownHosts = []byte(strings.Replace(string(otherHosts), knownhosts.Normalize(otherAddress), knownhosts.Normalize(address), 1))
	})
	f.refuses("is malformed", func(a *Access) { a.KnownHosts = []byte("otter") })
	f.refuses("refused the key", func(a *Access) { a.SSHKey = otherKey })
	f.refuses("not a private key", func(a *Access) { a.SSHKey = []byte("otter") })
	f.refuses("repository not found", func(a *Access) { a.URL += "x" })
}

func TestSilentServer(t *testing.T) {
	f := start(t, gitserver.Options{})
	_, f.access.SSHKey, f.access.KnownHosts = serveSSH(t)
	for _, scheme := range []string{"http", "https", "ssh"} {
		listener := listen(t)
		ctx, cancel := context.WithCancel(t.Context())
		go func() {
			conn, err := listener.Accept()
			if cancel(); err == nil {
				<-t.Context().Done()
				_ = conn.Close()
			}
		}()
		f.access.URL = scheme + "://" + listener.Addr().String() + "/values.git"
		_, err := f.Sync(ctx, f.access)
		f.wantError(err, "context canceled")
	}
}
