//go:build long && !race

package plugin_test

import (
	"os"
	"os/exec"
	"testing"
)

// TestMemoryValidate holds how much memory validate takes for the recorded platform 25 times over.
func TestMemoryValidate(t *testing.T) {
	r := migratedCorpus(t)
	apps := r.multiply(t, times)
	cmd := exec.CommandContext(t.Context(), program(t), "validate", "--repo", r.dir, "--charts", r.charts, "--strict-keys", "-o", "json")
	cmd.Env = append(os.Environ(), "HOME="+t.TempDir())
	peak := watchMemory(t, cmd)
	if out, err := cmd.Output(); err != nil {
		t.Fatalf("%v\n%s", err, tail(out))
	}
	most := peak()
	t.Logf("%d apps: %d MiB at most", len(apps), most>>20)
	if most > maxValidateMemory {
		t.Errorf("%d MiB at most; wanted are %d", most>>20, maxValidateMemory>>20)
	}
}
