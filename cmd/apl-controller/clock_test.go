//go:build apiserver

package main

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

// clock names a file that says how far the controller's processes are ahead of the real time. So a deadline passes when
// the test says so, and never before.
type clock string

func newClock(t *testing.T) clock { return clock(filepath.Join(t.TempDir(), "ahead")) }

// ahead returns 0 until advance has written the file.
func (c clock) ahead() time.Duration {
	text, _ := os.ReadFile(string(c))
	ahead, _ := time.ParseDuration(string(text))
	return ahead
}

func (c clock) now() time.Time { return time.Now().Add(c.ahead()) }

func (c clock) advance(t *testing.T, by time.Duration) {
	t.Helper()
	next := string(c) + ".next"
	check(t, os.WriteFile(next, []byte((c.ahead()+by).String()), 0o600))
	check(t, os.Rename(next, string(c)))
}
