package schema

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v5"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// violations converts one jsonschema error to violations. It writes its own messages, because those of jsonschema quote
// values, which can be secrets. Its messages quote only keys and the schema.
func (r *reader) violations(e *jsonschema.ValidationError) []Violation {
	pointer := pointerOf(e)
	path, value := resolve(r.tree, tokens(e.InstanceLocation))
	v := Violation{Path: path, SchemaPath: pointer, Keyword: keywordOf(pointer)}
	if e.Message == "not allowed" {
		v.Keyword, v.Message = "false", "not allowed here"
		v.Next = finding.Prose(globalHint(path))
		return []Violation{v}
	}
	at := r.schema.at(e.AbsoluteKeywordLocation)
	if m, ok := value.(map[string]any); ok {
		var list []Violation
		switch v.Keyword {
		case "additionalProperties":
			list = unknownKeys(v, at, m)
		case "required":
			list = missingKeys(v, at, m)
		}
		if len(list) > 0 {
			return list
		}
	}
	v.Message = messageOf(v.Keyword, e.Message, at)
	if v.Keyword == "dependencies" || v.Keyword == "dependentRequired" {
		v.Near = r.schema.dependent(path, e.AbsoluteKeywordLocation)
	}
	if inPropertyNames(e.KeywordLocation) {
		v.Keyword, v.Message, v.Next = "propertyNames", "invalid key name: "+v.Message, finding.Prose(globalHint(path))
		return []Violation{v}
	}
	if v.Keyword == "type" {
		v.Next = finding.Prose(typeHint(at, value))
	}
	return []Violation{v}
}

// typeHint suggests how to fix a value of the wrong type. It returns "" if it has no suggestion.
func typeHint(at map[string]any, value any) string {
	_, truth := value.(bool)
	switch {
	case value == nil && at["nullable"] == true:
		return `omit the key: Helm ignores OpenAPI's "nullable" and rejects null`
	case (truth || isNumber(value)) && (at["type"] == "string" || slices.Contains(listOf(at["type"]), any("string"))):
		return "put it in quotes"
	}
	return ""
}

// inPropertyNames reports whether a location is inside the keyword propertyNames, rather than a property of that name.
func inPropertyNames(location string) bool {
	list := tokens(location)
	for i := 0; i < len(list); i++ {
		switch list[i] {
		case "propertyNames":
			return true
		case "properties", "patternProperties", "dependencies", "dependentSchemas", "definitions", "$defs":
			i++ // skip the name that follows
		}
	}
	return false
}

// missingKeys returns a violation for each required key that m lacks.
func missingKeys(v Violation, at, m map[string]any) []Violation {
	names, _ := at["required"].([]any)
	var list []Violation
	for _, item := range names {
		key, _ := item.(string)
		if _, ok := m[key]; ok {
			continue
		}
		one := v
		one.Near = []values.Path{v.Path.Key(key)}
		one.Message = fmt.Sprintf("missing required key %q", shorten(key))
		list = append(list, one)
		if len(list) > MaxViolations {
			break
		}
	}
	return list
}

// dependent returns two paths: a missing key, and the key that requires it. The location argument ends with the
// requiring key, followed by an index into that key's list of dependencies.
func (s *Schema) dependent(path values.Path, location string) []values.Path {
	list := tokens(location)
	if len(list) < 2 {
		return nil
	}
	dependent, last := list[len(list)-2], list[len(list)-1]
	parent, _, _ := strings.CutLast(location, "/")
	wanted, _ := s.at(parent)[dependent].([]any)
	if i := index(last, len(wanted)); i >= 0 {
		if key, ok := wanted[i].(string); ok {
			return []values.Path{path.Key(key), path.Key(dependent)}
		}
	}
	return []values.Path{path.Key(dependent)}
}

// messageOf returns the message for a violated keyword. The original argument is the library's message.
func messageOf(keyword, original string, at map[string]any) string {
	const unknown = "does not match the schema" // the library's message could quote the value
	if _, there := at[keyword]; !there && slices.Contains([]string{"const", "enum", "format", "pattern", "multipleOf"}, keyword) {
		return unknown // the keyword is in a metaschema
	}
	switch keyword {
	case "const":
		return "must be " + quoteJSON(at["const"])
	case "enum":
		list, _ := at["enum"].([]any)
		if len(list) == 1 {
			return "must be " + quoteJSON(list[0])
		}
		return "must be one of " + quoteAll(list)
	case "format":
		return "not a valid " + quoteJSON(at["format"])
	case "pattern":
		return "does not match the pattern " + quoteJSON(at["pattern"])
	case "minimum", "exclusiveMinimum", "maximum", "exclusiveMaximum":
		original, _, _ = strings.Cut(original, " but found ")
		return original
	case "multipleOf":
		return "must be a multiple of " + quoteJSON(at["multipleOf"])
	case "minLength", "maxLength":
		original, _, _ = strings.Cut(original, ", but got ")
		return original
	case "minContains":
		return "too few items match \"contains\""
	case "maxContains":
		return "too many items match \"contains\""
	case "not":
		return "forbidden by the schema's \"not\""
	case "oneOf":
		return "matches more than one oneOf alternative: " + strings.TrimPrefix(original, "valid against schemas at ")
	case "type", "required", "minProperties", "maxProperties", "minItems", "maxItems", "uniqueItems", "additionalItems",
		"dependencies", "dependentRequired":
		return shorten(original) // contains only types, counts and key names
	}
	return unknown
}

// unknownKeys returns a violation for each key of m that the schema does not allow, with a spelling suggestion.
func unknownKeys(v Violation, at, m map[string]any) []Violation {
	known, _ := at["properties"].(map[string]any)
	byPattern, _ := at["patternProperties"].(map[string]any)
	var patterns []*regexp.Regexp
	for pattern := range byPattern {
		if re, err := regexp.Compile(pattern); err == nil {
			patterns = append(patterns, re)
		}
	}
	names := slices.SortedFunc(maps.Keys(known), compareFold)
	var list []Violation
	for _, key := range slices.Sorted(maps.Keys(m)) {
		_, ok := known[key]
		if ok || slices.ContainsFunc(patterns, func(re *regexp.Regexp) bool { return re.MatchString(key) }) {
			continue
		}
		one := v
		one.Path = v.Path.Key(key)
		one.Message = "the schema does not allow this key"
		one.Next = finding.Prose(globalHint(one.Path))
		if near := phrase.Nearest(key, names); near != "" && one.Next == "" {
			one.Next = finding.Advicef("did you mean %q?", shorten(near))
		}
		list = append(list, one)
		if len(list) > MaxViolations {
			break
		}
	}
	return list
}

// globalHint returns a hint for the "global" key, which Helm adds itself, and "" for other paths.
func globalHint(path values.Path) string {
	if len(path) == 1 && path[0].Key == "global" {
		return `allow "global" in the schema: Helm adds it to every subchart's values`
	}
	return ""
}

// quoteJSON formats a value from the schema as JSON, shortened.
func quoteJSON(v any) string {
	var b strings.Builder
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false) // patterns often contain angle brackets
	if err := e.Encode(v); err != nil {
		return "the schema's value"
	}
	return shorten(strings.TrimSuffix(b.String(), "\n"))
}

// quoteAll formats the first 20 values of an enum.
func quoteAll(list []any) string {
	var words []string
	for _, item := range list[:min(len(list), 20)] {
		words = append(words, quoteJSON(item))
	}
	return shorten(strings.Join(words, ", "))
}

func isNumber(v any) bool {
	_, ok := v.(json.Number)
	return ok
}
