package apps

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
)

// externalDiff is the environment variable that selects the diff program of kubectl diff.
const externalDiff = "KUBECTL_EXTERNAL_DIFF"

// externalArgument matches the arguments that kubectl diff passes to the diff program. kubectl silently drops others.
var externalArgument = regexp.MustCompile(`^[a-zA-Z0-9=-]+$`)

// external runs a diff program as kubectl diff does: with two temporary folders, LIVE-* and MERGED-*, followed by the
// program's own arguments. Exit code 1 means that the texts differ; a higher code is an error. The files hold no
// secrets.
func (o *diffOptions) external(ctx context.Context, command string, texts []compare.Text) (differ bool, err error) {
	words := strings.Split(command, " ")
	var folders []string
	defer func() {
		for _, dir := range folders {
			err = errors.Join(err, os.RemoveAll(dir))
		}
	}()
	for _, side := range []string{"LIVE-", "MERGED-"} {
		dir, err := os.MkdirTemp("", side)
		if err != nil {
			return false, fmt.Errorf("make a folder for %s: %w", words[0], err)
		}
		folders = append(folders, dir)
	}
	for _, t := range texts {
		for i, text := range []string{t.Live, t.Repo} {
			if err := os.WriteFile(filepath.Join(folders[i], t.File), []byte(text), 0o600); err != nil {
				return false, fmt.Errorf("write a file for %s: %w", words[0], err)
			}
		}
	}
	args := folders
	for _, word := range words[1:] {
		if externalArgument.MatchString(word) {
			args = append(args[:len(args):len(args)], word)
		} else if word != "" {
			o.Warn("ignoring the argument %q of %s, because it has special characters; kubectl diff ignores it too", word, externalDiff)
		}
	}
	program := exec.CommandContext(ctx, words[0], args...)
	program.WaitDelay = time.Second // after an interrupt, its child processes can keep the streams open
	program.Stdin, program.Stdout, program.Stderr = o.Streams.In, o.Streams.Out, o.Streams.ErrOut
	err = program.Run()
	var exit *exec.ExitError
	switch {
	case ctx.Err() != nil:
		return false, ctx.Err()
	case errors.As(err, &exit) && exit.ExitCode() == 1:
		return true, nil
	case err != nil:
		return false, fmt.Errorf("%s=%q: %w", externalDiff, command, err)
	}
	return false, nil
}
