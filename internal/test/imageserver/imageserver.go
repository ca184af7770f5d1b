// Package imageserver is a registry on loopback that only says which images it has.
package imageserver

import (
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"time"
)

// Digest is that of every image with a tag.
const Digest = "sha256:1111111111111111111111111111111111111111111111111111111111111111"

// Server has some images. The repository private wants a login, busy limits the rate, and silent never answers.
type Server struct {
	*httptest.Server
	// Host is the address with its port, as an image has it.
	Host string

	lock     sync.Mutex
	requests []string
}

// Start starts a registry that takes some time for each answer. An image is written as web:1.0 or web:DIGEST. The caller closes it.
func Start(delay time.Duration, images ...string) *Server {
	s := &Server{}
	s.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		name, version, _ := strings.Cut(strings.TrimPrefix(r.URL.Path, "/v2/"), "/manifests/")
		image := name + ":" + version
		s.lock.Lock()
		s.requests = append(s.requests, r.Method+" "+image)
		s.lock.Unlock()
		time.Sleep(delay)
		switch {
		case name == "silent":
			<-r.Context().Done()
		case name == "private":
			w.Header().Set("WWW-Authenticate", `Basic realm="test"`)
			w.WriteHeader(http.StatusUnauthorized)
		case name == "busy":
			w.WriteHeader(http.StatusTooManyRequests)
		case slices.Contains(images, image):
			w.Header().Set("Content-Type", "application/vnd.oci.image.index.v1+json")
			w.Header().Set("Content-Length", "2")
			w.Header().Set("Docker-Content-Digest", Digest)
		default:
			w.WriteHeader(http.StatusNotFound)
		}
	}))
	s.Host = s.Listener.Addr().String()
	return s
}

// Requests returns the requests so far, sorted, such as "HEAD web:1.0".
func (s *Server) Requests() []string {
	s.lock.Lock()
	defer s.lock.Unlock()
	return slices.Sorted(slices.Values(s.requests))
}
