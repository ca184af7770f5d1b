package schema

import (
	"encoding/json"
	"math/big"
	"regexp"
	"slices"
)

// decimal matches the strings that can equal a number in Helm's version of jsonschema.
var decimal = regexp.MustCompile(`\A[+-]?(\d+(\.\d*)?|\.\d+)([eE][+-]?\d{1,6})?\z`)

// constants rewrites the const and enum keywords so that they match values as in Helm. For Helm, the number 1 in the
// values equals "1" in the schema, but "1" in the values does not equal 1 in the schema.
func (r *rewriter) constants(m map[string]any) {
	if v, ok := m["const"].(string); ok && r.draft != 4 {
		if n, ok := numberOf(v); ok && addAllOf(m, map[string]any{"enum": []any{v, n}}) {
			delete(m, "const")
		}
	}
	list, ok := m["enum"].([]any)
	switch {
	case !ok:
	case len(list) > 0:
		m["enum"] = r.enum(list)
	case r.draft == 0: // an empty enum allows nothing, but the library ignores it
		if addAllOf(m, map[string]any{"not": map[string]any{}}) {
			delete(m, "enum")
		}
	}
}

// enum returns the allowed values with a number added for each numeric string, such as 1 for "1". Like Helm, it adds
// them only if the list already has a number. Drafts up to 7 forbid duplicates, and treat "1" and 1 as duplicates.
func (r *rewriter) enum(list []any) []any {
	if !slices.ContainsFunc(list, isNumber) {
		return list
	}
	out := slices.Clone(list)
	for i, item := range list {
		s, _ := item.(string)
		n, ok := numberOf(s)
		if !ok {
			continue
		}
		has := func(v any) bool { return sameNumber(v, n) }
		if r.draft != 0 && slices.ContainsFunc(list[i+1:], has) {
			return []any{} // Helm rejects duplicates; an empty enum forces a compile error here too
		}
		if !slices.ContainsFunc(out, has) {
			out = append(out, n)
		}
	}
	return out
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

func isNumber(v any) bool {
	_, ok := v.(json.Number)
	return ok
}

func numberOf(s string) (json.Number, bool) {
	if !decimal.MatchString(s) {
		return "", false
	}
	r, ok := new(big.Rat).SetString(s)
	if !ok {
		return "", false
	}
	digits, exact := r.FloatPrec()
	if !exact || digits > 1000 || r.Num().BitLen() > 10_000 {
		return "", false
	}
	return json.Number(r.FloatString(digits)), true
}

func sameNumber(v any, n json.Number) bool {
	m, _ := v.(json.Number)
	a, ok := new(big.Rat).SetString(m.String())
	b, okB := new(big.Rat).SetString(n.String())
	return ok && okB && a.Cmp(b) == 0
}
