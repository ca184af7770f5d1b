// Package vm evaluates Jsonnet programs with go-jsonnet, as Argo CD's repo server does. The programs are untrusted: they
// get only the files that were loaded for them, their time and memory are bounded, and no error quotes a value.
package vm

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"io"
	"runtime"
	"sync"
	"time"

	gojsonnet "github.com/google/go-jsonnet"
	"github.com/google/go-jsonnet/ast"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/jsonnet"
	"github.com/kubectl-apl/kubectl-apl/internal/limit"
)

// The bounds of one program.
const (
	maxTime   = time.Minute
	maxMemory = 1 << 30
	maxOutput = 64 << 20
	maxString = 16 << 20 // characters
	maxItems  = 2_000_000
	maxLayers = 100_000 // of an object that is a sum
	// maxCompared limits the nesting of values that are compared. Jsonnet cannot output one of over 500 levels.
	maxCompared = 10_000
	// maxNesting limits the expressions that are evaluated inside each other. Jsonnet's own limit does not count the calls
	// with tailstrict, which take Go's stack all the same.
	maxNesting = 100_000
)

// Evaluator evaluates programs. It is safe for concurrent use, and must not be copied.
type Evaluator struct {
	// alone is held for reading by each evaluation, and for writing by one that must have the heap to itself.
	alone sync.RWMutex
	// Tests set these in place of maxTime and maxMemory.
	time   time.Duration
	memory int64
}

// New returns an evaluator with the usual bounds.
func New() *Evaluator { return &Evaluator{time: maxTime, memory: maxMemory} }

// Evaluate returns the JSON of each main file. If a bound is exceeded, the error wraps limit.ErrLimit.
func (e *Evaluator) Evaluate(ctx context.Context, p *jsonnet.Program) ([]string, error) {
	e.alone.RLock()
	outputs, err := e.watch(ctx, newEvaluation(p))
	e.alone.RUnlock()
	if !errors.Is(err, errMemory) {
		return outputs, err
	}
	e.alone.Lock() // Memory is measured for the whole process, so another program may have taken it.
	defer e.alone.Unlock()
	runtime.GC()
	defer runtime.GC() // The next program must not start from a heap that counts this one.
	return e.watch(ctx, newEvaluation(p))
}

// evaluation is one run of a program. It is the importer of its VM.
type evaluation struct {
	*guard
	program  *jsonnet.Program
	vm       *gojsonnet.VM
	contents map[string]gojsonnet.Contents // go-jsonnet wants the same instance for the same file
	// importErr is the error of the last import, of which go-jsonnet keeps only the text.
	importErr error
}

func newEvaluation(p *jsonnet.Program) *evaluation {
	vm := gojsonnet.MakeVM()
	e := &evaluation{guard: newGuard(vm), program: p, vm: vm, contents: map[string]gojsonnet.Contents{}}
	vm.Importer(e)
	vm.SetTraceOut(io.Discard)
	for _, v := range p.ExtVars {
		if v.Code {
			vm.ExtCode(v.Name, prelude+v.Value)
		} else {
			vm.ExtVar(v.Name, v.Value)
		}
	}
	for _, v := range p.TLAs {
		if v.Code {
			vm.TLACode(v.Name, prelude+v.Value)
		} else {
			vm.TLAVar(v.Name, v.Value)
		}
	}
	return e
}

// run evaluates the main files. It stores the name of each in the guard first.
func (e *evaluation) run() (outputs []string, err error) {
	size := 0
	for _, name := range e.program.Main {
		e.file.Store(&name)
		output, err := e.evaluate(name)
		if stopped := e.err(); stopped != nil {
			return nil, stopped
		}
		if err != nil {
			return nil, e.explain(name, err)
		}
		size += len(output)
		if size > maxOutput {
			return nil, fmt.Errorf("%s: %w", name, limit.Errorf("more than %d MiB of output", maxOutput>>20))
		}
		outputs = append(outputs, output)
	}
	return outputs, nil
}

func (e *evaluation) evaluate(name string) (output string, err error) {
	defer func() {
		if recover() != nil { // go-jsonnet recovers from a panic of its interpreter, but not from one of its parser.
			err = errors.New("the parser has crashed")
		}
	}()
	node, _, err := e.vm.ImportAST(fromSource, name)
	if err != nil {
		return "", err
	}
	output, err = e.vm.Evaluate(node)
	if e.aborted != nil {
		return "", e.aborted
	}
	return output, err
}

//go:embed limits.libsonnet
var limitsText string

const (
	// These names cannot be those of files in a repo.
	fromSource = "/source"
	limitsFile = "/kubectl-apl/limits"
	dataPrefix = "/data/"

	// prelude precedes all code, on its first line. It replaces std by one whose functions check their sizes.
	prelude = `local apl_limited_std_ = (import "` + limitsFile + `")(std); local std = apl_limited_std_; `
)

// Import returns a file of the program. It reads nothing.
func (e *evaluation) Import(from, imported string) (gojsonnet.Contents, string, error) {
	name, text, err := e.find(from, imported)
	e.importErr = err
	if err != nil {
		return gojsonnet.Contents{}, "", err
	}
	if _, known := e.contents[name]; !known {
		e.contents[name] = gojsonnet.MakeContents(text())
	}
	return e.contents[name], name, nil
}

// find returns a file under the name that go-jsonnet is to know it by. Code and data have different names, because only
// code gets the prelude.
func (e *evaluation) find(from, imported string) (name string, text func() string, err error) {
	_, isCode := e.node.(*ast.Import)
	switch {
	case from == fromSource:
		name = imported
		isCode = true
	case imported == limitsFile && isCode:
		return limitsFile, func() string { return limitsText }, nil
	default:
		name, err = e.program.Resolve(from, imported)
	}
	if err != nil {
		return "", nil, err
	}
	if !isCode {
		data, _ := e.program.Text(name)
		if _, isBytes := e.node.(*ast.ImportBin); isBytes && len(data) > maxItems {
			return "", nil, errItems
		}
		return dataPrefix + name, func() string { return string(data) }, nil
	}
	code, err := e.program.Code(name)
	return name, func() string { return prelude + string(code) }, err
}
