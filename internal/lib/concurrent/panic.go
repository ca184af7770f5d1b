package concurrent

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"
	"sync/atomic"

	"golang.org/x/sync/errgroup"
)

// Panic is a recovered panic with its place. A goroutine passes it to the one that waits for it, which panics again, so that
// one recover at the top of a program sees them all.
type Panic struct {
	// Place is the innermost line of this module, as in pkg/values/revise.go:12.
	Place string

	value any
	stack []byte
}

// NewPanic describes what recover has returned. It must be called by the deferred function, while the stack has the place.
func NewPanic(recovered any) *Panic {
	if passedOn, isPassedOn := recovered.(*Panic); isPassedOn {
		return passedOn
	}
	return &Panic{Place: placeOfPanic(), value: recovered, stack: debug.Stack()}
}

// Cause returns the message of a runtime error. Any other value can quote a secret, so it is only called a panic.
func (p *Panic) Cause() string {
	if failure, isRuntime := p.value.(runtime.Error); isRuntime {
		return strings.TrimPrefix(failure.Error(), "runtime error: ")
	}
	return "a panic"
}

// String returns what Go prints if nothing recovers the panic, as in a test.
func (p *Panic) String() string { return fmt.Sprintf("%v\n\n%s", p.value, p.stack) }

// raise panics again, unless p is nil.
func (p *Panic) raise() {
	if p != nil {
		panic(p) //nolint:forbidigo // It passes on the panic of another goroutine.
	}
}

// placeOfPanic returns the first line of this module below the earliest panic on the stack. sync.OnceValue raises a second one.
func placeOfPanic() (place string) {
	_, ownFile, _, _ := runtime.Caller(0)
	root := strings.TrimSuffix(ownFile, "internal/lib/concurrent/panic.go")
	const maxFrames = 1024
	callers := make([]uintptr, maxFrames)
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])
	for hasMore := true; hasMore; {
		var frame runtime.Frame
		frame, hasMore = frames.Next()
		file, isOurs := strings.CutPrefix(frame.File, root)
		switch {
		case frame.Function == "runtime.gopanic":
			place = ""
		case isOurs && place == "":
			place = fmt.Sprintf("%s:%d", file, frame.Line)
		}
	}
	return place
}

// Result is how a function has ended in another goroutine.
type Result[T any] struct {
	value    T
	err      error
	panicked *Panic
}

// Get returns the function's results, or raises its panic.
func (r Result[T]) Get() (T, error) {
	r.panicked.raise()
	return r.value, r.err
}

func call[T any](f func() (T, error)) (r Result[T]) {
	defer func() {
		if recovered := recover(); recovered != nil {
			r.panicked = NewPanic(recovered)
		}
	}()
	r.value, r.err = f()
	return r
}

// Start calls a function in a new goroutine, which ends also if nobody receives its result.
func Start[T any](f func() (T, error)) <-chan Result[T] {
	done := make(chan Result[T], 1)
	go func() { done <- call(f) }()
	return done
}

// Group is like errgroup.Group, but Wait raises the first panic of its functions.
type Group struct {
	group    errgroup.Group
	panicked atomic.Pointer[Panic]
}

// SetLimit limits the functions that run at once.
func (g *Group) SetLimit(most int) { g.group.SetLimit(most) }

// Go calls a function in a new goroutine.
func (g *Group) Go(f func() error) {
	g.group.Go(func() error {
		r := call(func() (struct{}, error) { return struct{}{}, f() })
		g.panicked.CompareAndSwap(nil, r.panicked)
		return r.err
	})
}

// Wait waits for all functions, and returns the first error.
func (g *Group) Wait() error {
	err := g.group.Wait()
	g.panicked.Load().raise()
	return err
}
