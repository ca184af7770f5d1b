package cli

import (
	"context"
	"io"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
)

// Interruptible is a reader that returns as soon as its context is done. A blocked read of a terminal or a pipe cannot be
// cancelled, so each read uses its own goroutine and buffer. An abandoned read ends when the process exits.
type Interruptible struct {
	Context context.Context //nolint:containedctx // Read cannot take a context
	Reader  io.Reader
}

// Read implements io.Reader.
func (r Interruptible) Read(p []byte) (int, error) {
	if err := r.Context.Err(); err != nil {
		return 0, err
	}
	buffer := make([]byte, len(p))
	n, err := limit.Cancellable(r.Context, func() (int, error) { return r.Reader.Read(buffer) })
	return copy(p, buffer[:n]), err
}
