package workload_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestInOldOrder(t *testing.T) {
	for name, tc := range map[string]struct{ before, after, want string }{
		"a new container": {"containers: [{name: a}]", "containers: [{name: new}, {name: a}]", "containers: [{name: a}, {name: new}]"},
		"an init container": {
			"initContainers: [{name: a}]", "initContainers: [{name: new}, {name: a}]", "initContainers: [{name: new}, {name: a}]",
		},
		"arguments": {"args: [a, b]", "args: [b, a]", "args: [b, a]"},
		"moved, changed and removed variables of an init container": {
			"spec: {initContainers: [{name: a, env: [{name: A}, {name: B}, {name: C}]}]}",
			"spec: {initContainers: [{name: a, env: [{name: C, value: c}, {name: A}]}]}",
			"spec: {initContainers: [{name: a, env: [{name: A}, {name: C, value: c}]}]}",
		},
		"a new variable that refers to an old one": {
			"env: [{name: A}]", "env: [{name: B, value: $(A)}, {name: A}]", "env: [{name: A}, {name: B, value: $(A)}]",
		},
		"an old variable that refers to a new one": {
			"env: [{name: A}, {name: B, value: $(C)}]", "env: [{name: C}, {name: A}, {name: B, value: $(C)}]", "env: [{name: A}, {name: C}, {name: B, value: $(C)}]",
		},
	} {
		t.Run(name, func(t *testing.T) {
			after := fixture.Tree(t, tc.after)
			fixture.Same(t, "the result", workload.InOldOrder(fixture.Tree(t, tc.before), after), fixture.Tree(t, tc.want))
			fixture.Same(t, "the argument", after, fixture.Tree(t, tc.after))
		})
	}
}
