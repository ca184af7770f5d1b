package controller

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/controller/clone"
	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

// leave creates a file in dir, and returns a function that reports whether it is still there.
func leave(t *testing.T, dir string) (exists func() bool) {
	t.Helper()
	file := filepath.Join(dir, "left")
	if err := errors.Join(os.MkdirAll(dir, 0o700), os.WriteFile(file, nil, 0o600)); err != nil {
		t.Fatal(err)
	}
	return func() bool {
		_, err := os.Stat(file)
		return err == nil
	}
}

func TestChartsExpire(t *testing.T) {
	now := time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)
	c := &controller{WorkDir: t.TempDir(), Now: func() time.Time { return now }}
	for _, step := range []struct {
		reason string
		after  time.Duration
		kept   bool
	}{
		{"what a killed run left goes at the start", 0, false},
		{"a chart stays for a day", cacheAge, true},
		{"and no longer", time.Minute, false},
	} {
		exists := leave(t, c.chartCache())
		now = now.Add(step.after)
		c.expireCharts()
		if exists() != step.kept {
			t.Errorf("%s: kept is %v", step.reason, exists())
		}
	}
}

func TestFullWorkDirIsFreed(t *testing.T) {
	server := gitserver.Start(t, gitserver.Options{})
	server.Commit(t, "Start", map[string]string{"a": "1"})
	c := &controller{WorkDir: t.TempDir(), Timing: DefaultTiming(time.Now)}
	c.clone = clone.New(c.cloneDir(), c.Now)
	sync := func() {
		t.Helper()
		if _, err := c.clone.Sync(t.Context(), clone.Access{URL: server.URL, Branch: "main"}); err != nil {
			t.Fatal(err)
		}
	}
	sync()
	for _, cause := range []syscall.Errno{syscall.EACCES, syscall.ENOSPC, syscall.EDQUOT} {
		full := cause != syscall.EACCES
		hasChart := leave(t, c.chartCache())
		hasObject := leave(t, filepath.Join(c.cloneDir(), ".git", "objects"))
		err := c.freeIfFull(fmt.Errorf("commit 1 file: %w", &fs.PathError{Op: "write", Path: "a", Err: cause}))
		sync()
		if !errors.Is(err, cause) || strings.Contains(err.Error(), "is full") != full {
			t.Errorf("%v: got %v", cause, err)
		}
		if hasChart() == full || hasObject() == full {
			t.Errorf("%v: the chart is kept: %v; the clone is kept: %v", cause, hasChart(), hasObject())
		}
	}
}
