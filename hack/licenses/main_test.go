package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

func TestAllThatIsLinkedHasALicense(t *testing.T) {
	part.LeaveToGate(t)
	file := filepath.Join(t.TempDir(), "licenses", "all")
	if err := write(t.Context(), file, []string{"../../cmd/..."}); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	// The last one is linked only on Windows.
	for _, heading := range []string{`Go: LICENSE`, `helm.sh/helm/v3 v\S+: LICENSE`, `github.com/prometheus/client_golang v\S+: NOTICE`, `github.com/inconshreveable/mousetrap v\S+: LICENSE`} {
		if !regexp.MustCompile(`(?m)^==== ` + heading + `$`).Match(text) {
			t.Errorf("%s is missing", heading)
		}
	}
}

func TestModuleWithoutALicense(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "NOTICE"), nil, 0o600); err != nil {
		t.Fatal(err)
	}
	_, err := collect(map[string]module{"example.test/m v1.0.0": {dir, map[string]bool{dir: true}}})
	if err == nil || !strings.Contains(err.Error(), "example.test/m v1.0.0 has no license") {
		t.Errorf("got %v", err)
	}
}
