//go:build long

package chart_test

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

func TestLargeIndex(t *testing.T) {
	endless := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		for err := error(nil); err == nil; {
			_, err = w.Write(make([]byte, 1<<20))
		}
	}))
	defer endless.Close()
	_, err := store(t, t.TempDir()).Locate(t.Context(), chart.Source{RepoURL: endless.URL, Chart: "web", Revision: "1"})
	if !errors.Is(err, chart.ErrUnfit) || !strings.Contains(err.Error(), "64 MiB") {
		t.Errorf("got %v", err)
	}
}
