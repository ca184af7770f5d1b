package runner

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"

	gojsonnet "github.com/google/go-jsonnet"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/jsonnet"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Evaluate returns the JSON of each main file of a program.
func (t *Tools) Evaluate(ctx context.Context, p *jsonnet.Program) ([]string, error) {
	a, err := t.run(ctx, job{Evaluation: &evaluation{Program: *p}})
	if err != nil {
		const few = 3
		return nil, fmt.Errorf("%s: %w", phrase.List(p.Main, few), err)
	}
	f := a.Failure
	if f == nil {
		return a.Texts, nil
	}
	place := &values.Error{Name: f.File, Line: f.Line, Column: f.Column, Message: f.Message}
	if f.Import != nil {
		return nil, fmt.Errorf("%s%w", place.Error(), p.Unresolved(*f.Import))
	}
	return nil, place
}

// evaluation is one run of a program. It is the importer of its VM.
type evaluation struct {
	Program jsonnet.Program

	contents map[string]gojsonnet.Contents // go-jsonnet wants the same instance for the same file.
	// failedImport is the last import if that has failed, because go-jsonnet keeps only the text of an error.
	failedImport *jsonnet.Site
}

// fromSource is the importer of the main files. No file of a repo can have this name.
const fromSource = "/source"

func (e *evaluation) run() (outputs []string, _ *failure) {
	e.contents = map[string]gojsonnet.Contents{}
	vm := e.newVM()
	for _, name := range e.Program.Main {
		output, err := evaluate(vm, name)
		if err != nil {
			return nil, e.explain(name, err)
		}
		outputs = append(outputs, output)
	}
	return outputs, nil
}

func (e *evaluation) newVM() *gojsonnet.VM {
	vm := gojsonnet.MakeVM()
	vm.Importer(e)
	vm.SetTraceOut(io.Discard)
	for _, v := range e.Program.ExtVars {
		if v.Code {
			vm.ExtCode(v.Name, v.Value)
		} else {
			vm.ExtVar(v.Name, v.Value)
		}
	}
	for _, v := range e.Program.TLAs {
		if v.Code {
			vm.TLACode(v.Name, v.Value)
		} else {
			vm.TLAVar(v.Name, v.Value)
		}
	}
	return vm
}

func evaluate(vm *gojsonnet.VM, name string) (output string, err error) {
	defer func() {
		if recover() != nil { // go-jsonnet recovers from a panic of its interpreter, but not from one of its parser.
			err = errors.New("the parser has crashed")
		}
	}()
	node, _, err := vm.ImportAST(fromSource, name)
	if err != nil {
		return "", err
	}
	return vm.Evaluate(node)
}

// Import returns a file of the program. It reads nothing.
func (e *evaluation) Import(from, imported string) (gojsonnet.Contents, string, error) {
	at := jsonnet.Site{File: from, Path: imported}
	name, found := e.Program.Imports[at]
	if from == fromSource {
		name, found = imported, true
	}
	e.failedImport = nil
	if !found {
		e.failedImport = &at
		return gojsonnet.Contents{}, "", fs.ErrNotExist
	}
	if _, known := e.contents[name]; !known {
		e.contents[name] = gojsonnet.MakeContentsRaw(e.Program.Texts[name])
	}
	return e.contents[name], name, nil
}
