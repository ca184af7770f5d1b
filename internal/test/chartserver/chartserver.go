// Package chartserver serves charts on loopback, as a Helm repository and as an OCI registry, and records the requests.
package chartserver

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
)

// Server has each of its charts under both URL and Registry. It is safe for concurrent use.
type Server struct {
	// URL is that of the Helm repository. Registry has no scheme, as in an Application.
	URL, Registry string

	mu       sync.Mutex
	files    map[string][]byte   // by the path of a request
	entries  map[string][]string // the items of the index, by chart
	requests []string
	isSilent bool
}

// New starts a server without charts. It stops when the test ends.
func New(tb testing.TB) *Server {
	tb.Helper()
	s := &Server{files: map[string][]byte{"/v2/": nil}, entries: map[string][]string{}}
	server := httptest.NewServer(http.HandlerFunc(s.serve))
	tb.Cleanup(server.Close)
	tb.Cleanup(server.CloseClientConnections)
	s.URL = server.URL
	s.Registry = strings.TrimPrefix(server.URL, "http://") + "/charts"
	return s
}

// Chart returns the chart that has the given files, and a Chart.yaml.
func Chart(tb testing.TB, name, version string, files map[string]string) *chart.Chart {
	tb.Helper()
	all := []*loader.BufferedFile{{Name: "Chart.yaml", Data: fmt.Appendf(nil, "{apiVersion: v2, name: %s, version: %s}", name, version)}}
	for file, text := range files {
		all = append(all, &loader.BufferedFile{Name: file, Data: []byte(text)})
	}
	c, err := loader.LoadFiles(all)
	if err != nil {
		tb.Fatal(err)
	}
	return c
}

// Pack returns the archive that helm package writes.
func Pack(tb testing.TB, c *chart.Chart) []byte {
	tb.Helper()
	file, err := chartutil.Save(c, tb.TempDir())
	if err != nil {
		tb.Fatal(err)
	}
	data, err := os.ReadFile(file)
	if err != nil {
		tb.Fatal(err)
	}
	return data
}

const manifestType = "application/vnd.oci.image.manifest.v1+json"

// Add publishes a chart, and returns its package.
func (s *Server) Add(tb testing.TB, c *chart.Chart) []byte {
	tb.Helper()
	data := Pack(tb, c)
	name, version := c.Name(), c.Metadata.Version
	s.mu.Lock()
	defer s.mu.Unlock()
	s.files["/"+name+"-"+version+".tgz"] = data
	s.list(name, version, data)

	repository := "/v2/charts/" + name
	addBlob := func(mediaType string, blob []byte) string {
		s.files[repository+"/blobs/"+digestOf(blob)] = blob
		return fmt.Sprintf(`{"mediaType": %q, "digest": %q, "size": %d}`, mediaType, digestOf(blob), len(blob))
	}
	config := addBlob("application/vnd.cncf.helm.config.v1+json", fmt.Appendf(nil, `{"name": %q, "version": %q}`, name, version))
	layer := addBlob("application/vnd.cncf.helm.chart.content.v1.tar+gzip", data)
	manifest := fmt.Appendf(nil, `{"schemaVersion": 2, "mediaType": %q, "config": %s, "layers": [%s]}`, manifestType, config, layer)
	s.files[repository+"/manifests/"+version] = manifest
	s.files[repository+"/manifests/"+digestOf(manifest)] = manifest
	return data
}

// indexEntry has the fields and the size of an entry in a large public index.
const indexEntry = `  - annotations:
      category: Infrastructure
      images: |
        - name: %[1]s
          image: registry.example.test/library/%[1]s:%[2]s
      licenses: Apache-2.0
    apiVersion: v2
    appVersion: %[2]s
    created: "2026-01-02T03:04:05.678901234Z"
    dependencies:
    - name: common
      repository: oci://registry.example.test/charts
      tags:
      - common
      version: 2.x.x
    description: This chart installs %[1]s with its service account, its network policy
      and the objects that let Prometheus scrape it.
    digest: %[3]x
    home: https://www.example.test/%[1]s
    icon: https://www.example.test/assets/%[1]s/icon.png
    keywords:
    - %[1]s
    - infrastructure
    maintainers:
    - name: The maintainers
      url: https://git.example.test/charts
    name: %[1]s
    sources:
    - https://git.example.test/charts/tree/main/%[1]s
    urls:
    - %[1]s-%[2]s.tgz
    version: %[2]s
`

// list adds an entry to the index, and returns its size.
func (s *Server) list(name, version string, data []byte) int {
	entry := fmt.Sprintf(indexEntry, name, version, sha256.Sum256(data))
	s.entries[name] = append(s.entries[name], entry)
	return len(entry)
}

// PadIndex adds that many bytes to the index: old versions of its charts, and of 40 others. They have no packages.
func (s *Server) PadIndex(size int) {
	s.mu.Lock()
	defer s.mu.Unlock()
	names := slices.Sorted(maps.Keys(s.entries))
	for i := range 40 {
		names = append(names, fmt.Sprint("other-", i))
	}
	for i := 0; size > 0; i++ {
		size -= s.list(names[i%len(names)], fmt.Sprint("0.0.", i), nil)
	}
}

// Silence makes the server accept each further request, and answer none.
func (s *Server) Silence() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.isSilent = true
}

// Requests returns the paths that were asked for since the last call.
func (s *Server) Requests() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	paths := s.requests
	s.requests = nil
	return paths
}

func (s *Server) serve(w http.ResponseWriter, r *http.Request) {
	s.mu.Lock()
	s.requests = append(s.requests, r.URL.Path)
	data, exists := s.file(r.URL.Path)
	isSilent := s.isSilent
	s.mu.Unlock()
	switch {
	case isSilent:
		<-r.Context().Done()
		return
	case !exists:
		http.NotFound(w, r)
		return
	case strings.Contains(r.URL.Path, "/manifests/"):
		w.Header().Set("Content-Type", manifestType)
		w.Header().Set("Docker-Content-Digest", digestOf(data))
	}
	w.Header().Set("Content-Length", strconv.Itoa(len(data)))
	_, _ = w.Write(data) // The client reports a failure.
}

func (s *Server) file(path string) (data []byte, exists bool) {
	if path != "/index.yaml" {
		data, exists = s.files[path]
		return data, exists
	}
	data = []byte("apiVersion: v1\nentries:\n")
	for _, name := range slices.Sorted(maps.Keys(s.entries)) {
		data = fmt.Appendf(data, "  %s:\n%s", name, strings.Join(s.entries[name], ""))
	}
	return append(data, "generated: \"2026-01-02T03:04:05Z\"\n"...), true
}

func digestOf(data []byte) string { return fmt.Sprintf("sha256:%x", sha256.Sum256(data)) }
