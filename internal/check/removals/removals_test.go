package removals

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestBetween(t *testing.T) {
	const deployment = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 3, template: {spec: {containers: [
  {name: main, args: [a, b], env: [{name: A, value: a}, {name: B}], ports: [{name: http, containerPort: 80}], resources: {limits: {cpu: 1, memory: 1Gi}}}],
  volumes: [{name: data, emptyDir: {}}]}}}}`
	for name, tc := range map[string]struct{ old, now, want string }{
		"another value":            {old: "1Gi", now: "2Gi"},
		"a new key":                {old: "cpu: 1", now: "cpu: 1, storage: 1Gi"},
		"another argument":         {old: "[a, b]", now: "[c]"},
		"three replicas":           {old: "replicas: 3, "},
		"another name":             {old: "name: web", now: "name: next", want: "the object"},
		"a key":                    {old: "cpu: 1, ", want: "a field"},
		"a null":                   {old: "cpu: 1", now: "cpu: null", want: "a field"},
		"an item":                  {old: ", {name: B}", want: "a field"},
		"another key of an item":   {old: "containerPort: 80", now: "containerPort: 81", want: "a field"},
		"all arguments":            {old: "args: [a, b], ", want: "a field"},
		"an empty map for another": {old: "emptyDir: {}", now: "configMap: {name: a}", want: "a field"},
		"a value for a reference":  {old: "value: a", now: "valueFrom: {secretKeyRef: {name: a}}", want: "a field"},
	} {
		edited := strings.Replace(deployment, tc.old, tc.now, 1)
		var got string
		for _, removal := range between([]manifest.Text{{Content: deployment}}, []manifest.Text{{Content: edited}}).Objects {
			got = "a field"
			if removal.After.Tree == nil {
				got = "the object"
			}
		}
		if got != tc.want {
			t.Errorf("%s removes %q, want %q", name, got, tc.want)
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
