package plugin_test

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// BenchmarkOverrides compares the CPU time of get --overrides with that of validate, on the recorded platform with 200
// more overrides. Each app gets its share in a commit of its own.
//
//bench:bound
func BenchmarkOverrides(b *testing.B) {
	const wanted = 200
	r := migratedCorpus(b)
	folders, err := filepath.Glob(r.path("env/values/*/*"))
	if err != nil {
		b.Fatal(err)
	}
	added := 0
	for i, folder := range folders {
		added += addOverrides(b, r, folder, (wanted-added)/(len(folders)-i)+1)
		commitAll(b, r.dir)
	}
	if added < wanted {
		b.Fatalf("the apps took %d overrides, want %d", added, wanted)
	}
	charts := r.charts
	if os.Getenv("APL_CORE") != "" {
		charts = aplCore(b)
	}
	cpu := func(want string, args ...string) time.Duration {
		cmd := exec.CommandContext(b.Context(), "../bin/kubectl-apl", append(args, "--repo", r.dir, "--charts", charts)...)
		out, _ := cmd.CombinedOutput() // validate may find errors.
		if !strings.Contains(string(out), want) {
			b.Fatalf("%v: want %q; run make bench\n%.500s", args, want, out)
		}
		return spentCPU(cmd)
	}
	ours := func() time.Duration { return cpu(" overrides: ", "get", "--overrides") }
	speed.HoldToRatio(b, 1, "x-validate", ours, func() time.Duration { return cpu(" apps", "validate") })
}

// addOverrides overrides up to count managed lists and resource quantities of an app, and returns their number.
func addOverrides(b *testing.B, r *platformRepo, folder string, count int) (added int) {
	read := func(name string) map[string]any {
		text, err := os.ReadFile(filepath.Join(folder, name))
		if err != nil {
			b.Fatal(err)
		}
		tree, _ := values.DecodeObject(name, text) // It is nil for a file without values.
		return values.Merge(map[string]any{}, tree)
	}
	custom := read("values.custom.yaml")
	for _, leaf := range values.Leaves(read("values.managed.yaml"), nil) {
		items, _ := leaf.Value.([]any)
		_, isSet := values.Lookup(custom, leaf.Path)
		switch {
		case added == count, isSet:
			continue
		case len(items) > 1:
			values.Put(custom, leaf.Path, items[1:])
		case strings.HasSuffix(leaf.Path.String(), ".memory"):
			values.Put(custom, leaf.Path, "777Mi")
		case strings.HasSuffix(leaf.Path.String(), ".cpu"):
			values.Put(custom, leaf.Path, "777m")
		default:
			continue
		}
		added++
	}
	text, err := values.Marshal(custom)
	if err != nil {
		b.Fatal(err)
	}
	r.write(b, filepath.Join(folder, "values.custom.yaml"), fmt.Sprintf("# %d overrides\n%s", added, text))
	return added
}
