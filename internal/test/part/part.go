// Package part lets make test run only a part of the dear tests. The gate and a plain go test run all of them.
package part

import (
	"os"
	"testing"
)

// IsQuick reports whether only the quick part of the tests runs.
func IsQuick() bool { return os.Getenv("QUICK_TESTS") == "1" }

// LeaveToGate skips a test in the quick part.
func LeaveToGate(t *testing.T) {
	t.Helper()
	if IsQuick() {
		t.Skip("make test-all runs this test")
	}
}
