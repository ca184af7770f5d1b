package limit

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
)

// Cancellable returns the result of f, or ctx.Err() as soon as ctx is done. In that case, f keeps running in the
// background, so it should have no side effects.
func Cancellable[T any](ctx context.Context, f func() (T, error)) (T, error) {
	done := concurrent.Start(f)
	select {
	case <-ctx.Done():
		var none T
		return none, ctx.Err()
	case r := <-done:
		return r.Get()
	}
}
