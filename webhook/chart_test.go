package webhook

import (
	"net/http"
	"net/http/httptest"
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
)

func TestChartNamesServedMetrics(t *testing.T) {
	m, served := newMetrics(), httptest.NewRecorder()
	m.registerGauges(&catalogWatcher{}, schema.NewCache(nil), &certificate{})
	m.observer("applications")(resultAllowed, time.Millisecond)
	m.turnAway("too large")
	m.handler().ServeHTTP(served, httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/metrics", nil))
	series := strings.ReplaceAll(served.Body.String(), "{", " ")
	for _, file := range []string{"apl-webhook.rules.yaml", "dashboard.json"} {
		text, err := os.ReadFile("../config/charts/apl/files/" + file)
		names := regexp.MustCompile(namespace+`\w*`).FindAllString(string(text), -1)
		if len(names) == 0 {
			t.Errorf("%s names no metric (%v)", file, err)
		}
		for _, name := range names {
			if !strings.Contains(series, "\n"+name+" ") {
				t.Errorf("%s names %s, which is not served", file, name)
			}
		}
	}
}
