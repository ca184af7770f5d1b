package check_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func TestTypesWithoutSchema(t *testing.T) {
	for name, c := range map[string]struct {
		defaults, custom, schema string
		want                     []string
	}{
		"a quoted boolean":               {"a: {b: true}", `a: {b: "false"}`, "", []string{"a.b"}},
		"numbers that are no quantities": {`{replicas: 1, tag: "1.9"}`, `{replicas: "3", tag: 1.10}`, "", []string{"replicas", "tag"}},
		"collections":                    {"{a: [x], b: {c: 1}}", "{a: {x: 1}, b: true}", "", []string{"a", "b"}},
		"same types":                     {"{a: 1, l: [x]}", "{a: 1.5, l: [1], other: 1}", "", nil},
		"empty defaults":                 {`{a: null, b: "", c: {}, d: []}`, "{a: 1, b: 1, c: [x], d: x}", "", nil},
		"zero and false are not empty":   {"{a: 0, b: false}", "{a: x, b: x}", "", []string{"a", "b"}},
		"null":                           {"a: 1", "a: null", "", nil},
		"quantities":                     {`{a: 100m, b: 1, c: 25%, cpu: "1", limits: {x.io/gpu: 1}}`, `{a: 1, b: 2Gi, c: 0, cpu: 0.5, limits: {x.io/gpu: "2"}}`, "", nil},
		"no quantity for one":            {"{cpu: 1, memory: 1Gi}", "{cpu: lots, memory: [1]}", "", []string{"cpu", "memory"}},
		"a schema decides its own keys":  {"{a: 1, b: 1}", "{a: x, b: x}", `{"properties":{"a":{"type":["string","number"]}}}`, []string{"b"}},
		"a subchart":                     {"", "{db: {port: x}, global: {tls: x}}", "", []string{"db.port", "global.tls"}},
	} {
		t.Run(name, func(t *testing.T) {
			r := web("", c.custom, c.defaults, c.schema)
			r.charts["charts/web/charts/db/Chart.yaml"] = "apiVersion: v2\nname: db\nversion: 1.0.0\n"
			r.charts["charts/web/charts/db/values.yaml"] = "{port: 1, global: {tls: true}}"
			var got []string
			for _, f := range r.run(t, check.Options{}, "values-type") {
				got = append(got, f.Path)
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("-want +got:\n%s", diff)
			}
		})
	}
}

func TestTypeNoteCanBeRaised(t *testing.T) {
	for config, severity := range map[string]finding.Severity{"": finding.Info, "rules: [{rule: values-type, severity: error, reason: x}]": finding.Error} {
		r := web("", "a:\n  b: x\n", "a: {b: 1}", "")
		r.config = config
		want := []finding.Finding{{Rule: "values-type", Severity: severity, App: "shop/web", File: customFile, Line: 2, Column: 3, Path: "a.b",
			Message: "the value is a string, but the chart's default is a number", Next: "use a number, unless the chart accepts both"}}
		if diff := cmp.Diff(want, r.run(t, check.Options{}, "values-type")); diff != "" {
			t.Errorf("%q: -want +got:\n%s", config, diff)
		}
		in, id := r.input(t), app.ID{Namespace: "shop", Release: "web"}
		loaded, err := in.Charts.Chart(t.Context(), chart.Source{Path: "charts/web"})
		if err != nil {
			t.Fatal(err)
		}
		a, err := argocd.New(map[string]any{"apiVersion": argocd.APIVersion, "kind": argocd.Kind, "metadata": map[string]any{"name": "shop-web"}, "spec": map[string]any{}})
		if err != nil {
			t.Fatal(err)
		}
		admission := check.NewCustom(in.Config, in.Detector, in.Schemas)
		doc, _ := admission.Text(id, customFile, []byte(r.files[customFile]))
		if got := admission.Chart(t.Context(), a, argocd.Source{}, loaded, id, nil, doc); finding.HasError(got) != finding.HasError(want) {
			t.Errorf("%q: admission disagrees: %v", config, got)
		}
	}
}
