//go:build long

package manifest

import (
	"strings"
	"testing"
)

// With gitops-engine, each of these would take minutes.
func TestLargeObjectsAreCompared(t *testing.T) {
	const pod = "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n  - name: a\n    env:\n"
	for path, content := range map[string]string{
		"spec.containers[0].env[0].value": pod + "    - {name: a, value: VALUE}\n" + numbered(20_000, "    - {name: a%d}\n"),
		"spec.a":                          thing + "spec:\n  a: VALUE\n" + numbered(50_000, "  a%d: 1\n"),
		"z":                               thing + "z: VALUE\n" + numbered(300, "a%d: "+nested(maxDepth-1, "{a: ", "x", "}")+"\n"),
	} {
		side := func(value string) []Text { return []Text{{Content: strings.Replace(content, "VALUE", value, 1)}} }
		objects, err := parseAll(side("one"))
		if err != nil {
			t.Fatal(err)
		}
		if new(effort).allows(objectPair{id: objects[0].id, before: objects[0], after: objects[0]}) {
			t.Fatalf("%s: the engine would compare it", path)
		}
		got, err := Compare(side("one"), side("two"))
		if err != nil || len(got) != 1 || got[0].Path.String() != path || got[0].After != "two" {
			t.Errorf("%s: got %v, %v", path, got, err)
		}
	}
}
