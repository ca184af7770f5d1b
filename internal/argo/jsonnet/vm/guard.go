package vm

import (
	"context"
	"fmt"
	"reflect"
	"sync/atomic"
	"time"
	"unsafe"

	gojsonnet "github.com/google/go-jsonnet"
	"github.com/google/go-jsonnet/ast"

	"github.com/kubectl-apl/kubectl-apl/internal/limit"
)

var (
	errMemory  = limit.Errorf("more than %d GiB of memory", maxMemory>>30)
	errNesting = limit.Errorf("a function calls itself without end, or over %d expressions are nested", maxNesting)
	errString  = limit.Errorf("a string of more than %d million characters", maxString/1_000_000)
	errItems   = limit.Errorf("an array of more than %d million items", maxItems/1_000_000)
	errLayers  = limit.Errorf("a sum of more than %d objects", maxLayers)

	errComparison = limit.Errorf("a compared value contains itself, or is nested over %d deep", maxCompared)
)

// watch runs an evaluation, and stops it when it exceeds its time or memory.
func (e *Evaluator) watch(ctx context.Context, run *evaluation) ([]string, error) {
	ctx, cancel := context.WithTimeoutCause(ctx, e.time, limit.Errorf("more than %s", e.time))
	defer cancel()
	heap := limit.MarkHeap()
	var outputs []string
	var err error
	done := make(chan struct{})
	go func() {
		defer close(done)
		outputs, err = run.run()
	}()
	ticker := time.NewTicker(20 * time.Millisecond)
	defer ticker.Stop()
	for run.err() == nil {
		select {
		case <-done:
			return outputs, err
		case <-ctx.Done():
			run.stop(context.Cause(ctx))
		case <-ticker.C:
			if heap.GrewBy(e.memory) {
				run.stop(errMemory)
			}
		}
	}
	for range 50 { // A slow function of go-jsonnet, such as std.stripChars, sees none of this and is left behind.
		select {
		case <-done:
			return nil, run.err()
		case <-ticker.C:
			run.refuseCalls()
		}
	}
	return nil, run.err()
}

// guard stops a VM. go-jsonnet has no way to do that, apart from the hooks for its debugger, whose fields it does not
// export. TestLayout holds what this file assumes to the version that we link.
type guard struct {
	file        atomic.Pointer[string] // the main file that is being evaluated
	cause       atomic.Pointer[error]
	interpreter atomic.Pointer[byte]

	node    ast.Node // the expression that was begun last
	nesting int
	// comparisons holds those that have begun and not ended, with the innermost last.
	comparisons []comparison
	// aborted is the error with which a hook has ended the evaluation.
	aborted error
}

// hooks has the layout of go-jsonnet's EvalHook.
type hooks struct {
	pre  func(interpreter *byte, node ast.Node)
	post func(interpreter *byte, node ast.Node, result value, err error)
}

// value stands for go-jsonnet's interface of that name. Only its dynamic type and its data are used.
type value interface{ neverCalled() }

func newGuard(vm *gojsonnet.VM) *guard {
	g := &guard{}
	*(*hooks)(unsafe.Pointer(&vm.EvalHook)) = hooks{g.before, g.after}
	for name, check := range map[string]func(any) error{
		"items":      atMost(maxItems, errItems),
		"characters": atMost(maxString, errString),
		"yaml": func(argument any) error {
			text, _ := argument.(string)
			return limit.YAML(text)
		},
	} {
		vm.NativeFunction(&gojsonnet.NativeFunction{
			Name: "kubectl-apl/" + name, Params: ast.Identifiers{"x"},
			Func: func(arguments []any) (any, error) {
				err := check(arguments[0])
				if err != nil {
					g.stop(err)
				}
				return true, err
			},
		})
	}
	return g
}

func atMost(most float64, tooMany error) func(any) error {
	return func(argument any) error {
		if n, _ := argument.(float64); n > most {
			return tooMany
		}
		return nil
	}
}

// stop records the first cause. The VM ends at its next call.
func (g *guard) stop(cause error) {
	if name := g.file.Load(); name != nil {
		cause = fmt.Errorf("%s: %w", *name, cause)
	}
	g.cause.CompareAndSwap(nil, &cause)
}

// err returns why the VM was stopped, or nil.
func (g *guard) err() error {
	if cause := g.cause.Load(); cause != nil {
		return *cause
	}
	return nil
}

func (g *guard) before(interpreter *byte, node ast.Node) {
	if g.nesting == 0 {
		g.interpreter.Store(interpreter)
	}
	g.node = node
	g.nesting++
	if binary, ok := node.(*ast.Binary); ok && isComparison(binary.Op) {
		g.comparisons = append(g.comparisons, comparison{node: binary, nesting: g.nesting})
	}
	if g.nesting > maxNesting {
		g.stop(errNesting)
	}
	if g.cause.Load() != nil {
		g.refuseCalls()
	}
}

func (g *guard) after(interpreter *byte, node ast.Node, result value, err error) {
	last := len(g.comparisons) - 1
	if last >= 0 && g.comparisons[last].nesting == g.nesting {
		g.comparisons = g.comparisons[:last]
	}
	g.nesting--
	if err != nil {
		return
	}
	switch node.(type) {
	case *ast.Binary, *ast.Apply:
		if err := checkSize(result); err != nil {
			g.stop(err)
			g.abort(err)
		}
	}
	if len(g.comparisons) > 0 {
		if err := g.noteOperand(interpreter, result); err != nil {
			g.abort(err)
		}
	}
}

// abort ends the evaluation from inside a hook.
func (g *guard) abort(err error) {
	g.aborted = err
	panic(err) //nolint:forbidigo // Nothing else keeps a value from its user. go-jsonnet recovers.
}

// refuseCalls sets the VM's limit of calls to zero. That also ends the encoding of a value whose parts are shared,
// during which no hook is called. It then races with the VM on purpose: the result is dropped whichever limit it reads.
//
//go:norace
func (g *guard) refuseCalls() {
	if interpreter := g.interpreter.Load(); interpreter != nil {
		*(*int)(unsafe.Add(unsafe.Pointer(interpreter), callLimitOffset())) = 0
	}
}

// callLimitOffset returns the place of stack.limit in go-jsonnet's interpreter.
func callLimitOffset() uintptr {
	interpreter := reflect.TypeFor[gojsonnet.EvalHook]().Field(0).Type.In(0).Elem()
	stack, _ := interpreter.FieldByName("stack")
	calls, _ := stack.Type.FieldByName("limit")
	return stack.Offset + calls.Offset
}
