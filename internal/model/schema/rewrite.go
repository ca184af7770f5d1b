package schema

import (
	"encoding/json"
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"
)

const (
	latestDraft = "https://json-schema.org/draft/2020-12/schema"
	maxInteger  = 1 << 53 // the library uses float64, which is exact up to this integer
)

// rewriter modifies a schema in place, so that our version of jsonschema interprets it as Helm's version does.
type rewriter struct {
	draft   int // 4, 6, 7, or 0 for later drafts
	schemas int // subschemas seen
	ids     idSet
}

// rewrite runs a rewriter on a document and counts its subschemas. It returns an error for a duplicate ID or anchor.
func (s *Schema) rewrite(doc any) (root any, err error) {
	r := rewriter{ids: idSet{base: address, seen: map[string]bool{}}}
	if m, ok := doc.(map[string]any); ok {
		draft, _ := m["$schema"].(string)
		// Helm treats an unresolvable URN as a dialect that allows everything, and uses the latest draft.
		if isURN(draft) {
			s.warn(draft)
			delete(m, "$schema")
		}
		// Without $schema, our version of jsonschema enforces formats, but Helm's does not.
		if _, ok := m["$schema"]; !ok {
			m["$schema"] = latestDraft
		}
		for _, n := range []int{4, 6, 7} {
			if strings.Contains(draft, "/draft-0"+strconv.Itoa(n)+"/") {
				r.draft = n
			}
		}
	}
	root = r.schema(doc)
	if r.ids.duplicate != "" {
		err = fmt.Errorf("two subschemas are named %q", shorten(r.ids.duplicate))
	}
	s.parts += r.schemas
	return root, err
}

func isURN(ref string) bool { return len(ref) >= 4 && strings.EqualFold(ref[:4], "urn:") }

func (r *rewriter) schema(v any) any {
	m, ok := v.(map[string]any)
	if !ok {
		return v
	}
	r.schemas++
	leave := r.ids.enter(m, r.draft)
	r.below(m)
	leave()
	delete(m, "regexProperties") // non-standard; only our version of jsonschema supports it
	if _, ok := m["contentSchema"]; ok {
		delete(m, "contentMediaType") // Helm does not check content or resolve its references
	}
	for _, key := range []string{"minLength", "maxLength", "minItems", "maxItems", "minProperties", "maxProperties",
		"minContains", "maxContains"} {
		clampInteger(m, key)
	}
	if _, ref := m["$ref"].(string); ref && (r.draft == 6 || r.draft == 7) {
		return r.refSiblings(m)
	}
	r.emptyEnum(m)
	return m
}

// below rewrites the subschemas of m under the keywords of all drafts. The library ignores those that do not apply.
func (r *rewriter) below(m map[string]any) {
	for key, v := range m {
		switch key {
		case "not", "additionalProperties", "additionalItems", "propertyNames", "contains", "if", "then", "else",
			"unevaluatedProperties", "unevaluatedItems", "contentSchema":
			m[key] = r.schema(v)
		case "allOf", "anyOf", "oneOf", "prefixItems", "items":
			for i, sub := range listOf(v) {
				listOf(v)[i] = r.schema(sub)
			}
			m[key] = r.schema(v)
		case "properties", "patternProperties", "definitions", "$defs", "dependencies", "dependentSchemas":
			if named, ok := v.(map[string]any); ok {
				for name, sub := range named {
					named[name] = r.schema(sub)
				}
			}
		}
	}
}

func listOf(v any) []any {
	list, _ := v.([]any)
	return list
}

// clampInteger lowers a bound that would overflow in the library. The new bound still exceeds any real length.
func clampInteger(m map[string]any, key string) {
	n, ok := m[key].(json.Number)
	if !ok {
		return
	}
	r, ok := new(big.Rat).SetString(n.String())
	if ok && r.IsInt() && r.Num().IsInt64() && r.Num().Int64() > maxInteger {
		m[key] = json.Number("9007199254740992")
	}
}

// emptyEnum makes an empty enum allow nothing, which the library would ignore. Up to draft 7, such a schema is invalid.
func (r *rewriter) emptyEnum(m map[string]any) {
	list, isList := m["enum"].([]any)
	if !isList || len(list) > 0 || r.draft != 0 {
		return
	}
	if addAllOf(m, map[string]any{"not": map[string]any{}}) {
		delete(m, "enum")
	}
}

// addAllOf appends a subschema to a schema's allOf list. It returns false if the existing allOf is invalid.
func addAllOf(m, sub map[string]any) bool {
	v, has := m["allOf"]
	list, ok := v.([]any)
	if has && (!ok || len(list) == 0) {
		return false
	}
	m["allOf"] = append(slices.Clip(list), sub)
	return true
}
