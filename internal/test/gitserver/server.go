// Package gitserver gives tests a real git server: git http-backend with one repository. Only tests import it.
package gitserver

import (
	"bytes"
	"cmp"
	"context"
	"encoding/pem"
	"io"
	"log"
	"maps"
	"net"
	"net/http"
	"net/http/cgi"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// Options configures a Server. The zero value serves plain HTTP on loopback, without a login.
type Options struct {
	Address        string // host:port to listen on
	TLS            bool   // with a certificate for 127.0.0.1, signed by Server.CA
	User, Password string
	Branch         string // the default is "main"
	NeedsMultiACK  bool   // refuse a fetch without the capability multi_ack, as Azure DevOps does
}

// Server serves one repository, which is empty at first. A push that is not a fast-forward is refused, and makes the
// test fail during cleanup. The methods are safe for concurrent use, even from the hooks.
type Server struct {
	URL    string
	CA     []byte // PEM; set with Options.TLS
	Dir    string // the bare repository
	Branch string

	options Options
	backend http.Handler

	mu            sync.Mutex
	listening     *httptest.Server
	before, after func()
	requests      []string
}

// preReceive is a git hook that records and refuses any update that would drop commits.
const preReceive = `#!/bin/sh
while read old new ref; do
	case $old in *[!0]*) ;; *) continue ;; esac
	git merge-base --is-ancestor $old $new || { echo "$ref $old $new" >>forced; exit 1; }
done
`

// Start starts a server, and stops it when the test ends.
func Start(t testing.TB, o Options) *Server {
	t.Helper()
	git, err := exec.LookPath("git")
	if err != nil {
		t.Fatal(err)
	}
	if o.Address == "" {
		o.Address = "127.0.0.1:" + strconv.Itoa(testcluster.FreePort(t)) // a port that stays free during Down
	}
	root := t.TempDir()
	s := &Server{Dir: filepath.Join(root, "values.git"), Branch: cmp.Or(o.Branch, "main"), options: o}
	s.backend = &cgi.Handler{Path: git, Args: []string{"http-backend"}, Stderr: io.Discard,
		Env: append(environ(), "GIT_PROJECT_ROOT="+root, "GIT_HTTP_EXPORT_ALL=1")}
	gittest.Prepare(t, "an empty server with the branch "+s.Branch, s.Dir, func() { s.create(t) })
	s.Up(t)
	s.URL, s.options.Address = s.listening.URL+"/values.git", s.listening.Listener.Addr().String()
	if o.TLS {
		s.CA = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: s.listening.Certificate().Raw})
	}
	t.Cleanup(func() {
		s.Down()
		if forced, err := os.ReadFile(filepath.Join(s.Dir, "forced")); err == nil {
			t.Errorf("the git server refused a force push:\n%s", forced)
		}
	})
	return s
}

// create makes the bare repository.
func (s *Server) create(t testing.TB) {
	t.Helper()
	s.Git(t, "init", "--quiet", "--bare", "--template=", "--initial-branch="+s.Branch)
	s.Git(t, "config", "http.receivepack", "true")
	s.Git(t, "config", "receive.fsckObjects", "true")
	s.Git(t, "config", "receive.autogc", "false")
	s.Git(t, "config", "core.looseCompression", "0") // A client hears nothing while git compresses a large push.
	hooks := filepath.Join(s.Dir, "hooks")
	if err := os.MkdirAll(hooks, 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(hooks+"/pre-receive", []byte(preReceive), 0o755); err != nil {
		t.Fatal(err)
	}
}

// Down closes the port and all connections, and waits for running requests. A hook must not call it.
func (s *Server) Down() {
	s.mu.Lock()
	listening := s.listening
	s.listening = nil
	s.mu.Unlock()
	if listening == nil {
		return
	}
	listening.CloseClientConnections()
	listening.Close()
	// A process that is being started holds a copy of the socket for a moment. A client would get a reset from that.
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	for {
		connection, err := new(net.Dialer).DialContext(ctx, "tcp", listening.Listener.Addr().String())
		if err != nil {
			return
		}
		_ = connection.Close() // Nothing was written.
		time.Sleep(time.Millisecond)
	}
}

// Up listens again after Down, on the same address.
func (s *Server) Up(t testing.TB) {
	t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", s.options.Address)
	if err != nil {
		t.Fatal(err)
	}
	s.listening = &httptest.Server{Listener: listener, Config: &http.Server{Handler: s, ErrorLog: log.New(io.Discard, "", 0)}}
	if s.options.TLS {
		s.listening.StartTLS()
	} else {
		s.listening.Start()
	}
}

// SetPassword changes the password that the server asks for.
func (s *Server) SetPassword(password string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.options.Password = password
}

// BeforePush sets a hook that runs before git sees a push; nil removes the hook. git takes the push even if the client
// has disconnected in the meantime. To drop the push, the hook can panic with http.ErrAbortHandler.
func (s *Server) BeforePush(hook func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.before = hook
}

// AfterPush sets a function that runs when git has handled a push, before the client gets the answer. nil removes it.
func (s *Server) AfterPush(hook func()) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.after = hook
}

// Requests returns the requests since the last call: "refs", "fetch" or "push", and "denied" for a wrong login.
func (s *Server) Requests() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	requests := s.requests
	s.requests = nil
	return requests
}

// Secret returns the data of the platform's git Secret for this server.
func (s *Server) Secret() map[string][]byte {
	s.mu.Lock()
	defer s.mu.Unlock()
	data := map[string][]byte{
		"repoUrl": []byte(s.URL), "branch": []byte(s.Branch), "email": []byte("pipeline@cluster.local"),
		"username": []byte(s.options.User), "password": []byte(s.options.Password),
	}
	if s.CA != nil {
		data["ca.crt"] = s.CA
	}
	return data
}

// ServeHTTP checks the login, and runs git and the hooks.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	kind := "refs"
	user, password, _ := r.BasicAuth()
	s.mu.Lock()
	switch o := s.options; {
	case o.User+o.Password != "" && (user != o.User || password != o.Password):
		kind = "denied"
	case strings.HasSuffix(r.URL.Path, "/git-receive-pack"):
		kind = "push"
	case strings.HasSuffix(r.URL.Path, "/git-upload-pack"):
		kind = "fetch"
	}
	s.requests = append(s.requests, kind)
	before, after := s.before, s.after
	needsMultiACK := s.options.NeedsMultiACK
	s.mu.Unlock()
	if kind == "denied" {
		w.Header().Set("WWW-Authenticate", `Basic realm="git"`)
		http.Error(w, "wrong login", http.StatusUnauthorized)
		return
	}
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	firstWant, _, _ := bytes.Cut(body, []byte("\n"))
	if kind == "fetch" && needsMultiACK && !bytes.Contains(firstWant, []byte(" multi_ack")) {
		http.Error(w, "Clients must support multi-ack.", http.StatusBadRequest)
		return
	}
	r.Body, r.ContentLength, r.TransferEncoding = io.NopCloser(bytes.NewReader(body)), int64(len(body)), nil // CGI takes no chunks
	if kind == "push" && before != nil {
		before()
	}
	answer := httptest.NewRecorder()
	s.backend.ServeHTTP(answer, r)
	if kind == "push" && after != nil {
		after()
	}
	maps.Copy(w.Header(), answer.Header())
	w.WriteHeader(answer.Code)
	_, _ = answer.Body.WriteTo(w) // the client may be gone
}
