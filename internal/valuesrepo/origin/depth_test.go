package origin

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/test/alloc"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// A report prints the path of each leaf, so it may grow with the depth, but not with its square.
func TestAllocationsGrowWithDepth(t *testing.T) {
	const keys = 2000
	detector := secret.New()
	allocated := func(depth int) uint64 {
		var leaves strings.Builder
		for i := range keys {
			fmt.Fprintf(&leaves, "k%d: v, ", i)
		}
		doc, err := values.Parse("custom", []byte(strings.Repeat("{a: ", depth)+"{"+leaves.String()+strings.Repeat("}", depth+1)))
		if err != nil {
			t.Fatal(err)
		}
		return alloc.Bytes(func() {
			report, err := New(Input{App: inventory.App{Custom: doc}, Detector: detector})
			if err != nil || len(report.Values) != keys {
				t.Fatalf("New(...): %v, want %d values", err, keys)
			}
		})
	}
	allocated(1) // compiles the detector's rules
	if shallow, deep := allocated(30), allocated(120); deep > 5*shallow {
		t.Errorf("30 levels allocate %d bytes and 120 levels %d, want at most five times as many", shallow, deep)
	}
}
