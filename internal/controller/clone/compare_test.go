package clone

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

// The test counts allocations, so it cannot run in parallel.
func TestSameAtForEachAppOfAWideFolder(t *testing.T) {
	const apps, changed = 300, maxDecoded // The changed apps have more trees than are kept.
	f := startAlone(t, gitserver.Options{})
	addCommits(t, f.server, apps, apps)
	before := f.server.Head(t)
	edits := files{}
	for i := range changed {
		edits[fmt.Sprintf("apps/%d/values.yaml", i)] = "count: changed\n"
	}
	after := f.server.Commit(t, "Change some", edits)
	f.mustSync()

	var got []string
	allocations := testing.AllocsPerRun(1, func() {
		got = nil
		for i := range apps {
			if path := fmt.Sprintf("apps/%d/values.yaml", i); !f.SameAt(before, after, path) {
				got = append(got, path)
			}
		}
	})
	slices.Sort(got)
	if want := strings.Fields(f.git("diff", "--name-only", before, after)); !slices.Equal(got, want) {
		t.Errorf("these differ: %v, want %v", got, want)
	}
	// Decoding the folder allocates at least once for each of its entries.
	if perApp := allocations / apps; perApp > apps {
		t.Errorf("one comparison makes %.0f allocations, so it decodes the folder again", perApp)
	}
	if f.SameAt(strings.Repeat("1", 40), after, "apps") {
		t.Error("a commit that the clone lacks has the same folder")
	}
}
