package fetch_test

import (
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/repo"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
)

const index = `apiVersion: v1
entries:
  db:
  - name: db
    urls: [db.tgz]
    version: 1.0.0
  web:
  - description: |
      It replaces 1.0.0.

      web:
    name: web
    urls: [new.tgz]
    version: v1.1.0
# An older one follows.
  - name: web
    urls: [old.tgz]
    version: 1.0.0+build
  web-ui:
  - {name: web-ui, urls: [ui.tgz], version: 9.0.0}
generated: "2026-01-02T03:04:05Z"
`

func TestIndexAgreesWithHelm(t *testing.T) {
	asJSON, _ := yaml.YAMLToJSON([]byte(index))
	file := filepath.Join(t.TempDir(), "index.yaml")
	parse := func(text []byte) (*repo.IndexFile, error) {
		if err := os.WriteFile(file, text, 0o600); err != nil {
			t.Fatal(err)
		}
		return repo.LoadIndexFile(file)
	}
	for name, tc := range map[string]struct {
		text      string
		isExcerpt bool
	}{
		"as Helm writes it": {index, true},
		"CRLF":              {strings.ReplaceAll(index, "\n", "\r\n"), true},
		"indented items":    {strings.NewReplacer("\n  -", "\n    -", "\n    ", "\n      ").Replace(index), true},
		"indented charts":   {strings.ReplaceAll(index, "\n  ", "\n    "), false},
		"JSON":              {string(asJSON), false},
		"an alias":          {strings.NewReplacer("[db.tgz]", "&a [db.tgz]", "[new.tgz]", "*a", "[old.tgz]", "*a").Replace(index), false},
	} {
		whole, errWhole := parse([]byte(tc.text))
		loaded, err := fetch.LoadIndex(t.Context(), name, func() ([]byte, error) { return []byte(tc.text), nil }, parse)
		if errWhole != nil || err != nil {
			t.Fatalf("%s: %v, %v", name, errWhole, err)
		}
		for _, revision := range []string{"1.0.0", "v1.0.0", "1.0.0+other", "1.1.0", "1.0", "*", "9.0.0"} {
			part, err := loaded.With("web", revision)
			if err != nil {
				t.Fatalf("%s, %s: %v", name, revision, err)
			}
			got, _ := part.Get("web", revision)
			want, _ := whole.Get("web", revision)
			wantsExcerpt := tc.isExcerpt && want != nil
			if !reflect.DeepEqual(got, want) || (len(part.Entries) == 1) != wantsExcerpt {
				t.Errorf("%s, %s: got %v among %d charts, want %v", name, revision, got, len(part.Entries), want)
			}
		}
	}
}
