// Package alloc measures work by the memory that it allocates. Unlike a time, that measure is the same on a busy machine.
// It covers the whole process, so a test that uses it must not be parallel.
package alloc

import (
	"runtime"
	"testing"
)

// Bytes returns how many bytes the work allocates.
func Bytes(work func()) uint64 {
	before := total()
	work()
	return total() - before
}

// AtMost fails the test if the rest of it allocates more than so many MiB.
func AtMost(t *testing.T, mebibytes uint64) {
	t.Helper()
	before := total()
	t.Cleanup(func() {
		allocated := (total() - before) >> 20
		if allocated > mebibytes {
			t.Errorf("the test allocates %d MiB, want at most %d", allocated, mebibytes)
		}
	})
}

func total() uint64 {
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return stats.TotalAlloc
}
