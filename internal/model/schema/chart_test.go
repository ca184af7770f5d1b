package schema_test

import (
	"fmt"
	"sync"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"
	util4 "helm.sh/helm/v4/pkg/chart/common/util"
	chart4 "helm.sh/helm/v4/pkg/chart/v2"

	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// helmChart builds what Helm validates by.
func helmChart(c schema.Chart) *chart.Chart {
	out := &chart.Chart{Metadata: &chart.Metadata{Name: c.Name}, Schema: c.Schema}
	for _, sub := range c.Subcharts {
		out.AddDependency(helmChart(sub))
	}
	return out
}

func helm4Chart(c schema.Chart) *chart4.Chart {
	out := &chart4.Chart{Metadata: &chart4.Metadata{Name: c.Name}, Schema: c.Schema}
	for _, sub := range c.Subcharts {
		out.AddDependency(helm4Chart(sub))
	}
	return out
}

func TestForChart(t *testing.T) {
	closed := []byte(`{"additionalProperties":false,"properties":{"a":{"type":"integer"}}}`)
	tree := schema.Chart{Name: "web", Schema: []byte(`{"properties":{"name":{"type":"string"}}}`), Subcharts: []schema.Chart{
		{Name: "db", Schema: closed, Subcharts: []schema.Chart{{Name: "cache", Schema: closed}}},
		{Name: "plain"},
		{Name: "broken", Schema: []byte(`{"type":1}`)},
		{Name: "void", Schema: []byte{}},
	}}
	for name, c := range map[string]struct {
		reason string
		values string
		want   []told
		errors []string
	}{
		"nothing":   {reason: "no values, nothing to look at"},
		"null":      {reason: "null values are none", values: "{db: null, broken: null}"},
		"good":      {reason: "each under its key", values: "{name: x, db: {a: 1}}"},
		"a scalar":  {reason: "a subchart wants a map", values: "db: 1", want: []told{{"db", "type", "subchart values must be a map", ""}}},
		"no schema": {reason: "plain has none", values: "plain: {x: 1}"},
		"broken":    {reason: "only who has values is asked", values: "broken: {}", errors: []string{"web/broken"}},
		"void":      {reason: "an empty file is no schema", values: "void: {}", errors: []string{"web/void"}},
		"bad below": {
			reason: "paths begin at the root", values: "{name: 1, db: {a: x, global: {}, cache: {b: 1}}}",
			want: []told{
				{"db.a", "type", "expected integer, but got string", ""},
				{"db.cache", "additionalProperties", "the schema does not allow this key", ""},
				{"db.cache.b", "additionalProperties", "the schema does not allow this key", ""},
				{"db.global", "additionalProperties", "the schema does not allow this key", globalNext},
				{"name", "type", "expected string, but got number", quotesNext},
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			values := fixture.Values(t, c.values)
			var cache schema.Cache
			report := cache.ForChart(t.Context(), tree, values)
			if diff := cmp.Diff(c.want, tell(report.Report)); diff != "" {
				t.Errorf("%s: -want +got:\n%s", c.reason, diff)
			}
			var names []string
			for _, e := range report.Errors {
				names = append(names, e.Name)
			}
			if diff := cmp.Diff(c.errors, names); diff != "" {
				t.Errorf("%s: errors -want +got:\n%s", c.reason, diff)
			}
			for version, theirs := range map[int]error{
				3: chartutil.ValidateAgainstSchema(helmChart(tree), values), 4: util4.ValidateAgainstSchema(helm4Chart(tree), values),
			} {
				if (theirs == nil) != (len(report.Violations)+len(report.Errors) == 0) {
					t.Errorf("%s: Helm %d says %v", c.reason, version, theirs)
				}
			}
		})
	}
}

//test:race
func TestCacheKeepsByContent(t *testing.T) {
	var cache schema.Cache
	var wait sync.WaitGroup
	got := make([]*schema.Schema, 8)
	for i := range got {
		wait.Go(func() { got[i], _ = cache.Compile(t.Context(), fmt.Sprint(i), []byte(`{}`)) })
	}
	wait.Wait()
	for _, s := range got {
		if s == nil || s != got[0] {
			t.Fatal("one content was compiled more than once")
		}
	}
	for i := range 1100 { // more than it keeps
		if _, err := cache.Compile(t.Context(), "x", fmt.Appendf(nil, `{"minProperties":%d}`, i)); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := cache.Compile(t.Context(), "x", []byte(`{"type":1}`)); err == nil {
		t.Fatal("a failure has to stay one")
	}
	if _, err := cache.Compile(t.Context(), "x", []byte(`{"type":1}`)); err == nil {
		t.Fatal("a failure has to stay one when it is kept")
	}
}
