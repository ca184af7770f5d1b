package vm

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/google/go-cmp/cmp"
	gojsonnet "github.com/google/go-jsonnet"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/jsonnet"
	"github.com/kubectl-apl/kubectl-apl/internal/limit"
)

func program(t *testing.T, code string) *jsonnet.Program {
	t.Helper()
	files := fstest.MapFS{
		"a.jsonnet":        {Data: []byte(code)},
		"secret.txt":       {Data: []byte("hunter2")},
		"broken.libsonnet": {Data: []byte("{\n  a: 1 'hunter2' }")},
	}
	p, err := jsonnet.Load(files, ".", []string{"a.jsonnet"}, jsonnet.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// shared is an array with 2^60 leaves, which takes no memory until it is encoded.
const shared = "std.foldl(function(a, _) [a, a], std.range(1, 60), 0)"

func TestLimits(t *testing.T) {
	for name, c := range map[string]struct{ code, want string }{
		"a loop without end":       {"local f(n) = f(n + 1) tailstrict; f(0)", "calls itself without end"},
		"an array that doubles":    {"std.foldl(function(a, _) a + a, std.range(1, 60), [0])", "an array of more"},
		"a long range":             {"std.range(0, 2e9)", "an array of more"},
		"a long array":             {"std.makeArray(func=function(i) i, sz=2e9)", "an array of more"},
		"a long repetition":        {"std.repeat('a', 2e9)", "an array of more"},
		"a builtin as an argument": {"std.foldl(std.range, [2e9], 0)", "an array of more"},
		"a long join":              {"std.repeat(std.repeat('a', 1e4), 2e3)", "a string of more"},
		"a join of arrays":         {"std.repeat(std.range(1, 1e4), 1e4)", "an array of more"},
		"a long replacement":       {"local s = std.repeat('a', 1e4); std.strReplace(s, 'a', s)", "a string of more"},
		"a string that doubles":    {"std.foldl(function(s, _) s + s, std.range(1, 60), 'a')", "a string of more"},
		"wide indentation":         {"std.manifestJsonEx(std.range(1, 1e4), std.repeat(' ', 1e4))", "a string of more"},
		"aliases of YAML":          {"std.parseYaml('a: &a ' + std.repeat('a', 1e4) + '\\nb: [' + std.repeat('*a,', 1e4) + ']')", "YAML aliases"},
		"an object that doubles":   {"std.foldl(function(o, _) o + o, std.range(1, 60), {})", "a sum of more"},
		"an array without end":     {"local f(n) = [f(n + 1)]; f(0) == f(0)", "nested"},
		"deep brackets":            {strings.Repeat("[", 1e6), "nested or chained"},
		"a long chain":             {strings.Repeat("local a = 1, b = 2; ", 1e5) + "a", "nested or chained"},
		"many tokens":              {"[" + strings.Repeat("1,", 1e6) + "]", "million tokens"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := New().Evaluate(t.Context(), program(t, c.code))
			if !errors.Is(err, limit.ErrLimit) || !strings.Contains(err.Error(), c.want) || !strings.HasPrefix(err.Error(), "a.jsonnet") {
				t.Errorf("got %v, want a limit with %q", err, c.want)
			}
		})
	}
}

func TestValueThatContainsItself(t *testing.T) {
	const values = "local a = [a], o = {o: o}; "
	const compared, calls = "a compared value contains itself", "max stack frames exceeded"
	for want, expressions := range map[string][]string{
		compared: {
			"a == a", "o != o", "a < a", "[1, a] >= [1, a, 2]", "[[a] == [a]] == [true]", "std.equals(a, a)",
			"std.member([1, a], a)", "std.contains([a], a)", "std.remove([a], a)", "std.assertEqual(a, a)", "std.count([a], a)",
		},
		calls: {
			"a", "o", "'' + o", "'%s' % [a]", "std.sort([a, a])", "std.set([1, 2], function(_) a)", "std.minArray([a, a])", "std.maxArray([a, a])",
			"std.manifestJson(o)", "std.manifestYamlDoc(a)", "std.manifestYamlStream(a)", "std.manifestToml(o)", "std.manifestPython(o)",
			"std.prune(o)", "std.mergePatch(o, o)", "std.deepJoin(a)", "std.flattenDeepArray(a)", "error o",
			"local f(n) = [f(n + 1)] == [1]; f(0)",
		},
	} {
		for _, expression := range expressions {
			_, err := New().Evaluate(t.Context(), program(t, values+expression))
			if !strings.HasPrefix(fmt.Sprint(err), "a.jsonnet") || !strings.Contains(err.Error(), want) {
				t.Errorf("%s: got %v, want %q", expression, err, want)
			}
		}
	}
}

func TestStopEndsAComparison(t *testing.T) {
	run := newEvaluation(program(t, "local a = "+shared+"; a == a"))
	time.AfterFunc(50*time.Millisecond, func() { run.stop(context.Canceled) })
	if _, err := run.run(); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

const slow = "local f(n) = if n == 0 then 0 else f(n - 1) + f(n - 1); f(100)"

func TestTime(t *testing.T) {
	e := &Evaluator{time: 50 * time.Millisecond, memory: maxMemory}
	if _, err := e.Evaluate(t.Context(), program(t, slow)); !errors.Is(err, limit.ErrLimit) {
		t.Errorf("got %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := New().Evaluate(ctx, program(t, slow)); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

func TestRefuseCallsEndsAnEncoding(t *testing.T) {
	run := newEvaluation(program(t, shared))
	done := make(chan error)
	go func() {
		_, err := run.run()
		done <- err
	}()
	for {
		select {
		case err := <-done:
			if err == nil {
				t.Error("the encoding has no error")
			}
			return
		case <-time.After(20 * time.Millisecond):
			run.refuseCalls()
		}
	}
}

// The limits must not change what a program within them yields, or whether it fails.
func TestAgreesWithThePlainVM(t *testing.T) {
	for _, code := range []string{
		"[std.range(to=3, from=1), std.range(1, 0), std.range(20260101, 20260102), std.makeArray(2, function(i) i)]",
		"[std.join(', ', ['a', null, 'b']), std.join([0], [[1], null, [2]]), std.join('', []), std.repeat('ab', 2), std.lines(['a'])]",
		"std.join(',', 'abc')", "std.join(',', [1])", "std.range('a', 1)", "std.strReplace('a', '', 'b')",
		"[std.strReplace('aXbX', 'X', 'long'), std.strReplace('abab', 'ab', ''), std.strReplace('', 'a', 'bc')]",
		"std.parseYaml('a: &x [1]\\nb: *x\\n---\\nc: 1')", "std.parseYaml(1)",
		"local v = {a: [1, {b: 'x\\n'}], c:: error 'hidden'}; [std.manifestJson(v), std.manifestJsonMinified(v), std.manifestYamlStream([v])]",
		"[std.manifestYamlDoc({a: [1]}, quote_keys=false), std.manifestYamlDoc({a: [1]}, true), std.manifestToml({a: {b: 1}})]",
		"[std.objectFields(std), std.objectFieldsAll(std), std.thisFile, std.native('exec'), std.trace('a', 1)]",
		"local a = [a], e = error 'unused'; [a == [], a != 1, [1, e] == [2, e], {a: e} == {}, {a:: e} == {}, [1, e] < [2], [[1]] <= [[1], e]]",
		"[{a: 1, b: error 'unused'} == {a: 2, b: 1}, {a: [{b: 'x'}]} == {a: [{b: 'x'}]}, [[1] == [1]] == [true], std.equals(y=[], x=[])]",
		"[error 'used'] == [1]", "{assert false, a: 1} == {a: 1}", "[std.id] == [std.id]", "[{}] < [{}]", "std.sort([1, 'a'])",
		"[std.member([[1], error 'unused'], [1]), std.member('ab', 'b'), std.contains([{}], {a: 1}), std.remove([[1], [2]], [1])]",
		"[std.sort([[2], [1, 3]]), std.sort(['b', 'a']), std.set([1, 2], function(x) -x), std.minArray([], onEmpty=1), std.maxArray([1, 2])]",
		"std.minArray([])", "std.member(1, [])",
		"local std = {range: 1}; std.range", "function(a=1) a", "// only a comment", "",
		"std.length((std.repeat('text ', 200) + '%s') % 'a')",
	} {
		plain := gojsonnet.MakeVM()
		plain.SetTraceOut(&strings.Builder{})
		plain.Importer(&gojsonnet.MemoryImporter{Data: map[string]gojsonnet.Contents{"a.jsonnet": gojsonnet.MakeContents(code)}})
		want, wantErr := plain.EvaluateFile("a.jsonnet")
		got, err := New().Evaluate(t.Context(), program(t, code))
		if strings.Join(got, "") != want || (err == nil) != (wantErr == nil) {
			t.Errorf("%.200s: got %q, %v; want %q, %v", code, got, err, want, wantErr)
		}
	}
}

func TestErrorsQuoteNoValue(t *testing.T) {
	const hidden = "Jsonnet: the evaluation fails; its message can quote a secret, so run jsonnet to see it"
	for code, want := range map[string]string{
		"\nerror importstr 'secret.txt'":     "a.jsonnet:2:1: " + hidden,
		"std.parseInt('hunter2')":            "a.jsonnet:1:1: " + hidden,
		"std.assertEqual('hunter2', 1)":      "a.jsonnet:1:1: Jsonnet: Assertion failed",
		"{}[importstr 'secret.txt']":         "a.jsonnet:1:1: Jsonnet: Field does not exist",
		"[{}.a] == [1]":                      "a.jsonnet:1:2: Jsonnet: Field does not exist: a",
		"{}.replicas":                        "a.jsonnet:1:1: Jsonnet: Field does not exist: replicas",
		"std.extVar('stage')":                "a.jsonnet:1:1: Jsonnet: Undefined external variable: stage",
		"{password: hunter2}":                "a.jsonnet:1:12: Jsonnet: Unknown variable",
		"import 'secret.txt'":                "secret.txt:1:1: Jsonnet: Unknown variable (for a.jsonnet)",
		"import 'broken.libsonnet'":          "broken.libsonnet:2:8: Jsonnet: Expected a comma before next field (for a.jsonnet)",
		"function(stage) stage":              "a.jsonnet: Jsonnet: Missing argument: stage",
		"local f(n) = 1 + f(n); f(0)":        "a.jsonnet:1:18: Jsonnet: max stack frames exceeded",
		"local name = 'a'; import name + ''": "a.jsonnet:1:26: Jsonnet: Computed imports are not allowed",
	} {
		if _, err := New().Evaluate(t.Context(), program(t, code)); fmt.Sprint(err) != want {
			t.Errorf("%s: got %v, want %s", code, err, want)
		}
	}
}

// TestLayout fails if another version of go-jsonnet changes the unexported types that the guard relies on.
func TestLayout(t *testing.T) {
	var got []string
	for field := range reflect.TypeFor[gojsonnet.EvalHook]().Fields() {
		got = append(got, field.Name+" "+field.Type.String())
	}
	post := reflect.TypeFor[gojsonnet.EvalHook]().Field(1).Type
	stack, _ := post.In(0).Elem().FieldByName("stack")
	calls, _ := stack.Type.FieldByName("limit")
	got = append(got, fmt.Sprint(post.In(2).Kind(), post.In(2).NumMethod() > 0, stack.Type.Kind(), calls.Type))
	want := []string{
		"pre func(*jsonnet.interpreter, ast.Node)",
		"post func(*jsonnet.interpreter, ast.Node, jsonnet.value, error)",
		"interface true struct int",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
}
