package schema

import (
	"maps"
	"math/big"
	"reflect"
	"regexp"
	"slices"

	"github.com/santhosh-tekuri/jsonschema/v5"
)

// keywords returns the constraints of a subschema, keyed by the library's field names. It uses reflection so that no
// field is missed. Annotations are absent, because they are not compiled.
func keywords(s *subschema) map[string]any {
	if s.Always != nil {
		return map[string]any{"Always": *s.Always}
	}
	own := *s
	own.Location, own.Draft, own.Extensions, own.Format = "", nil, nil, assertedFormat(s)
	own.ContentEncoding, own.ContentMediaType = "", ""
	if s.Contains == nil {
		own.MinContains, own.ContainsEval = -1, false
	}
	out := map[string]any{}
	fields := reflect.ValueOf(&own).Elem()
	for i := range fields.NumField() {
		if f := fields.Field(i); f.CanInterface() && (f.CanInt() && f.Int() >= 0 || !f.CanInt() && !f.IsZero()) {
			out[fields.Type().Field(i).Name] = f.Interface()
		}
	}
	if s.PatternProperties != nil {
		out["PatternProperties"] = byPattern(s)
	}
	return out
}

func usesOnly(s *subschema, fields ...string) bool {
	for field := range keywords(s) {
		if !slices.Contains(fields, field) {
			return false
		}
	}
	return true
}

// assertedFormat returns the format that s enforces on strings. It is "" for an unknown format or draft 2019-09 and up.
func assertedFormat(s *subschema) string {
	if s.Format == "" || s.Draft == jsonschema.Draft2019 || s.Draft == jsonschema.Draft2020 {
		return ""
	}
	if is, ours := formats()[s.Format]; is == nil && (ours || jsonschema.Formats[s.Format] == nil) {
		return ""
	}
	return s.Format
}

// equality compares subschemas keyword by keyword, following references, and caches the results.
type equality struct {
	left    int // remaining steps; when they run out, new pairs compare as unequal
	results map[[2]*subschema]bool
	assumed [][2]*subschema // the pairs assumed to be equal, in order of entry
}

func (e *equality) schemas(x, y *subschema) bool {
	if x == nil || y == nil {
		return x == y
	}
	pair, mark := [2]*subschema{x, y}, len(e.assumed)
	if result, ok := e.results[pair]; ok {
		return result
	}
	e.results[pair], e.assumed = true, append(e.assumed, pair) // breaks reference cycles
	if e.left--; e.left >= 0 && e.equal(keywords(x), keywords(y)) {
		return true
	}
	for _, later := range e.assumed[mark:] { // discard results that assumed this pair to be equal
		delete(e.results, later)
	}
	e.results[pair], e.assumed = false, e.assumed[:mark]
	return false
}

func (e *equality) equal(x, y any) bool {
	switch x := x.(type) {
	case *subschema:
		y, ok := y.(*subschema)
		return ok && e.schemas(x, y)
	case []*subschema:
		y, ok := y.([]*subschema)
		return ok && slices.EqualFunc(x, y, e.schemas)
	case map[string]*subschema:
		y, ok := y.(map[string]*subschema)
		return ok && maps.EqualFunc(x, y, e.schemas)
	case map[string]any:
		y, ok := y.(map[string]any)
		return ok && maps.EqualFunc(x, y, e.equal)
	case []string:
		y, ok := y.([]string)
		return ok && slices.Equal(sortedSet(x), sortedSet(y))
	case *big.Rat:
		y, ok := y.(*big.Rat)
		return ok && x.Cmp(y) == 0
	case *regexp.Regexp:
		y, ok := y.(*regexp.Regexp)
		return ok && x.String() == y.String()
	}
	return reflect.DeepEqual(x, y)
}
