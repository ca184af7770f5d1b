// Package await lets tests wait for a condition. Only tests import it.
package await

import (
	"testing"
	"time"
)

const (
	// patience is long enough for a busy machine. Only a test that fails waits that long.
	patience = time.Minute
	interval = 50 * time.Millisecond
)

// Until calls done until it reports true, and ends the test if that takes more than a minute. what completes the message
// "gave up waiting for".
func Until(t testing.TB, what string, done func() bool) {
	t.Helper()
	deadline := time.After(patience)
	for !done() {
		select {
		case <-deadline:
			t.Fatalf("gave up waiting for %s", what)
		case <-time.After(interval):
		}
	}
}
