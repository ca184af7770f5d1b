package check

import (
	"context"
	"runtime"

	"golang.org/x/sync/errgroup"
)

// parallel calls the do function for each index from 0 to n-1, at most GOMAXPROCS at a time, and waits. If ctx ends, it
// starts no more calls and returns ctx.Err(). Concurrent calls get indexes that are far apart, because neighboring
// items often share a chart, and a chart's schema validates only one document at a time.
func parallel(ctx context.Context, n int, do func(i int)) error {
	workers := max(min(n, runtime.GOMAXPROCS(0)), 1)
	stretch := (n + workers - 1) / workers
	var group errgroup.Group
	group.SetLimit(workers)
	for turn := range workers * stretch {
		group.Go(func() error {
			if i := turn%workers*stretch + turn/workers; i < n && ctx.Err() == nil {
				do(i)
			}
			return nil
		})
	}
	_ = group.Wait()
	return ctx.Err()
}
