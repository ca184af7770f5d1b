//go:build long && !race

package migrate_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/internal/test/alloc"
	"github.com/kubectl-apl/kubectl-apl/internal/test/shared"
)

// TestMemory holds that a plan of 4,200 Applications stays in bounds: memory, and what is allocated for each of them. It
// copies the recording of the real platform where that is here, and else the project's own, whose apps are smaller.
func TestMemory(t *testing.T) {
	r := recording(shared.Largest(t))
	one := r.times(t, 1)
	n := (manyApps + one.apps - 1) / one.apps
	many := r.times(t, n)

	var small, large *migrate.Plan
	eachOfFew := alloc.Bytes(func() { small = one.plan(t) }) / uint64(one.apps)
	var eachOfMany uint64
	most := peak(func() { eachOfMany = alloc.Bytes(func() { large = many.plan(t) }) / uint64(many.apps) })

	t.Logf("%d Applications: %d MiB at most; allocated: %d KiB for each, %d KiB for each of %d",
		many.apps, most>>20, eachOfMany>>10, eachOfFew>>10, one.apps)
	if many.apps < manyApps || large.Summary.Migrate != n*small.Summary.Migrate || large.Summary.Blocked != n*small.Summary.Blocked {
		t.Fatalf("%d times %+v is %+v", n, small.Summary, large.Summary)
	}
	if most > maxMemory {
		t.Errorf("%d MiB at most, wanted are %d", most>>20, int(maxMemory)>>20)
	}
	if eachOfMany > eachOfFew+eachOfFew/4 {
		t.Errorf("%d bytes are allocated for each of many and %d for each of few: that does not grow linearly", eachOfMany, eachOfFew)
	}
}
