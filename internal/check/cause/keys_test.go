package cause_test

import (
	"errors"
	"fmt"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// configMapApp returns an app whose chart renders one ConfigMap with the given data, and the keys of its custom values.
func configMapApp(t *testing.T, data, schemaText, managed, custom string) (cause.App, []values.Path) {
	t.Helper()
	files := fstest.MapFS{"Chart.yaml": {Data: []byte("apiVersion: v2\nname: web\nversion: 1.0.0\n")}}
	if data != "" {
		files["templates/cm.yaml"] = &fstest.MapFile{Data: []byte("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\ndata:\n  " + data + "\n")}
	}
	if schemaText != "" {
		files["values.schema.json"] = &fstest.MapFile{Data: []byte(schemaText)}
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, files); err != nil {
		t.Fatal(err)
	}
	loaded, err := chart.NewFolder(dir).Load(".")
	if err != nil {
		t.Fatal(err)
	}
	a := cause.App{Below: parse(t, managed).Values}
	a.Chart = loaded
	a.Rendering = chart.Rendering{Release: "web", KubeVersion: "1.33.0", Values: values.Merge(a.Below, parse(t, custom).Values)}
	var keys []values.Path
	for _, leaf := range values.Leaves(parse(t, custom).Values, nil) {
		keys = append(keys, leaf.Path)
	}
	return a, keys
}

func TestUnused(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ data, managed, custom, want string }{
		"a key without a default is read":       {data: "a: {{ .Values.a }}", custom: "{a: x, b: x, c: {d: x}}", want: "[b c.d]"},
		"random output is no change":            {data: "a: x{{ randAlpha 20 }}\n  b: {{ .Values.b }}", custom: "{a: x, b: x}", want: "[a]"},
		"a key that replaces random output":     {data: "a: {{ .Values.a | default (randAlpha 20) }}", custom: "a: x", want: "[]"},
		"a key that the chart requires":         {data: `a: x{{ $_ := required "a" .Values.a }}`, custom: "a: x", want: "[]"},
		"only one of two stand-ins can go":      {data: "a: {{ or .Values.a .Values.b }}", custom: "{a: x, b: x}", want: "[a]"},
		"a key that hides a managed value":      {data: "a: x{{ .Values.a }}", managed: "a: m", custom: `a: ""`, want: "[]"},
		"a key that repeats a managed value":    {data: "a: x{{ .Values.a.b }}", managed: "a: {b: m}", custom: "a: {b: m}", want: "[a.b]"},
		"a chart that fails proves nothing":     {data: `a: {{ fail "no" }}`, custom: "a: x", want: "[]"},
		"a chart without templates, the same":   {custom: "a: x", want: "[]"},
		"a key that only changes a comment":     {data: "a: x # {{ .Values.a }}", custom: "a: x", want: "[a]"},
		"the last key of a map removes the map": {data: `a: x{{ hasKey .Values "a" }}`, custom: "a: {b: x}", want: "[]"},
	} {
		a, keys := configMapApp(t, c.data, "", c.managed, c.custom)
		if got := fmt.Sprint(a.Unused(t.Context(), keys)); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestCulprit(t *testing.T) {
	t.Parallel()
	many := "{a: x, b: x, c: x, d: x, e: x, f: x, g: x, h: x, i: x, j: x, k: x, l: x, m: x, z: 1}"
	for name, c := range map[string]struct{ data, managed, custom, want string }{
		"one of many":                     {data: `a: x{{ upper (.Values.z | default "") }}`, custom: many, want: "z"},
		"the value, not its switch":       {data: `a: x{{ if .Values.a }}{{ upper (.Values.z | default "") }}{{ end }}`, custom: "{a: true, z: 1}", want: "z"},
		"a switch that needs another key": {data: `a: x{{ if .Values.a }}{{ required "z" .Values.z }}{{ end }}`, custom: "{a: true, b: x}", want: "a"},
		"beside a required key":           {data: `a: {{ required "a" .Values.a }}{{ upper (.Values.z | default "") }}`, custom: "{a: x, z: 1}", want: "z"},
		"a null over a managed value":     {data: "a: {{ .Values.a.b }}", managed: "a: {b: x}", custom: "a: null", want: "a"},
		"no custom key is at fault":       {data: `a: {{ fail "no" }}`, custom: many},
	} {
		a, keys := configMapApp(t, c.data, "", c.managed, c.custom)
		got := ""
		if key := a.Culprit(t.Context(), keys); key != nil {
			got = key.String()
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestBlameTriesAMapAsAWhole(t *testing.T) {
	t.Parallel()
	const custom = "{a: x, b: {c: {d: x, e: x}, f: x}}"
	a, _ := configMapApp(t, `a: x{{ upper (.Values.b.c | default "") }}`, "", "", custom)
	if got := a.Blame(t.Context(), parse(t, custom).Values).String(); got != "b.c" {
		t.Errorf("got %s, want b.c", got)
	}
}

func TestPrepareAppliesARemoteSchemaOrWarns(t *testing.T) {
	t.Parallel()
	a, _ := configMapApp(t, "a: x", `{"properties": {"a": {"$ref": "https://schemas.example/a.json"}}}`, "", "a: hunter2")
	a.Schemas = schema.NewCache(nil)
	r, warning, err := a.Prepare()
	if err != nil || !r.SkipSchema || !strings.Contains(warning, "DIR/schemas.example/a.json and pass --schema-dir") {
		t.Errorf("without a copy: %v, %q, %v", r.SkipSchema, warning, err)
	}
	if _, err := a.Documents(t.Context()); err != nil {
		t.Error(err)
	}
	a.Schemas = schema.NewCache(fstest.MapFS{"schemas.example/a.json": {Data: []byte(`{"type": "integer"}`)}})
	if _, warning, err = a.Prepare(); warning != "" || !errors.Is(err, chart.ErrRender) || !strings.HasSuffix(err.Error(), "rejects the values at a") {
		t.Errorf("with a copy: %q, %v", warning, err)
	}
	a, _ = configMapApp(t, "a: x", `{"type": "object"}`, "", "a: x")
	if r, warning, err = a.Prepare(); r.SkipSchema || warning != "" || err != nil {
		t.Errorf("Helm validates a local schema: %v, %q, %v", r.SkipSchema, warning, err)
	}
}

func TestConfirmDropsAdviceToRemoveAUsedKey(t *testing.T) {
	t.Parallel()
	a, _ := configMapApp(t, "a: {{ .Values.a }}", "", "", "{a: x, b.c: x}")
	dotted := values.Path{}.Key("b.c").String()
	all := []finding.Finding{{Rule: "custom-without-effect", Path: "a"}, {Rule: "custom-unknown", Path: dotted}, {Rule: "custom-retyped", Path: "a"}}
	if diff := cmp.Diff(all[1:], a.Confirm(t.Context(), all)); diff != "" {
		t.Error(diff)
	}
}
