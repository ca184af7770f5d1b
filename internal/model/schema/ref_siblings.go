package schema

import "maps"

// refSiblings rewrites the keywords next to a $ref so that they behave as in Helm. Drafts 6 and 7 ignore these
// keywords, but Helm enforces const. Helm also compiles some of their subschemas, so references in them must resolve.
func (r *rewriter) refSiblings(m map[string]any) any {
	never := map[string]any{} // properties that are compiled but never apply: no key starts with NUL
	keys := []string{"contains", "propertyNames"}
	if _, ok := m["if"]; ok && r.draft == 7 {
		keys = append(keys, "if", "then", "else")
	}
	rest := maps.Clone(m) // ignored siblings, kept for the metaschema to check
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
		parts = append(parts, map[string]any{"const": want})
	}
	both["allOf"] = parts
	return both
}
