package helmtemplate_test

import (
	"os"
	"testing"
	"testing/fstest"

	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func TestHelmDifferences(t *testing.T) {
	const dropped = ": the key is null with Helm 3, but unset with Helm 4"
	for name, c := range map[string]struct {
		data, file string // The chart has no template if data is empty.
		want       []string
	}{
		"no template sees a null":  {data: "{v: '{{ .Values.a.x | default 1 }}'}"},
		"a random value":           {data: "{v: '{{ randAlpha 8 }}'}"},
		"one null is printed":      {data: "{v: '{{ toJson .Values.b }}'}", want: []string{"b.x" + dropped}},
		"two of them":              {data: "{v: '{{ toJson .Values.a }} {{ toJson .Values.c }}'}", want: []string{"a.x" + dropped, "c.x" + dropped}},
		"two only together":        {data: "{v: '{{ and (hasKey .Values.a \"x\") (hasKey .Values.c \"x\") }}'}", want: []string{"a.x" + dropped, "b.x" + dropped, "c.x" + dropped}},
		"an unread later document": {data: "{v: '1'}", file: "size: 1\n---\nsize: 2\n"},
		"a later document":         {data: "{v: '{{ .Values.size }}'}", file: "size: 1\n---\nsize: 2\n", want: []string{"size: this key gets a different value with Helm 4 than with Helm 3"}},
		"no key is the cause":      {data: "{v: '{{ .Capabilities.HelmVersion.Version }}'}", want: []string{": Helm 3 and Helm 4 render a ConfigMap differently"}},
		"no templates":             {want: []string{"a.x" + dropped, "b.x" + dropped, "c.x" + dropped}},
	} {
		t.Run(name, func(t *testing.T) {
			files := fstest.MapFS{
				"web/Chart.yaml":  {Data: []byte("{apiVersion: v2, name: web, version: 1.0.0}\n")},
				"web/values.yaml": {Data: []byte("{a: {x: null}, b: {x: null}, c: {x: null}}\n")},
			}
			if c.data != "" {
				files["web/templates/a.yaml"] = &fstest.MapFile{Data: []byte("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: " + c.data)}
			}
			dir := t.TempDir()
			fixture.Check(t, os.CopyFS(dir, files))
			located := fixture.Must(chart.NewStore(chart.WithFolder(dir), chart.WithOffline()).Locate(t.Context(), chart.Source{RepoURL: "https://git.example.test/charts", Path: "web"}))
			release := helmtemplate.Input{Chart: fixture.Must(located.Load()), Release: "web", Namespace: "shop"}
			var got []string
			for _, f := range release.HelmDifferences(t.Context(), finding.Finding{}, []helmtemplate.ValuesFile{{Name: "v.yaml", Text: []byte(c.file)}}, secret.New()) {
				got = append(got, f.Path+": "+f.Message)
			}
			fixture.Same(t, "findings", got, c.want)
		})
	}
}
