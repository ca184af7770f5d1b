package plugin_test

import (
	"encoding/json"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

// TestEditorSchemasAcceptRealFiles validates each file that the setting names, and each managed file as if it were
// the custom one.
func TestEditorSchemasAcceptRealFiles(t *testing.T) {
	part.LeaveToGate(t)
	t.Parallel()
	for name, migrated := range map[string]func(*testing.T) *platformRepo{
		"Testdata": migratedPlatform,
		"Corpus":   func(t *testing.T) *platformRepo { return migratedCorpus(t) },
	} {
		t.Run(name, func(t *testing.T) {
			r := migrated(t)
			r.write(t, r.path(".apl.yaml"), "helm: 3\n")
			code, out, errOut := runMain(t, "schema", "editor", "--repo", r.dir, "--charts", r.charts, "-o", "json")
			var setting map[string]map[string]string
			if err := json.Unmarshal([]byte(out), &setting); err != nil || code != plugin.ExitDone {
				t.Fatalf("exit code %d, %v: %s", code, err, errOut)
			}
			customs, _ := filepath.Glob(r.path("env/values/*/*/values.custom.yaml"))
			if got := len(setting["yaml.schemas"]); len(customs) == 0 || got != len(customs)+1 {
				t.Fatalf("%d schemas for .apl.yaml and %d custom files", got, len(customs))
			}
			for file, target := range setting["yaml.schemas"] {
				compiled, err := schema.Compile(file, []byte(r.read(t, file)))
				if err != nil {
					t.Fatal(err)
				}
				for _, name := range []string{target, strings.Replace(target, ".custom.", ".managed.", 1)} {
					doc, err := values.Parse(name, []byte(r.read(t, name)))
					if err != nil {
						t.Fatal(err)
					}
					if report, err := compiled.Validate(t.Context(), doc.Values); err != nil || len(report.Violations) > 0 {
						t.Errorf("%s: %v, %v", name, report.Violations, err)
					}
				}
			}
		})
	}
}
