package cli

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"golang.org/x/term"
)

// ErrNotConfirmed means that the user has not agreed to a question.
var ErrNotConfirmed = errors.New("not confirmed")

// maxAnswer limits the length of an answer, in bytes.
const maxAnswer = 1024

// Interactive reports whether a person can answer a question on standard input.
func (s Streams) Interactive() bool {
	file, ok := s.In.(interface{ Fd() uintptr })
	return ok && term.IsTerminal(int(file.Fd()))
}

// Confirm prompts on the terminal, and returns nil if the user types one of the accepted answers. Any other answer, and
// the lack of a terminal, give a RefusalError.
func (s Streams) Confirm(ctx context.Context, question string, yes ...string) error {
	if !s.Interactive() {
		return RefusalError{errors.New("standard input is not a terminal; confirm with --yes")}
	}
	s.Quiet()
	fmt.Fprint(s.ErrOut, FitMessage(s.ErrOut, question))
	line, err := bufio.NewReader(io.LimitReader(Interruptible{Context: ctx, Reader: s.In}, maxAnswer)).ReadString('\n')
	if err != nil && !errors.Is(err, io.EOF) {
		return fmt.Errorf("read the answer: %w", err)
	}
	if !slices.Contains(yes, strings.TrimSpace(line)) {
		return RefusalError{ErrNotConfirmed}
	}
	return nil
}
