package admission

import (
	"context"
	"io"
	"log"
	"os"
	"testing"
	"time"

	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// TestMain silences Helm's library, which logs what it skips while it coalesces.
func TestMain(m *testing.M) {
	log.SetOutput(io.Discard)
	os.Exit(m.Run())
}

func harbor() app.ID { return app.ID{Namespace: "harbor", Release: "harbor"} }

// source is that of the Applications of these tests.
func source(revision string) chart.Source {
	return chart.Source{RepoURL: "https://git.example.test/apl-core.git", Path: "charts/harbor", Revision: revision}
}

// fataler is a test, or a draw of one.
type fataler interface {
	Helper()
	Fatal(...any)
}

func defaults(t fataler, text string) map[string]any {
	t.Helper()
	out := map[string]any{}
	if err := yaml.Unmarshal([]byte(text), &out); err != nil {
		t.Fatal(err)
	}
	return out
}

// store is what was published.
type store struct {
	charts          map[string]chart.Interface // by revision
	managed, config string
}

// published is harbor's chart with defaults and a schema, "" for none.
func published(t fataler, values, schema string) store {
	t.Helper()
	i := chart.Interface{Name: "harbor", Version: "1.0.0", Values: defaults(t, values)}
	if schema != "" {
		i.Schema = []byte(schema)
	}
	return store{charts: map[string]chart.Interface{"v1": i}}
}

func (s store) catalog(t fataler) *catalog.Catalog {
	t.Helper()
	in := catalog.Input{Config: []byte(s.config)}
	for revision, i := range s.charts {
		in.Charts = append(in.Charts, catalog.Chart{Source: source(revision), Interface: i})
	}
	if s.managed != "" {
		in.Managed = []catalog.Managed{{App: harbor(), Text: []byte(s.managed)}}
	}
	objects, err := catalog.Encode(in)
	if err != nil {
		t.Fatal(err)
	}
	var kept catalog.Store
	for _, o := range objects {
		kept.Put(o)
	}
	if problems := kept.Problems(); len(problems) > 0 {
		t.Fatal(problems)
	}
	return kept.Catalog()
}

// judge is one that has time: tests are not to depend on speed.
func judge() *Judge {
	return &Judge{Detector: secret.New(), Schemas: &schema.Cache{}, Budget: time.Minute}
}

func always(may bool) func(context.Context, string) (bool, error) {
	return func(context.Context, string) (bool, error) { return may, nil }
}
