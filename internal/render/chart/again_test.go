package chart_test

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

// served is a chart's source, with the server that has it.
type served struct {
	server *httptest.Server
	source chart.Source
}

// bothServers returns the same chart in a Helm repository and in a registry.
func bothServers(t *testing.T) map[string]served {
	t.Helper()
	repo, registry := newHelmRepo(t), newRegistry(t)
	repo.publish(t, true, "web", "1.0.0")
	registry.push(t, "charts/web", "1.0.0", chartLayer, packed(t, "web", "1.0.0"))
	return map[string]served{
		"a Helm repository": {repo.Server, chart.Source{RepoURL: repo.URL, Chart: "web", Revision: "1.0.0"}},
		"a registry":        {registry.Server, chart.Source{RepoURL: registry.host + "/charts", Chart: "web", Revision: "1.0.0"}},
	}
}

func TestBusyServersAreAskedAgain(t *testing.T) {
	for status, wantErr := range map[int]error{
		http.StatusTooManyRequests: nil, http.StatusBadGateway: nil, http.StatusForbidden: chart.ErrUnreachable,
	} {
		for name, s := range bothServers(t) {
			var hasFailed atomic.Bool
			serve := s.server.Config.Handler
			s.server.Config.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				if hasFailed.CompareAndSwap(false, true) {
					w.WriteHeader(status)
					return
				}
				serve.ServeHTTP(w, r)
			})
			if _, err := store(t, t.TempDir()).Locate(t.Context(), s.source); !errors.Is(err, wantErr) {
				t.Errorf("%s answers %d once: got %v, want %v", name, status, err, wantErr)
			}
		}
	}
}

func TestADamagedChartIsFetchedAgain(t *testing.T) {
	for damage, apply := range map[string]func(file, text string) error{
		"a missing file": func(file, _ string) error { return os.Remove(file) },
		"an empty file":  func(file, _ string) error { return os.Truncate(file, 0) },
		"another byte": func(file, text string) error {
			return os.WriteFile(file, []byte(strings.Replace(text, "1", "2", 1)), 0o600)
		},
	} {
		for name, s := range bothServers(t) {
			cache := t.TempDir()
			read := func() (file, text string) {
				located, err := store(t, cache).Locate(t.Context(), s.source)
				if err != nil {
					t.Fatalf("%s of %s: %v", damage, name, err)
				}
				data, _ := located.ReadFile("Chart.yaml") // The texts are compared.
				return filepath.Join(located.Dir(), "Chart.yaml"), string(data)
			}
			file, want := read()
			if err := apply(file, want); err != nil {
				t.Fatal(err)
			}
			if _, got := read(); got != want {
				t.Errorf("%s of %s: got %q, want %q", damage, name, got, want)
			}
			s.server.Close()
			read() // An intact chart needs no request.
		}
	}
}
