package drift

import (
	"maps"
	"os"
	"testing"
	"testing/fstest"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

func TestOnlyAChartThatCanReadOtherKeysIsAnUpgrade(t *testing.T) {
	load := func(edited map[string]string) *chart.Chart {
		texts := map[string]string{
			"Chart.yaml": "{apiVersion: v2, name: web, version: 1.0.0}", "values.yaml": "tag: v1",
			"values-prod.yaml": "tag: v2\nhost: '{{ .Values.domain }}'", "templates/a.yaml": "a: {{ .Values.tag }}",
		}
		maps.Copy(texts, edited)
		files := fstest.MapFS{}
		for name, text := range texts {
			files[name] = &fstest.MapFile{Data: []byte(text)}
		}
		dir := t.TempDir()
		if err := os.CopyFS(dir, files); err != nil {
			t.Fatal(err)
		}
		loaded, err := chart.NewFolder(dir).Load(".")
		if err != nil {
			t.Fatal(err)
		}
		return loaded
	}
	for name, c := range map[string]struct {
		file, text string
		same       bool
	}{
		"a value in a value file":   {"values-prod.yaml", "tag: v3\nhost: '{{ .Values.domain }}'", true},
		"a new value file":          {"values-test.yaml", "tag: v3", true},
		"an action in a value file": {"values-prod.yaml", "tag: v2\nhost: '{{ .Values.zone }}'", false},
		"an action in a template":   {"templates/a.yaml", "a: {{ .Values.version }}", false},
		"a default":                 {"values.yaml", "version: v1", false},
		"a schema":                  {"values.schema.json", "{}", false},
	} {
		if got := ReadsSameKeys(load(nil), load(map[string]string{c.file: c.text})); got != c.same {
			t.Errorf("%s: got %t, want %t", name, got, c.same)
		}
	}
}
