package yamltext

import (
	"encoding/json"
	"strconv"
	"unicode"
	"unicode/utf8"

	yamlv2 "go.yaml.in/yaml/v2"
)

// The plain functions read and write YAML with the results of sigs.k8s.io/yaml, which Helm and Kubernetes use. They have
// the same parser and emitter, but skip that library's round trip through JSON. Where the round trip could change the result,
// they report false, and the caller asks the library.

// maxDepth stays below the 10,000 levels at which the JSON decoder gives up.
const maxDepth = 9_000

// Number converts a number from the digits that JSON would have.
type Number func(digits string) any

// Digits keeps a number as a json.Number.
func Digits(digits string) any { return json.Number(digits) }

// Float converts a number as encoding/json does.
func Float(digits string) any {
	number, _ := strconv.ParseFloat(digits, 64) // The digits are those of a finite number.
	return number
}

// IntOrFloat converts a number as Kubernetes does for an unstructured object.
func IntOrFloat(digits string) any {
	if number, err := strconv.ParseInt(digits, 10, 64); err == nil {
		return number
	}
	return Float(digits)
}

// ReadPlainMap parses the first document of a text. It reports false for an error, for a document that is no map, and where
// Convert does.
func ReadPlainMap(text []byte, number Number) (map[string]any, bool) {
	var root any
	if err := yamlv2.Unmarshal(text, &root); err != nil {
		return nil, false
	}
	converted, ok := number.convert(root, 0)
	tree, isMap := converted.(map[string]any)
	return tree, ok && isMap
}

func (number Number) convert(parsed any, depth int) (any, bool) {
	if depth > maxDepth {
		return nil, false
	}
	switch x := parsed.(type) {
	case nil, bool:
		return parsed, true
	case string:
		return parsed, utf8.ValidString(x)
	case int:
		return number(strconv.Itoa(x)), true
	case int64:
		return number(strconv.FormatInt(x, 10)), true
	case uint64:
		return number(strconv.FormatUint(x, 10)), true
	case float64:
		digits, err := json.Marshal(x)
		return number(string(digits)), err == nil
	case []any:
		out := make([]any, len(x))
		for i, item := range x {
			value, ok := number.convert(item, depth+1)
			if !ok {
				return nil, false
			}
			out[i] = value
		}
		return out, true
	case map[any]any:
		out := make(map[string]any, len(x))
		for k, item := range x {
			key, isText := k.(string)
			value, ok := number.convert(item, depth+1)
			if !isText || !utf8.ValidString(key) || !ok {
				return nil, false
			}
			out[key] = value
		}
		return out, true
	}
	return nil, false
}

// SurvivesJSON reports whether a tree in the types of JSON stays the same if it is written as JSON and read as YAML. YAML
// folds or refuses some characters that JSON does not escape, and refuses long keys.
func SurvivesJSON(value any) bool {
	switch x := value.(type) {
	case string:
		return isPlainText(x)
	case []any:
		for _, item := range x {
			if !SurvivesJSON(item) {
				return false
			}
		}
	case map[string]any:
		for key, item := range x {
			if !isPlainKey(key) || !SurvivesJSON(item) {
				return false
			}
		}
	}
	return true
}

// isPlainKey allows for JSON's longest escape, of six characters for one. YAML refuses a key of more than 1,024.
func isPlainKey(key string) bool { return len(key) < 1024/6 && key != "<<" && isPlainText(key) }

func isPlainText(text string) bool {
	for _, r := range text {
		if r > '~' && (r == utf8.RuneError || !unicode.IsGraphic(r)) {
			return false
		}
	}
	return true
}
