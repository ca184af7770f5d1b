package itempath_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const tree = `
env: [{name: A, value: 1}, {name: "b,c]", value: 2}, {name: twice}, {name: twice}]
"a.b": [{port: 80, list: [x]}]
resources:
- {kind: Secret, metadata: {name: web, namespace: other}}
- {kind: Secret, metadata: {name: web}}
- {kind: Route, metadata: {name: web, namespace: other}, spec: {"k=v": 1}}
`

func TestResolve(t *testing.T) {
	for text, want := range map[string]string{
		`env[name=A].value`:                          `env[0].value`,
		`env[name="b,c]"]`:                           `env[1]`,
		`a\.b[port=80].list[0]`:                      `["a.b"][0].list[0]`,
		`resources[kind=Secret,name=web]`:            `resources[1]`,
		`resources[kind=Secret, namespace=other]`:    `resources[0]`,
		`resources[kind=Route,name=web].spec["k=v"]`: `resources[2].spec["k=v"]`,
		`env[name=B]`:                                `env has no item [name=B]; it has [name=A], [name="b,c]"]`,
		`env[name=twice]`:                            `matches 2 items`,
		`env[name=A]value`:                           `a dot or a bracket is missing`,
		`env[name=A`:                                 `expected an index`,
	} {
		path, value, _ := itempath.Cut(text + "=x=y")
		parsed, err := itempath.Parse(text)
		var resolved values.Path
		if err == nil {
			resolved, err = itempath.Resolve(fixture.Tree(t, tree), parsed)
		}
		switch {
		case err != nil && !strings.Contains(err.Error(), want), err == nil && resolved.String() != want:
			t.Errorf("%s: got %s, %v; want %s", text, resolved, err, want)
		case err == nil && (path != text || value != "x=y"):
			t.Errorf("%s: an assignment is cut into %q and %q", text, path, value)
		}
	}
}

func TestPrintedPathsLeadToTheirLeaves(t *testing.T) {
	for _, leaf := range itempath.Leaves(fixture.Tree(t, tree), nil) {
		text := itempath.String(leaf.Path)
		parsed, err := itempath.Parse(text)
		if err != nil {
			t.Fatal(err)
		}
		if resolved, err := itempath.Resolve(fixture.Tree(t, tree), parsed); fmt.Sprint(resolved, err) != fmt.Sprint(leaf.At, nil) {
			t.Errorf("%s leads to %s, %v; want %s", text, resolved, err, leaf.At)
		}
	}
}
