package cli

import (
	"context"
	"runtime"
	"runtime/debug"
	"runtime/metrics"
)

// TuneGC sets the GC percentage and the soft memory limit, unless GOGC and GOMEMLIMIT override them.
func TuneGC(env Env, percent int, megabytes int64) {
	if _, set := env.Lookup("GOGC"); !set {
		debug.SetGCPercent(percent)
	}
	if _, set := env.Lookup("GOMEMLIMIT"); !set {
		debug.SetMemoryLimit(megabytes << 20)
	}
}

// LimitMemory sets the default soft memory limit. Without it, a run on 4,200 Applications uses twice its live heap.
func LimitMemory(ctx context.Context, env Env) {
	TuneGC(env, 100, 360)
	if _, set := env.Lookup("GOMEMLIMIT"); !set {
		growMemoryLimit(ctx)
	}
}

// growMemoryLimit raises the soft limit to 1.75 times the live heap and stacks after each collection, until ctx is done.
// Otherwise a run that needs more than the limit would collect continuously, and take quadratic time.
func growMemoryLimit(ctx context.Context) {
	if ctx.Err() != nil {
		return
	}
	live := []metrics.Sample{{Name: "/gc/heap/live:bytes"}, {Name: "/memory/classes/heap/stacks:bytes"}}
	metrics.Read(live)
	used := int64(live[0].Value.Uint64() + live[1].Value.Uint64())
	debug.SetMemoryLimit(max(debug.SetMemoryLimit(-1), used*7/4))
	runtime.AddCleanup(new(*int), growMemoryLimit, ctx)
}

// TuneGCForTexts makes the GC run often. That is cheap if the heap is mostly large texts, which have no pointers.
func TuneGCForTexts(env Env) { TuneGC(env, 25, 640) }

// TuneGCForSmallHeap makes the GC run rarely, for a command that retains little of its input.
func TuneGCForSmallHeap(env Env) { TuneGC(env, 400, 270) }
