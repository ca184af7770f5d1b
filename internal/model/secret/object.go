package secret

import (
	"encoding/json"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// payloads records hits for the data of a Secret or SecretList, and returns the keys that need no further scan. Every
// literal in a Secret is a hit, however short, apart from Argo CD's settings. A map with stringData and no kind counts
// as a Secret too, because no other kind has that field. The "properties" map of a schema is exempt.
func (w *walker) payloads(m map[string]any, depth int) (scanned []string) {
	if isKind(m, "SecretList") {
		// The items of a typed list have no kind field.
		items, _ := m["items"].([]any)
		w.push(values.Step{Key: "items"})
		for i, item := range items {
			if object, ok := item.(map[string]any); ok && object["kind"] == nil {
				w.push(values.Step{Index: i, IsIndex: true})
				w.payload(object["data"], "data", depth)
				w.payload(object["stringData"], "stringData", depth)
				w.pop()
			}
		}
		w.pop()
	}
	for _, k := range []string{"data", "stringData"} {
		if m[k] == nil {
			continue
		}
		data, isMap := m[k].(map[string]any)
		isStringData := k == "stringData" && isMap
		switch {
		case isKind(m, "Secret") && isStringData:
			settings, others := splitArgoSettings(m, data)
			w.payload(others, k, depth)
			w.key(k)
			w.mapping(settings, plain, depth+1)
			w.pop()
		case isKind(m, "Secret"), isStringData && m["kind"] == nil && w.keyAbove(0) != "properties":
			w.payload(m[k], k, depth)
		default:
			continue
		}
		scanned = append(scanned, k)
	}
	return scanned
}

// payload records a hit for every value under the given key of a Secret, except references.
func (w *walker) payload(v any, key string, depth int) {
	w.key(key)
	defer w.pop()
	m, _ := v.(map[string]any)
	if key == "data" && (m["metadata"] != nil || m["type"] != nil) && (m["data"] != nil || m["stringData"] != nil) {
		// In a policy that generates a Secret, data holds the whole Secret.
		v = map[string]any{"data": m["data"], "stringData": m["stringData"]}
	}
	w.contents(v, depth)
}

func (w *walker) contents(v any, depth int) {
	if depth > maxDepth {
		w.report(RuleUnscanned, literal)
		return
	}
	switch v := v.(type) {
	case string:
		w.reportOrLeak(RuleObject, checkPayload(v), v) // a template expression may be next to a real token
	case json.Number, float64, int64, int, uint64:
		w.report(RuleObject, literal)
	case []any:
		for i, item := range v {
			w.push(values.Step{Index: i, IsIndex: true})
			w.contents(item, depth+1)
			w.pop()
		}
	case map[string]any:
		for k, item := range v {
			w.key(k)
			w.label = label{name: k}
			w.contents(item, depth+1)
			w.pop()
		}
	}
}

// isKind reports whether m is an object of the given kind. Duplicate kind keys are parsed as a list.
func isKind(m map[string]any, kind string) bool {
	kinds, _ := m["kind"].([]any)
	return m["kind"] == kind || slices.Contains(kinds, any(kind))
}

// privatePart returns the key that holds the private part of the JSON Web Key m, or "" if m is not a private JWK.
func privatePart(m map[string]any) string {
	part := "d"
	if m["kty"] == "oct" {
		part = "k"
	}
	if s, ok := m[part].(string); ok && m["kty"] != nil && classify(s) == literal {
		return part
	}
	return ""
}
