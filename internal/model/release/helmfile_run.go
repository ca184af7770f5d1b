package release

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"time"
	"unicode"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/procgroup"
)

const (
	// helmfileGrace is how long to wait for helmfile to exit after a cancel, and for its children to close their output.
	helmfileGrace = 5 * time.Second
	// stderrLines and stderrBytes limit how much of stderr is shown. The end is kept, because errors come last.
	stderrLines = 20
	stderrBytes = 4000
	keptBytes   = 256 << 10
)

// executable returns the path of helmfile in dir, or "" if it is missing or dir is relative.
func executable(dir string) string {
	if !filepath.IsAbs(dir) {
		return ""
	}
	path, err := exec.LookPath(filepath.Join(dir, "helmfile"))
	if err != nil {
		return ""
	}
	return path
}

// run runs helmfile without a terminal and returns its stdout. Helmfile and its child processes are stopped when ctx is
// done or the timeout expires.
func (h *Helmfile) run(ctx context.Context, binary, scratch string, args ...string) ([]byte, error) {
	command := "helmfile " + args[0]
	done := h.stage(ctx, command)
	defer done()
	limited, cancel := context.WithTimeout(ctx, h.timeout)
	defer cancel()
	cmd := exec.CommandContext(limited, binary, args...)
	cmd.Dir = h.dir
	cmd.Env = append(h.environ[:len(h.environ):len(h.environ)], "TMPDIR="+scratch)
	cmd.WaitDelay = helmfileGrace
	out, stderr := &headBuffer{limit: MaxSize}, &tailBuffer{}
	cmd.Stdout, cmd.Stderr = out, stderr
	procgroup.Isolate(cmd)
	err := cmd.Run()
	procgroup.Kill(cmd)
	switch {
	case ctx.Err() != nil:
		return nil, fmt.Errorf("%s in %s: %w", command, h.dir, ctx.Err())
	case limited.Err() != nil:
		return nil, fmt.Errorf("%w: %s in %s timed out after %s%s", ErrHelmfile, command, h.dir, h.timeout, h.stderrExcerpt(stderr))
	case errors.Is(err, exec.ErrWaitDelay):
		err = nil // helmfile succeeded, but a child process kept its output open
	}
	var exit *exec.ExitError
	switch {
	case errors.As(err, &exit):
		return nil, fmt.Errorf("%w: %s in %s: %w%s\ncheck that it runs there with the same ENV_DIR and environment",
			ErrHelmfile, command, h.dir, exit, h.stderrExcerpt(stderr))
	case err != nil:
		return nil, fmt.Errorf("%w: run %s: %w", ErrHelmfile, command, err)
	case out.truncated:
		return nil, fmt.Errorf("%w: %s in %s printed more than %d MiB", ErrHelmfile, command, h.dir, MaxSize>>20)
	}
	return out.data.Bytes(), nil
}

// stderrExcerpt returns the end of stderr, with secrets masked and control characters removed.
func (h *Helmfile) stderrExcerpt(stderr *tailBuffer) string {
	if h.mask == nil {
		return ""
	}
	// Mask before truncating: an earlier line may be needed to recognize a secret.
	text := strings.Map(func(r rune) rune {
		if r != '\n' && r != '\t' && !unicode.IsPrint(r) {
			return -1
		}
		return r
	}, strings.ToValidUTF8(string(stderr.data), "?"))
	var lines []string
	for line := range strings.SplitSeq(h.mask(text), "\n") {
		if strings.TrimSpace(line) != "" {
			lines = append(lines, "  "+strings.TrimRight(line, " \t"))
		}
	}
	lines = lines[max(0, len(lines)-stderrLines):]
	end := strings.Join(lines, "\n")
	if len(end) > stderrBytes {
		end = "  ..." + strings.ToValidUTF8(end[len(end)-stderrBytes:], "")
	}
	if end == "" {
		return "; no output"
	}
	return "; output:\n" + end
}

// headBuffer keeps the first bytes written to it, up to a limit.
type headBuffer struct {
	data      bytes.Buffer
	limit     int
	truncated bool
}

func (b *headBuffer) Write(p []byte) (int, error) {
	room := b.limit - b.data.Len()
	if len(p) > room {
		b.truncated = true
	}
	b.data.Write(p[:min(len(p), room)])
	return len(p), nil
}

// tailBuffer keeps the end of what is written to it: at least keptBytes bytes.
type tailBuffer struct{ data []byte }

func (e *tailBuffer) Write(p []byte) (int, error) {
	e.data = append(e.data, p...)
	if len(e.data) > 2*keptBytes {
		e.data = bytes.Clone(e.data[len(e.data)-keptBytes:])
	}
	return len(p), nil
}
