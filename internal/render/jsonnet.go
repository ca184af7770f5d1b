package render

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"regexp"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/jsonnet"
)

// JsonnetEvaluator returns the JSON of each main file of a program. It is an interface so that a program that renders
// no Jsonnet does not link go-jsonnet.
type JsonnetEvaluator interface {
	Evaluate(ctx context.Context, program *jsonnet.Program) ([]string, error)
}

// topLevelFunction matches the start of a program that is a function, as jsonnetfmt writes it.
var topLevelFunction = regexp.MustCompile(`(?m)^function\s*\(`)

// loadJsonnet reads all that the Jsonnet files of a folder can import. It evaluates nothing.
func (s *loading) loadJsonnet(main []string) *jsonnet.Program {
	s.HasJsonnet = true
	options := s.options.Directory.Jsonnet
	var found words
	for _, variables := range [][]jsonnet.Variable{options.ExtVars, options.TLAs} {
		for i, v := range variables {
			variables[i].Value = s.substitute(v.Value)
			found = found.with(wordsOf([]byte(variables[i].Value)))
		}
	}
	program, err := jsonnet.Load(s.checkout.Files, s.checkout.Dir, main, options)
	if err != nil {
		s.fail(err)
		return nil
	}
	for _, text := range program.Texts {
		found = found.with(wordsOf(text))
	}
	s.Declares = max(s.Declares, found.likelihood())
	s.ExternalVariables = program.ExternalVariables()
	s.TakesArguments = slices.ContainsFunc(main, func(name string) bool { return topLevelFunction.Match(program.Texts[name]) })
	if s.loader.Jsonnet == nil {
		s.fail(Unsupported("Jsonnet is not supported"))
	}
	return program
}

// These expressions are compiled when they are needed, not at each start of the process.
const (
	// newerJsonnet matches what go-jsonnet 0.22 adds or computes differently: four functions, and numbers such as 1_000.
	newerJsonnet = `std\.(isNull|objectRemoveKey|removeAt|remove)\b|[\s(\[,:]\d+_\d`
	// newerYAMLStream matches what std.parseYaml of 0.22 splits differently: text after ---, and an empty document.
	newerYAMLStream = `(?m)^---(.|\n---|\n?\z)`
)

// differsInOlderJsonnet reports whether go-jsonnet 0.21 may refuse a program, or give another result than 0.22.
func differsInOlderJsonnet(program *jsonnet.Program) bool {
	texts := slices.Collect(maps.Values(program.Texts))
	has := func(expression string) bool { return slices.ContainsFunc(texts, regexp.MustCompile(expression).Match) }
	return has(newerJsonnet) || (has(`std\.parseYaml\b`) && has(newerYAMLStream))
}

// evaluate returns the output of each Jsonnet file, by its name.
func (d *directory) evaluate(ctx context.Context) (map[string][]byte, error) {
	if d.program == nil {
		return nil, nil
	}
	if differsInOlderJsonnet(d.program) && !d.version.Has(argoversion.NewerJsonnet) {
		return nil, Unsupported("its result may differ: this tool uses go-jsonnet 0.22, which only %s has", argoversion.NewerJsonnet.Versions())
	}
	texts, err := d.evaluator.Evaluate(ctx, d.program)
	if errors.Is(err, jsonnet.ErrOutside) || errors.Is(err, errors.ErrUnsupported) {
		return nil, Unsupported("%s", err)
	}
	if err != nil {
		return nil, err
	}
	outputs := map[string][]byte{}
	for i, text := range texts {
		outputs[d.program.Main[i]] = []byte(text)
	}
	return outputs, nil
}

// jsonnetObjects decodes the output of a Jsonnet file, and reports whether Argo CD accepts it. That is one object, or
// an array in which nulls are passed over.
func jsonnetObjects(output []byte) (objects []*unstructured.Unstructured, ok bool) {
	if json.Unmarshal(output, &objects) == nil {
		return slices.DeleteFunc(objects, func(o *unstructured.Unstructured) bool { return o == nil }), true
	}
	object := &unstructured.Unstructured{}
	err := json.Unmarshal(output, object)
	return []*unstructured.Unstructured{object}, err == nil
}
