//go:build apiserver

package chart

import (
	"io"
	"log"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TestNullsOfAnyChart holds the merged values of drawn charts to those of the Helm that Argo CD 3.4 runs.
func TestNullsOfAnyChart(t *testing.T) {
	defer log.SetOutput(log.Writer())
	log.SetOutput(io.Discard)
	program, dir, ctx := fixture.Must(exec.LookPath("older-helm")), t.TempDir(), t.Context()
	rapid.Check(t, func(t *rapid.T) {
		files := map[string][]byte{"templates/all.yaml": []byte("values: {{ toJson .Values }}\n")}
		drawFiles(t, drawChart(t, "top", rapid.IntRange(0, 2).Draw(t, "depth"))(), "", files)
		user := drawMap(t)
		got, err := (&Chart{chart: load3(files)}).Effective(user)

		files["user.yaml"] = fixture.Must(yaml.Marshal(user))
		fixture.Check(t, os.RemoveAll(dir))
		for name, text := range files {
			fixture.Check(t, os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755))
			fixture.Check(t, os.WriteFile(filepath.Join(dir, name), text, 0o600))
		}
		out, errHelm := exec.CommandContext(ctx, program, "template", dir, "--values", filepath.Join(dir, "user.yaml")).Output()
		if (err == nil) != (errHelm == nil) {
			t.Fatalf("Helm says %v, we say %v\n%q", errHelm, err, files)
		}
		if err != nil {
			return
		}
		if want := fixture.Tree(t, string(out))["values"]; !values.Equal(want, got) {
			t.Fatalf("(-Helm +ours)\n%s\n%q", cmp.Diff(want, got), files)
		}
	})
}
