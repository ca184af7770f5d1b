package helmversion

import (
	"encoding/json"
	"net/url"
	"strings"
)

// OutsideRef returns an external reference from the text of a values.schema.json, or "". Helm's validation would fetch
// it from the network or the local disk, even with --offline. URNs do not count, because Helm skips them.
func OutsideRef(text []byte) string {
	var schema any
	if json.Unmarshal(text, &schema) != nil { // Helm reports invalid JSON itself
		return ""
	}
	s := schemaRefs{known: map[string]bool{schemaRoot: true}}
	s.walk(schema, schemaRoot, s.id)
	s.walk(schema, schemaRoot, s.ref)
	return s.outside
}

// schemaRoot is the URL that Helm gives a schema. Relative references are resolved against it.
const schemaRoot = "file:///values.schema.json"

// schemaRefs holds the state of two passes over a schema: the first collects its IDs, the second checks its references.
type schemaRefs struct {
	known   map[string]bool
	outside string
}

// walk visits each object of a schema with its base URL. It skips data, such as defaults and examples.
func (s *schemaRefs) walk(node any, base string, visit func(object map[string]any, base string)) {
	switch x := node.(type) {
	case map[string]any:
		for _, key := range []string{"$id", "id"} {
			if id, ok := x[key].(string); ok {
				base = resolveRef(base, id)
			}
		}
		visit(x, base)
		for key, child := range x {
			switch key {
			case "const", "default", "enum", "examples":
			case "properties", "patternProperties", "definitions", "$defs", "dependencies", "dependentSchemas":
				named, _ := child.(map[string]any) // these keys are property names, so "default" is not a keyword
				for _, schema := range named {
					s.walk(schema, base, visit)
				}
			default:
				s.walk(child, base, visit)
			}
		}
	case []any:
		for _, child := range x {
			s.walk(child, base, visit)
		}
	}
}

func (s *schemaRefs) id(_ map[string]any, base string) { s.known[base] = true }

func (s *schemaRefs) ref(object map[string]any, base string) {
	for _, key := range []string{"$ref", "$dynamicRef", "$recursiveRef", "$schema"} {
		ref, ok := object[key].(string)
		if !ok {
			continue
		}
		target := resolveRef(base, ref)
		if s.known[target] || strings.HasPrefix(target, "urn:") || isMetaschema(target) {
			continue
		}
		s.outside = ref
	}
}

// isMetaschema reports whether target is a metaschema that is built into the validator.
func isMetaschema(target string) bool {
	rest, ok := strings.CutPrefix(strings.TrimPrefix(strings.TrimPrefix(target, "https://"), "http://"), "json-schema.org/")
	return ok && (rest == "schema" || strings.HasPrefix(rest, "draft"))
}

// resolveRef resolves ref against base and drops the fragment.
func resolveRef(base, ref string) string {
	b, err := url.Parse(base)
	if err != nil {
		return ref
	}
	u, err := b.Parse(ref)
	if err != nil {
		return ref
	}
	u.Fragment, u.RawFragment = "", ""
	return u.String()
}
