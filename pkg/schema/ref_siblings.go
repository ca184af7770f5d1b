package schema

import "maps"

// refSiblings rewrites the siblings of a $ref in drafts 6 and 7. The drafts ignore all siblings, but Helm's library
// enforces const, and compiles some of the subschemas, so their references must resolve.
func (r *rewriter) refSiblings(m map[string]any) any {
	never := map[string]any{} // its keys start with NUL, so no YAML value matches
	keys := []string{"contains", "propertyNames"}
	if _, ok := m["if"]; ok && r.draft == 7 {
		keys = append(keys, "if", "then", "else")
	}
	rest := maps.Clone(m) // kept so that the metaschema checks them
	for _, key := range keys {
		if v, ok := m[key]; ok {
			never["\x00"+key] = v
			delete(rest, key)
		}
	}
	want, ok := m["const"]
	if !ok && len(never) == 0 {
		return m
	}
	both := map[string]any{}
	for _, key := range []string{"$schema", "definitions"} {
		if v, ok := m[key]; ok {
			both[key] = v
			delete(rest, key)
		}
	}
	never["\x00$ref"] = rest
	parts := []any{map[string]any{"$ref": m["$ref"]}, map[string]any{"properties": never}}
	if ok {
		constant := map[string]any{"const": want}
		r.constants(constant)
		parts = append(parts, constant)
	}
	both["allOf"] = parts
	return both
}
