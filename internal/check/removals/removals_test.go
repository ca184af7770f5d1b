package removals

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestBetween(t *testing.T) {
	const deployment = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 3, template: {spec: {containers: [
  {name: main, args: [a, b], env: [{name: A, value: a}, {name: B}], securityContext: {}, resources: {limits: {cpu: 1, memory: 1Gi}}}]}}}}`
	for name, tc := range map[string]struct {
		old, now                  string
		losesField, losesReplicas bool
	}{
		"another value":           {old: "1Gi", now: "2Gi"},
		"a new key":               {old: "cpu: 1", now: "cpu: 1, storage: 1Gi"},
		"another argument":        {old: "[a, b]", now: "[c]"},
		"an empty map":            {old: "securityContext: {}, "},
		"another name":            {old: "name: web", now: "name: next"},
		"a key":                   {old: "cpu: 1, ", losesField: true},
		"a null":                  {old: "cpu: 1", now: "cpu: null", losesField: true},
		"an item":                 {old: ", {name: B}", losesField: true},
		"all arguments":           {old: "args: [a, b], ", losesField: true},
		"a value for a reference": {old: "value: a", now: "valueFrom: {secretKeyRef: {name: a}}", losesField: true},
		"the replicas":            {old: "replicas: 3, ", losesReplicas: true},
	} {
		edited := strings.Replace(deployment, tc.old, tc.now, 1)
		found := between([]manifest.Text{{Content: deployment}}, []manifest.Text{{Content: edited}})
		if (len(found.Objects) > 0) != tc.losesField || (len(found.WithoutReplicas) > 0) != tc.losesReplicas {
			t.Errorf("%s: %d objects lose a field, and %d their replicas", name, len(found.Objects), len(found.WithoutReplicas))
		}
	}
}

func TestInValues(t *testing.T) {
	parse := func(text string) *values.Document {
		doc, err := values.Parse("values.yaml", []byte(text))
		if err != nil {
			t.Fatal(err)
		}
		return doc
	}
	managed := parse("a: {b: 1}\nlist: [{name: x}, {name: z}]\n")
	for custom, want := range map[string]bool{"a: {b: 2, c: 3}": false, "a: {b: null}": true, "list: [{name: x}]": true} {
		if got := InValues(managed, values.Merge(managed.Values, parse(custom).Values)); got != want {
			t.Errorf("%s: got %t", custom, got)
		}
	}
}
