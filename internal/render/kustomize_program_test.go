//go:build e2e

package render_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestKustomizeProgram holds each difference to the real program, which can have either version.
// What is not supported has no result to compare.
func TestKustomizeProgram(t *testing.T) {
	version, _ := exec.CommandContext(t.Context(), "kustomize", "version").Output()
	argoCD := map[string]string{"v5.8.1": "3.4.3", "v5.8.3": "3.4.18"}[strings.TrimSpace(string(version))]
	if argoCD == "" {
		t.Fatal("the PATH has neither kustomize 5.8.1 nor 5.8.3; take any other off the PATH, and run make test-argocd")
	}
	for name, d := range kustomizeDifferences() {
		a := d.app(argoCD)
		dir := t.TempDir()
		_, repo, _ := a.load(t)
		if err := os.CopyFS(dir, repo.MapFS); err != nil {
			t.Fatal(err)
		}
		output, err := exec.CommandContext(t.Context(), "kustomize", "build", filepath.Join(dir, "web")).Output()
		want := strings.Join(strings.Fields(strings.ReplaceAll(string(output), "---\n", "")), " ")
		switch result := a.result(t); {
		case strings.HasPrefix(result, "unsupported: "):
		case strings.HasPrefix(result, "fails: ") != (err != nil):
			t.Errorf("%s: got %q, and the program's error is %v", name, result, err)
		case err == nil && built(t, a) != want:
			t.Errorf("%s: got %q, want %q", name, built(t, a), want)
		}
	}
}
