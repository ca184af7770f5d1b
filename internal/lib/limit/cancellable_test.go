package limit

import (
	"context"
	"errors"
	"testing"
)

// TestComputed shows that an interrupt ends the wait for a result.
func TestComputed(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	never := make(chan int)
	defer close(never)
	_, err := Cancellable(ctx, func() (int, error) { interrupt(); return <-never, nil })
	if !errors.Is(err, context.Canceled) {
		t.Errorf("%v", err)
	}
}
