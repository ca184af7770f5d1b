package source

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

// recorder is a server that remembers the credentials that it gets.
type recorder struct {
	*httptest.Server
	mu       sync.Mutex
	requests int
	secrets  string
}

func record(t *testing.T, handler http.HandlerFunc) *recorder {
	s := &recorder{}
	s.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s.mu.Lock()
		s.requests++
		s.secrets += r.Header.Get("Authorization") + r.Header.Get("X-Token")
		s.mu.Unlock()
		handler(w, r)
	}))
	t.Cleanup(s.Close)
	return s
}

func (s *recorder) check(t *testing.T, wantRequests, wantSecrets bool) {
	t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.requests > 0 != wantRequests || s.secrets != "" != wantSecrets {
		t.Errorf("got %d requests with credentials %q", s.requests, s.secrets)
	}
	s.requests, s.secrets = 0, ""
}

func redirectTo(url string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) { http.Redirect(w, r, url+r.RequestURI, http.StatusFound) }
}

func askForLogin(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("WWW-Authenticate", `Basic realm="test"`)
	w.WriteHeader(http.StatusUnauthorized)
}

func pack(name string) []byte {
	var out bytes.Buffer
	zipped, text := gzip.NewWriter(&out), chartYAML(name, "1.0.0")
	w := tar.NewWriter(zipped)
	_ = w.WriteHeader(&tar.Header{Name: name + "/Chart.yaml", Size: int64(len(text)), Mode: 0o600})
	fixture.Must(w.Write([]byte(text)))
	fixture.Must(0, errors.Join(w.Close(), zipped.Close()))
	return out.Bytes()
}

// helmRepository serves the chart lib. Its index names the package below the given URL.
func helmRepository(url string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/index.yaml" {
			fmt.Fprintf(w, "apiVersion: v1\nentries: {lib: [{name: lib, version: 1.0.0, urls: ['%slib.tgz']}]}\n", url)
		} else {
			_, _ = w.Write(pack("lib"))
		}
	}
}

func TestGitCredentials(t *testing.T) {
	for name, setting := range (files{
		"helper":  "[credential]\nhelper = \"!f() { echo username=u; echo password=p; }; f\"",
		"askpass": "[core]\naskPass = /bin/echo",
		"header":  "[http]\nextraHeader = X-Token: p",
		"netrc":   "", "variable": "",
	}) {
		t.Run(name, func(t *testing.T) {
			user := home(t)
			write(t, user, files{".gitconfig": setting + "\n"})
			switch name {
			case "netrc":
				write(t, user, files{".netrc": "default login u password p\n"})
			case "variable":
				t.Setenv("GIT_ASKPASS", "/bin/echo")
			}
			server := record(t, askForLogin)
			moved := record(t, redirectTo(server.URL))
			r := open(t, Options{Dir: newClone(t, moved.URL+"/own", nil), Fetch: true})
			for _, url := range []string{server.URL, moved.URL} {
				if _, err := r.Work.Files(t.Context(), url+"/r", "main"); !errors.Is(err, ErrUnavailable) || !strings.Contains(err.Error(), "no credentials") {
					t.Errorf("got %v", err)
				}
				server.check(t, true, false)
			}
			r.Trust(server.URL + "/other")
			_, _ = r.Work.Files(t.Context(), server.URL+"/r", "main")
			server.check(t, true, true)
		})
	}
}

func TestSSHOnlyForTrustedHosts(t *testing.T) {
	user := home(t)
	write(t, user, files{"ssh": "#!/bin/sh\ntouch " + user + "/ran\nexit 1\n"})
	t.Setenv("PATH", user+string(os.PathListSeparator)+os.Getenv("PATH"))
	r := open(t, Options{Dir: newClone(t, ownURL, nil), Fetch: true})
	for _, url := range []string{"git@other.invalid:r", "ssh://other.invalid/r", "ssh://other.invalid%2f@git.example.invalid/r", "git@git.example.invalid:r"} {
		_, err := r.Work.Files(t.Context(), url, "main")
		if _, missing := os.Stat(user + "/ran"); !errors.Is(err, ErrUnavailable) || (missing == nil) != strings.HasPrefix(url, "git@git.") {
			t.Errorf("%s: %v; ssh: %v", url, err, missing)
		}
	}
}

func TestTrustNeedsTheSameHost(t *testing.T) {
	home(t)
	r := open(t, Options{Dir: newClone(t, ownURL, nil)})
	for _, url := range []string{
		"http://git.example.invalid/r", "https://git.example.invalid:8443/r", "https://git.example.invalid.other.invalid/r",
		"https://git.example.invalid@other.invalid/r", "https://other.invalid#@git.example.invalid/r",
		`https://other.invalid\@git.example.invalid/r`, "https://gİt.example.invalid/r", "git.example.invalid::r",
	} {
		if r.trusts(url) {
			t.Errorf("%s is trusted", url)
		}
	}
}

func TestFetchAndCache(t *testing.T) {
	home(t)
	backend := gitserver.Start(t, gitserver.Options{})
	id := backend.Commit(t, "chart", files{"web/Chart.yaml": chartYAML("web", "1.0.0")})
	server := record(t, backend.ServeHTTP)
	moved := record(t, redirectTo(server.URL))
	dir := newClone(t, moved.URL+"/own", nil)
	for _, src := range []chart.Source{
		{RepoURL: moved.URL + "/values.git", Path: "web", Revision: id},
		{RepoURL: server.URL + "/values.git", Path: "web", Revision: "main"},
	} {
		o := Options{Dir: dir, Cache: t.TempDir()}
		if _, err := loadChart(t, open(t, o).Work, src); !errors.Is(err, ErrUnavailable) || !strings.Contains(err.Error(), "--fetch") {
			t.Errorf("got %v", err)
		}
		server.check(t, false, false)
		for _, o.Fetch = range []bool{true, false} {
			got := fixture.Must(loadChart(t, open(t, o).Work, src))
			if cached := !o.Fetch && src.Revision == "main"; got.Name() != "web-1.0.0" || got.Note != "" != cached {
				t.Errorf("got %+v", got)
			}
			server.check(t, o.Fetch, false)
		}
	}
}

func TestHelmCredentials(t *testing.T) {
	user := home(t)
	server := record(t, helmRepository(""))
	index := record(t, helmRepository(server.URL+"/"))
	write(t, user, files{"repositories.yaml": fmt.Sprintf(`repositories:
- {name: one, url: %q, username: u, password: p}
- {name: two, url: %q, username: u, password: p, pass_credentials_all: true}`, server.URL, index.URL)})
	src := chart.Source{RepoURL: ownURL, Path: "web"}
	for _, url := range []string{server.URL, "@one"} {
		dir := newClone(t, ownURL, nil)
		write(t, dir, files{"web/Chart.yaml": chartYAML("web", "1.0.0", url)})
		if _, err := loadChart(t, open(t, Options{Dir: dir, Cache: t.TempDir()}).Work, src); !errors.Is(err, ErrUnavailable) || !strings.Contains(err.Error(), "--fetch") {
			t.Errorf("got %v", err)
		}
		server.check(t, false, false)
		for _, inBase := range []bool{false, true} {
			fixture.Must(loadChart(t, open(t, Options{Dir: dir, Fetch: true, Cache: t.TempDir()}).Work, src))
			server.check(t, true, inBase)
			commit(t, dir, nil)
		}
	}
	r := open(t, Options{Dir: newClone(t, ownURL, nil), Fetch: true, Cache: t.TempDir()})
	r.Trust(index.URL)
	for _, url := range []string{server.URL, index.URL} {
		fixture.Must(loadChart(t, r.Work, chart.Source{RepoURL: url, Chart: "lib", Revision: "1.0.0"}))
		server.check(t, true, false)
	}
	index.check(t, true, true)
}

func TestClientCertificateStaysWithTrustedHosts(t *testing.T) {
	user := home(t)
	start := func(handler http.HandlerFunc) (*httptest.Server, *atomic.Bool) {
		var identified atomic.Bool
		s := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			identified.CompareAndSwap(false, len(r.TLS.PeerCertificates) > 0)
			handler(w, r)
		}))
		s.TLS = &tls.Config{ClientAuth: tls.RequestClientCert}
		s.StartTLS()
		t.Cleanup(s.Close)
		return s, &identified
	}
	server, gotServer := start(helmRepository(""))
	moved, gotMoved := start(redirectTo(server.URL))
	key := fixture.Must(x509.MarshalPKCS8PrivateKey(moved.TLS.Certificates[0].PrivateKey))
	write(t, user, files{
		"cert":              string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: moved.Certificate().Raw})),
		"key":               string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key})),
		"repositories.yaml": fmt.Sprintf("repositories: [{name: one, url: %q, caFile: %[2]s/cert, certFile: %[2]s/cert, keyFile: %[2]s/key}]", moved.URL, user),
	})
	r := open(t, Options{Dir: newClone(t, ownURL, nil), Fetch: true})
	r.Trust(moved.URL)
	fixture.Must(loadChart(t, r.Work, chart.Source{RepoURL: moved.URL, Chart: "lib", Revision: "1.0.0"}))
	if !gotMoved.Load() || gotServer.Load() {
		t.Errorf("the trusted host got the certificate: %v; the other: %v", gotMoved.Load(), gotServer.Load())
	}
}

func TestRegistryCredentials(t *testing.T) {
	user := home(t)
	server := record(t, askForLogin)
	tokens := record(t, func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("WWW-Authenticate", `Bearer realm="http://`+r.Host+`/token"`)
		w.WriteHeader(http.StatusUnauthorized)
	})
	moved := record(t, redirectTo(tokens.URL))
	host, movedHost := server.Listener.Addr().String(), moved.Listener.Addr().String()
	config := fmt.Sprintf(`{"auths": {%q: {"auth": %[3]q}, %[2]q: {"auth": %[3]q}}}`, host, movedHost, base64.StdEncoding.EncodeToString([]byte("u:p")))
	write(t, user, files{"registry/config.json": config, "config.json": config})
	r := open(t, Options{Dir: newClone(t, ownURL, nil), Fetch: true})
	pull := func(url, name string) {
		if _, err := loadChart(t, r.Work, chart.Source{RepoURL: url, Chart: name, Revision: "1.0.0"}); !errors.Is(err, ErrUnavailable) {
			t.Errorf("got %v", err)
		}
	}
	r.Trust(movedHost)
	pull(host, "lib")
	pull(movedHost, "../"+host+"/lib")
	server.check(t, true, false)
	pull(movedHost, "lib")
	tokens.check(t, true, false)
	r.Trust(host)
	pull(host, "other") // A side looks for each chart only once.
	server.check(t, true, true)
}
