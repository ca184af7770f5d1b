package controller

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

const (
	chartYAML       = "{apiVersion: v2, name: web, version: 1.0.0}\n"
	chartPassword   = "calm/otter@41"
	escapedPassword = "calm%2fotter%4041"
)

func chartAuth() string { return base64.StdEncoding.EncodeToString([]byte("ada:" + chartPassword)) }

// locate fetches a chart as a round does, with these files as the logins. No error may hold the password.
func locate(t *testing.T, files map[string]string, source chart.Source) (warning, err error) {
	t.Helper()
	options := Options{ChartLogins: t.TempDir(), WorkDir: t.TempDir()}
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(options.ChartLogins, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	store, warning := newChartStore(options.chartCache(), options.ChartLogins)
	_, err = store.Locate(t.Context(), source)
	if text := fmt.Sprint(warning, err); strings.Contains(text, "otter") || strings.Contains(text, chartAuth()) {
		t.Errorf("the password is in: %s", text)
	}
	return warning, err
}

// private starts a server that passes requests with the login on to a handler.
func private(t *testing.T, handler http.Handler) *httptest.Server {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Authorization") != "Basic "+chartAuth() {
			w.Header().Set("WWW-Authenticate", `Basic realm="charts"`)
			http.Error(w, "who is "+r.Header.Get("Authorization"), http.StatusUnauthorized)
			return
		}
		handler.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)
	return server
}

// stranger starts a server that asks for a login, also with itself as the token service. The test fails if it gets
// one, or no request at all.
func stranger(t *testing.T) *httptest.Server {
	var asked atomic.Bool
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		asked.Store(true)
		if r.Header.Get("Authorization") != "" {
			t.Errorf("another host got a login for %s", r.URL)
		}
		w.Header().Set("WWW-Authenticate", `Bearer realm="http://`+r.Host+`/token"`)
		w.WriteHeader(http.StatusUnauthorized)
	}))
	t.Cleanup(func() {
		server.Close()
		if !asked.Load() {
			t.Error("the other host got no request")
		}
	})
	return server
}

func redirectTo(server *httptest.Server) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, server.URL+r.URL.RequestURI(), http.StatusTemporaryRedirect)
	}
}

func chartPackage(t *testing.T) []byte {
	var out bytes.Buffer
	zipped := gzip.NewWriter(&out)
	archive := tar.NewWriter(zipped)
	if err := archive.WriteHeader(&tar.Header{Name: "web/Chart.yaml", Mode: 0o644, Size: int64(len(chartYAML))}); err != nil {
		t.Fatal(err)
	}
	_, _ = archive.Write([]byte(chartYAML)) // A buffer takes every write.
	_ = archive.Close()
	_ = zipped.Close()
	return out.Bytes()
}

func TestGitLogins(t *testing.T) {
	repo := gitserver.Start(t, gitserver.Options{})
	repo.Commit(t, "Add the chart", map[string]string{"web/Chart.yaml": chartYAML})
	t.Setenv("PATH", "") // The image has no git.
	server := private(t, repo)
	other := stranger(t)
	moved := private(t, redirectTo(other))
	login := func(s *httptest.Server) string {
		return "http://ada:" + escapedPassword + "@" + s.Listener.Addr().String()
	}
	for name, test := range map[string]struct {
		file            string
		server          *httptest.Server
		fetched, warned bool
	}{
		"for the host":        {file: login(moved) + "\r\n" + login(server) + "\r\n", server: server, fetched: true},
		"as git writes it":    {file: strings.Replace(login(server), "127.0.0.1:", "127.0.0.1%3a", 1), server: server, fetched: true},
		"for the repo":        {file: login(server) + "/values", server: server, fetched: true},
		"after a bad line":    {file: "http://ada:" + chartPassword + "@host\n" + login(server), server: server, fetched: true, warned: true},
		"none":                {server: server},
		"for another repo":    {file: login(server) + "/val", server: server},
		"for HTTPS only":      {file: strings.Replace(login(server), "http:", "https:", 1), server: server},
		"refused and echoed":  {file: strings.Replace(login(server), "@", "0@", 1), server: server},
		"for another port":    {file: login(server), server: other},
		"before the redirect": {file: login(moved), server: moved},
	} {
		t.Run(name, func(t *testing.T) {
			source := chart.Source{RepoURL: test.server.URL + "/values.git", Path: "web", Revision: "main"}
			warning, err := locate(t, map[string]string{gitLoginsFile: test.file}, source)
			if (err == nil) != test.fetched || (warning != nil) != test.warned {
				t.Errorf("got the error %v and the warning %v", err, warning)
			}
		})
	}
}

func TestHelmRepositoryLogins(t *testing.T) {
	other := stranger(t)
	packaged := chartPackage(t)
	server := private(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/index.yaml":
			fmt.Fprintf(w, `{apiVersion: v1, entries: {web: [{name: web, version: 1.0.0, urls: [web.tgz]},
				{name: web, version: 2.0.0, urls: ["%s/web.tgz"]}, {name: web, version: 3.0.0, urls: [moved.tgz]}]}}`, other.URL)
		case "/web.tgz":
			_, _ = w.Write(packaged)
		default:
			redirectTo(other)(w, r)
		}
	}))
	entry := fmt.Sprintf("repositories:\n- name: own\n  url: %s\n  username: ada\n  password: %s\n", server.URL, chartPassword)
	for name, test := range map[string]struct {
		file, version   string
		fetched, warned bool
	}{
		"for the repository":       {file: entry + "  pass_credentials_all: false\n", version: "1.0.0", fetched: true},
		"none":                     {version: "1.0.0"},
		"package on another host":  {file: entry, version: "2.0.0"},
		"redirect to another host": {file: entry, version: "3.0.0"},
		"for all hosts":            {file: entry + "  pass_credentials_all: true\n", version: "2.0.0", warned: true},
		"invalid":                  {file: strings.Replace(entry, "password: ", "password: *", 1), version: "1.0.0", warned: true},
	} {
		t.Run(name, func(t *testing.T) {
			warning, err := locate(t, map[string]string{repositoriesFile: test.file}, chart.Source{RepoURL: server.URL, Chart: "web", Revision: test.version})
			if (err == nil) != test.fetched || (warning != nil) != test.warned {
				t.Errorf("got the error %v and the warning %v", err, warning)
			}
		})
	}
}

// registry serves the chart web at the tag 1.0.0.
func registry(t *testing.T) http.HandlerFunc {
	const manifestType = "application/vnd.oci.image.manifest.v1+json"
	blobs := map[string][]byte{}
	digest := func(data []byte) string { return fmt.Sprintf("sha256:%x", sha256.Sum256(data)) }
	add := func(mediaType string, data []byte) string {
		blobs[digest(data)] = data
		return fmt.Sprintf(`{"mediaType": %q, "digest": %q, "size": %d}`, mediaType, digest(data), len(data))
	}
	manifest := fmt.Appendf(nil, `{"schemaVersion": 2, "mediaType": %q, "config": %s, "layers": [%s]}`, manifestType,
		add("application/vnd.cncf.helm.config.v1+json", []byte("{}")), add("application/vnd.cncf.helm.chart.content.v1.tar+gzip", chartPackage(t)))
	add(manifestType, manifest)
	blobs["1.0.0"] = manifest
	return func(w http.ResponseWriter, r *http.Request) {
		data := blobs[path.Base(r.URL.Path)]
		w.Header().Set("Content-Type", manifestType)
		w.Header().Set("Content-Length", fmt.Sprint(len(data)))
		w.Header().Set("Docker-Content-Digest", digest(data))
		_, _ = w.Write(data)
	}
}

func TestRegistryLogins(t *testing.T) {
	t.Setenv("PATH", "") // No credential helper of this machine is asked.
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	server := private(t, registry(t))
	other := stranger(t)
	moved := private(t, redirectTo(other))
	logins := fmt.Sprintf(`{"auths": {"%s": {"auth": %[3]q}, "%[2]s": {"auth": %[3]q}}}`, server.Listener.Addr(), moved.Listener.Addr(), chartAuth())
	for name, test := range map[string]struct {
		files   map[string]string
		server  *httptest.Server
		fetched bool
	}{
		"of Helm":                  {map[string]string{registryFile: logins}, server, true},
		"of a pull Secret":         {map[string]string{pullSecretFile: logins}, server, true},
		"none":                     {nil, server, false},
		"invalid":                  {map[string]string{registryFile: chartPassword}, server, false},
		"for another registry":     {map[string]string{registryFile: logins}, other, false},
		"redirect to another host": {map[string]string{registryFile: logins}, moved, false},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := locate(t, test.files, chart.Source{RepoURL: test.server.Listener.Addr().String(), Chart: "web", Revision: "1.0.0"})
			if (err == nil) != test.fetched {
				t.Errorf("got the error %v", err)
			}
		})
	}
}
