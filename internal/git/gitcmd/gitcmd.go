// Package gitcmd runs the git binary: without prompts, under a timeout, and with credentials masked in its errors.
package gitcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/procgroup"
)

const (
	timeout   = 10 * time.Minute // hooks can be slow
	grace     = 3 * time.Second  // time for git to remove its locks, and for child processes to close pipes
	patience  = time.Minute      // time for standard output to end after git has
	maxOutput = 256 << 20
)

// dropped matches environment variables that would select another repo, change how git reads paths, or log credentials.
var dropped = regexp.MustCompile(`^GIT_(DIR|WORK_TREE|INDEX_FILE|COMMON_DIR|PREFIX|\w*OBJECT_DIRECTOR\w+|NAMESPACE|` +
	`QUARANTINE_PATH|(SHALLOW|GRAFT)_FILE|REPLACE_REF_BASE|\w+_PATHSPECS|REFLOG_ACTION|CONFIG|DEFAULT_HASH|` +
	`CURL_VERBOSE|TRACE\w*|INTERNAL\w*)=`)

// Git runs the git binary in Dir. Its With methods return a changed copy.
type Git struct {
	Dir     string
	Secrets []string // masked in errors
	Lock    *os.File // passed to git, so that the lock is held even if this process is killed

	path, input string
	progress    io.Writer
	env, config []string
}

// Find looks for git in pathList. It skips relative folders, so that it never runs a binary from the work tree.
func Find(pathList string, environ []string, dir string) Git {
	g := Git{Dir: dir, env: slices.DeleteFunc(slices.Clone(environ), dropped.MatchString)}
	for _, folder := range filepath.SplitList(pathList) {
		if path, err := exec.LookPath(filepath.Join(folder, "git")); err == nil && filepath.IsAbs(folder) {
			g.path = path
			break
		}
	}
	return g.WithEnv("GIT_EDITOR=:", "GIT_TERMINAL_PROMPT=0", "GCM_INTERACTIVE=never", "GIT_FLUSH=0")
}

// FindReader returns the git in PATH, set up to run no hook or monitor, and not to fetch what a partial clone lacks.
func FindReader(dir string) Git {
	return Find(os.Getenv("PATH"), os.Environ(), dir).WithConfig("core.fsmonitor=", "core.hooksPath="+os.DevNull).
		WithEnv("GIT_OPTIONAL_LOCKS=0", "GIT_NO_LAZY_FETCH=1", "GIT_ALLOW_PROTOCOL=none", "GIT_NO_REPLACE_OBJECTS=1")
}

// Found reports whether there is a binary to run.
func (g Git) Found() bool { return g.path != "" }

// WithEnv adds NAME=value pairs to the environment.
func (g Git) WithEnv(pairs ...string) Git {
	g.env = slices.Concat(g.env, pairs)
	return g
}

// WithConfig adds key=value settings.
func (g Git) WithConfig(pairs ...string) Git {
	for _, pair := range pairs {
		g.config = append(slices.Clip(g.config), "-c", pair)
	}
	return g
}

// WithInput sets standard input.
func (g Git) WithInput(text string) Git {
	g.input = text
	return g
}

// WithProgress copies all that git prints to a writer.
func (g Git) WithProgress(progress io.Writer) Git {
	g.progress = progress
	return g
}

// Output returns git's standard output, even if git fails. Cancelling ctx stops git and its child processes.
func (g Git) Output(ctx context.Context, args ...string) (string, error) {
	if !g.Found() {
		return "", fmt.Errorf("git %s: %w", args[0], exec.ErrNotFound)
	}
	ctx, stop := context.WithTimeout(ctx, timeout)
	defer stop()
	if args[0] != "commit" { // we parse git's messages, but commit hooks need the user's locale
		g = g.WithEnv("LC_ALL=C", "LANGUAGE=")
	}
	// Background maintenance would outlive our temporary files and our lock.
	g = g.WithConfig("i18n.commitEncoding=UTF-8", "i18n.logOutputEncoding=UTF-8", "gc.auto=0", "maintenance.auto=false")
	var stdout, stderr limitedBuffer
	cmd := exec.CommandContext(ctx, g.path, append(g.config, args...)...)
	cmd.Dir, cmd.Env, cmd.WaitDelay = g.Dir, g.env, grace
	cmd.Stdin = strings.NewReader(g.input)
	cmd.Stderr = io.MultiWriter(&stderr, cmp.Or(g.progress, io.Discard))
	if g.Lock != nil {
		cmd.ExtraFiles = []*os.File{g.Lock}
	}
	procgroup.Isolate(cmd)
	wait := patience
	if args[0] == "push" { // A daemon that a pre-push hook starts can keep standard output open.
		wait = grace
	}
	err := run(ctx, cmd, io.MultiWriter(&stdout, cmp.Or(g.progress, io.Discard)), wait)
	if err == nil || args[0] == "push" && errors.Is(err, errCutOff) {
		return string(stdout), nil
	}
	if ctx.Err() != nil {
		procgroup.Kill(cmd)
		err = ctx.Err()
	}
	return string(stdout), &Error{Stderr: g.Sanitize(string(stderr)), Remote: remoteLines(string(stderr)), command: args[0], err: err}
}

// Run is like Output, but discards the output.
func (g Git) Run(ctx context.Context, args ...string) error {
	_, err := g.Output(ctx, args...)
	return err
}

// Line returns git's output, trimmed. It returns "" and no error if git exits with code 1 and no message.
func (g Git) Line(ctx context.Context, args ...string) (string, error) {
	out, err := g.Output(ctx, args...)
	if failed, ok := errors.AsType[*Error](err); ok && ExitCode(err) == 1 && failed.Stderr == "" {
		return "", nil
	}
	return strings.TrimSpace(out), err
}

// Records writes input to git as NUL-terminated records, and returns the records that git prints.
func (g Git) Records(ctx context.Context, input []string, args ...string) ([]string, error) {
	out, err := g.WithInput(strings.Join(append(slices.Clip(input), ""), "\x00")).Output(ctx, args...)
	records := strings.Split(out, "\x00")
	return records[:len(records)-1], err
}

// Error is a failed run of git.
type Error struct {
	Stderr  string   // sanitized
	Remote  Messages // what the server printed
	command string
	err     error
}

func (e *Error) Error() string {
	if errors.Is(e.err, context.DeadlineExceeded) {
		return "git " + e.command + " timed out"
	}
	return fmt.Sprintf("git %s: %s", e.command, cmp.Or(e.Stderr, e.err.Error()))
}

func (e *Error) Unwrap() error { return e.err }

// ExitCode returns the code that git failed with, or -1 if it succeeded, was killed or did not start.
func ExitCode(err error) int {
	if exit, ok := errors.AsType[*exec.ExitError](err); ok {
		return exit.ExitCode()
	}
	return -1
}

var errCutOff = errors.New("its output did not end; run again")

// run is like cmd.Run, but waits longer for the end of standard output. Package exec would close that pipe after
// cmd.WaitDelay, read or not, and on an overloaded machine a part of the output would pass for the whole.
func run(ctx context.Context, cmd *exec.Cmd, stdout io.Writer, wait time.Duration) error {
	reader, writer, err := os.Pipe()
	if err != nil {
		return err
	}
	cmd.Stdout = writer
	copied := make(chan error, 1)
	go func() {
		_, err := io.Copy(stdout, reader)
		_ = reader.Close() // After too much output, this stops git.
		copied <- err
	}()
	err = cmd.Start()
	_ = writer.Close() // git has its own copy.
	if err == nil {
		err = cmd.Wait()
	}
	if errors.Is(err, exec.ErrWaitDelay) { // A daemon that git has started keeps standard error open.
		err = nil
	}
	select {
	case errCopy := <-copied:
		return cmp.Or(err, errCopy)
	case <-ctx.Done():
	case <-time.After(wait):
	}
	_ = reader.Close() // This ends the copy.
	if <-copied != nil {
		return cmp.Or(err, errCutOff)
	}
	return err
}

type limitedBuffer []byte

func (b *limitedBuffer) Write(data []byte) (int, error) {
	if len(*b)+len(data) > maxOutput {
		return 0, fmt.Errorf("output exceeds %d bytes", maxOutput)
	}
	*b = append(*b, data...)
	return len(data), nil
}
