package limit

import "context"

// Cancellable returns the result of f, or ctx.Err() as soon as ctx is done. In that case, f keeps running in the
// background, so it should have no side effects.
func Cancellable[T any](ctx context.Context, f func() (T, error)) (T, error) {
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
