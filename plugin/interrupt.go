package plugin

import (
	"context"
	"io"
)

// cancellable returns the result of f, or ctx.Err() as soon as ctx is done. In that case, f keeps running in the
// background, so it should have no side effects.
func cancellable[T any](ctx context.Context, f func() (T, error)) (T, error) {
	type result struct {
		v   T
		err error
	}
	done := make(chan result, 1)
	go func() {
		v, err := f()
		done <- result{v, err}
	}()
	select {
	case <-ctx.Done():
		var none T
		return none, ctx.Err()
	case r := <-done:
		return r.v, r.err
	}
}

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
	n, err := cancellable(r.ctx, func() (int, error) { return r.reader.Read(buffer) })
	return copy(p, buffer[:n]), err
}
