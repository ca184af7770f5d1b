// Package concurrent has a loop that uses all cores, a cache that computes each value once, and goroutines whose panics
// reach their caller.
package concurrent

import (
	"context"
	"runtime"
	"sync"
)

// Each calls a function for each item, on all cores, and waits. It starts no more calls once ctx is done, and then
// returns its error.
func Each[T any](ctx context.Context, items []T, do func(i int, item T)) error {
	return EachUpTo(ctx, runtime.GOMAXPROCS(0), items, do)
}

// Progress is told how many items of a stage are done. It must be safe for concurrent use, and may be nil.
type Progress func(stage string, done, total int)

// EachReporting is like Each, and reports its start and each finished item as a stage.
func EachReporting[T any](ctx context.Context, progress Progress, stage string, items []T, do func(i int, item T)) error {
	if progress == nil || len(items) == 0 {
		return Each(ctx, items, do)
	}
	var lock sync.Mutex // It keeps the numbers in order.
	done := 0
	progress(stage, done, len(items))
	return Each(ctx, items, func(i int, item T) {
		do(i, item)
		lock.Lock()
		defer lock.Unlock()
		done++
		progress(stage, done, len(items))
	})
}

// EachUpTo is like Each with that many calls at once. It is for calls that mostly wait.
func EachUpTo[T any](ctx context.Context, most int, items []T, do func(i int, item T)) error {
	var group Group
	group.SetLimit(most)
	for i, item := range items {
		group.Go(func() error {
			if ctx.Err() == nil {
				do(i, item)
			}
			return nil
		})
	}
	_ = group.Wait() // No function fails.
	return ctx.Err()
}

// Cache computes the value of each key once. The zero value is empty, and it is safe for concurrent use.
type Cache[K comparable, V any] struct{ entries sync.Map }

// Get returns the value of a key. The first caller computes it, and the others wait for that.
func (c *Cache[K, V]) Get(key K, compute func() V) V {
	value, _ := c.Try(key, func() (V, error) { return compute(), nil })
	return value
}

// Try is like Get for a computation that can fail. It keeps the error too.
func (c *Cache[K, V]) Try(key K, compute func() (V, error)) (V, error) {
	entry, found := c.entries.Load(key)
	if !found {
		entry, _ = c.entries.LoadOrStore(key, sync.OnceValues(compute))
	}
	return entry.(func() (V, error))()
}
