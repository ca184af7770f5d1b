package check

import (
	"context"
	"runtime"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
)

// parallel calls the do function for each index from 0 to n-1, at most GOMAXPROCS at a time, and waits. If ctx ends, it
// starts no more calls and returns ctx.Err(). Concurrent calls get indexes that are far apart, because neighboring
// items often share a chart, and a chart's schema validates only one document at a time.
func parallel(ctx context.Context, n int, do func(i int)) error {
	workers := max(min(n, runtime.GOMAXPROCS(0)), 1)
	stretch := (n + workers - 1) / workers
	var order []int
	for turn := range workers * stretch {
		if i := turn%workers*stretch + turn/workers; i < n {
			order = append(order, i)
		}
	}
	return concurrent.Each(ctx, order, func(_, i int) { do(i) })
}
