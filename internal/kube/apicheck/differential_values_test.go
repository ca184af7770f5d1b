//go:build apiserver

package apicheck_test

import (
	"encoding/json"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// planted stands for a secret. It is a part of many values, and of no key.
const planted = "hunter2"

var (
	badTexts = []any{
		"Bad_Name", "-dash", "dot.", "a.b", "two words", " padded ", "UPPER", "9lives", "ünï", "a/b/c", "a:b", "*", "%", "line\nbreak",
		"1GB", "512mb", "-1", "0", "1.5", "100m", "1e3", "150%", "70000", "8080", "true", "None", "always", "tcp", "5 minutes", "7d", "-5s",
		"..", "../up", "/absolute", "relative/path", "//", "/a/../b", "300.1.1.1", "192.0.2.1/33", "192.0.2.1", "2001:db8::1", "* * *",
		"https://example.test/a?b", "kubernetes.io/x", "{", "e30=",
		planted, planted + " and more", planted + `: "quoted"`, "_" + planted + "!", "/" + planted + "/..", "x, " + planted + "=y",
	}
	badNumbers  = []any{"-1", "0", "1", "101", "512", "65536", "-2147483649", "2147483647", "2147483648", "10000000000000000000", "1.5"}
	otherTypes  = []any{planted, "3", json.Number("3"), json.Number("0.5"), true, []any{planted}, map[string]any{"name": planted}}
	goodTexts   = []any{"other", "web-2", "example.test", "example.test/other", "/other", "2Gi", "2", "30s", "50%", "192.0.2.9", "b3RoZXI="}
	goodNumbers = []any{"1", "2", "3", "10", "60", "100", "8081", "30020"}
)

// lastKey returns the name under which seen holds the values of a field.
func lastKey(at values.Path) string {
	switch {
	case len(at) == 0:
		return ""
	case at[len(at)-1].IsIndex:
		return lastKey(at[:len(at)-1]) + "[]"
	}
	return at[len(at)-1].Key
}

// plausible returns a value of the right type: from the field's enum, from another manifest, or made up.
func (m *mutator) plausible(f fieldType, key string, depth int) any {
	if enum := kubefields.Nested[[]any](f.node, "enum"); len(enum) > 0 {
		return draw(m.random, enum)
	}
	if seen := m.seen[key]; len(seen) > 0 && m.random.IntN(4) > 0 {
		if value := draw(m.random, seen); f.fits(value) {
			return value
		}
	}
	switch f.node["type"] {
	case "boolean":
		return m.random.IntN(2) == 0
	case "integer", "number":
		return json.Number(draw(m.random, goodNumbers).(string))
	case "array":
		return []any{m.plausible(f.with(f.node["items"]), key+"[]", depth)}
	case "object":
		return m.plausibleObject(f, depth)
	}
	if f.node["format"] == "date-time" {
		return "2026-01-02T03:04:05Z"
	}
	return draw(m.random, goodTexts)
}

// plausibleObject returns an object with its required fields, and with up to two others.
func (m *mutator) plausibleObject(f fieldType, depth int) map[string]any {
	keys := slices.Clone(kubefields.Nested[[]any](f.node, "required"))
	optional := f.fields()
	if len(optional) == 0 {
		optional = []string{"app", "cpu", "memory", "storage", "example.test/key"}
	}
	if depth < 4 {
		keys = append(keys, draw(m.random, optional), draw(m.random, optional))[:len(keys)+m.random.IntN(3)]
	}
	object := map[string]any{}
	for _, key := range keys {
		name := key.(string)
		object[name] = m.plausible(f.key(name), name, depth+1)
	}
	return object
}
