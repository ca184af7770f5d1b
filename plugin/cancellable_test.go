package plugin

import (
	"context"
	"errors"
	"testing"
)

// TestComputed holds that nobody waits for an answer any more once they have interrupted: it used to be given all the same, minutes later.
func TestComputed(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	never := make(chan int)
	defer close(never)
	_, err := cancellable(ctx, func() (int, error) { interrupt(); return <-never, nil })
	if !errors.Is(err, context.Canceled) {
		t.Errorf("%v", err)
	}
}
