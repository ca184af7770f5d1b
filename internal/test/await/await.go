// Package await lets tests wait for a condition. Only tests import it.
package await

import (
	"errors"
	"testing"
	"time"
)

const (
	// patience is long enough for a busy machine. Only a test that fails waits that long.
	patience = time.Minute
	interval = 50 * time.Millisecond
)

var errNotDone = errors.New("the condition is still false")

// Until calls done until it reports true, and ends the test if that takes more than a minute. what completes the message
// "gave up waiting for".
func Until(t testing.TB, what string, done func() bool) {
	t.Helper()
	NoError(t, what, func() error {
		if !done() {
			return errNotDone
		}
		return nil
	})
}

// NoError is like Until, for a condition that says why it does not hold yet. The message ends with its last error.
func NoError(t testing.TB, what string, check func() error) {
	t.Helper()
	deadline := time.After(patience)
	for err := check(); err != nil; err = check() {
		select {
		case <-deadline:
			t.Fatalf("gave up waiting for %s: %v", what, err)
		case <-time.After(interval):
		}
	}
}
