package apps

import (
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// TestExternalInterrupted holds that an interrupt does not wait for what the program has started, and leaves no folder.
func TestExternalInterrupted(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	program := filepath.Join(t.TempDir(), "slow")
	// The child keeps the streams open until the test has ended and removed the program.
	if err := os.WriteFile(program, []byte("#!/bin/sh\nwhile [ -e \"$0\" ]; do sleep 1; done &\necho started\nwait\n"), 0o755); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	started := &onWrite{do: cancel}
	o := &diffOptions{Streams: cli.Streams{Out: started, ErrOut: &bytes.Buffer{}}}
	_, err := o.external(ctx, program, []compare.Text{{Name: "docs/wiki", File: "docs.wiki", Repo: "a: 1\n"}})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("got %v, want an interrupt", err)
	}
	if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v %v", left, err)
	}
}

// onWrite does something as soon as it is written to.
type onWrite struct{ do func() }

func (w *onWrite) Write(p []byte) (int, error) {
	w.do()
	return len(p), nil
}
