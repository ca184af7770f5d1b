package admission

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
)

// No bound is met by real values: those of the platform's charts, comments and all, and those that the platform computes.
func TestBoundsLeaveRoom(t *testing.T) {
	files, _ := filepath.Glob(filepath.Join(shared.Corpus(t, "charts"), "*", "values.yaml"))
	managed, _ := filepath.Glob(filepath.Join(shared.Corpus(t, "managed"), "*.yaml"))
	if files = append(files, managed...); len(files) == 0 {
		t.Fatal("the recording has no values")
	}
	j, c := judge(), &catalog.Catalog{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		v := j.Values(t.Context(), Values{App: harbor(), Text: string(text), Application: application(t, good()), Catalog: c})
		if said := v.Message(1 << 20); strings.Contains(said, secret.RuleUnscanned) {
			t.Errorf("%s: %s", file, said)
		}
	}
}
