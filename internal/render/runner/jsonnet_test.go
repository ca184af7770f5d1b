package runner

import (
	"errors"
	"fmt"
	"testing"
	"testing/fstest"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/internal/render/jsonnet"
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

// Without a worker, the time is still bounded.
func TestBoundsInProcess(t *testing.T) {
	late := newTools("", Limits{Time: time.Nanosecond})
	if _, err := late.Evaluate(t.Context(), program(t, "std.range(1, 1e5)")); !errors.Is(err, limit.ErrLimit) {
		t.Errorf("out of time: got %v", err)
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
		if _, err := New("").Evaluate(t.Context(), program(t, code)); fmt.Sprint(err) != want {
			t.Errorf("%s: got %v, want %s", code, err, want)
		}
	}
}
