package plugin

import (
	"context"
	"io"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
)

// interruptible is a reader that returns as soon as ctx is done. A blocked read of a terminal or a pipe cannot be
// cancelled, so each read uses its own goroutine and buffer. An abandoned read ends when the process exits.
type interruptible struct {
	ctx    context.Context //nolint:containedctx // Read cannot take a context
	reader io.Reader
}

// Read implements io.Reader.
func (r interruptible) Read(p []byte) (int, error) {
	if err := r.ctx.Err(); err != nil {
		return 0, err
	}
	buffer := make([]byte, len(p))
	n, err := limit.Cancellable(r.ctx, func() (int, error) { return r.reader.Read(buffer) })
	return copy(p, buffer[:n]), err
}
