package helmengine

import (
	"encoding/json"
	"fmt"
	"maps"
	"strings"
	"text/template"

	"github.com/BurntSushi/toml"
	"github.com/Masterminds/sprig/v3"
	yamlv3 "go.yaml.in/yaml/v3"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// guardAll replaces some of the functions, and then gives each its guard. The method bind adds include and tpl.
func (r *render) guardAll(functions, replaced template.FuncMap) template.FuncMap {
	functions[unorderedKeys] = functions["keys"]
	maps.Copy(functions, template.FuncMap{ // Go's own functions need a guard too.
		"print": fmt.Sprint, "printf": fmt.Sprintf, "println": fmt.Sprintln,
		"html": template.HTMLEscaper, "js": template.JSEscaper, "urlquery": template.URLQueryEscaper,
	})
	r.boundMerges(functions)
	maps.Copy(functions, replaced)
	for name, function := range functions {
		functions[name] = r.guard(name, function)
	}
	functions[measure] = r.measure
	functions[askFor] = r.asked.one
	functions[askForAll] = r.asked.whole
	return functions
}

// helmFunctions returns the functions that helm template has.
func helmFunctions(major helmversion.Major, read *yamlMaps) template.FuncMap {
	functions := sprig.TxtFuncMap()
	delete(functions, "env")
	delete(functions, "expandenv")
	fromYAML := func(data []byte, into any) error { return yaml.Unmarshal(data, into) }
	deepCopy := fasterCopy(functions["mustDeepCopy"].(func(any) (any, error)))
	maps.Copy(functions, template.FuncMap{
		"deepCopy":     deepCopy,
		"mustDeepCopy": deepCopy,

		"toYaml":        orEmpty(ToYAML),
		"toYamlPretty":  orEmpty(toPrettyYAML),
		"toJson":        orEmpty(toJSON),
		"toToml":        orMessage(toTOML),
		"fromYaml":      read.readOr(mapDecoder(fromYAML)),
		"fromJson":      mapDecoder(json.Unmarshal),
		"fromToml":      mapDecoder(toml.Unmarshal),
		"fromYamlArray": listDecoder(fromYAML),
		"fromJsonArray": listDecoder(json.Unmarshal),

		"required":      required,
		"fail":          func(message string) (string, error) { return "", rejectionError{message} },
		"lookup":        func(_, _, _, _ string) map[string]any { return map[string]any{} },
		"getHostByName": func(string) string { return "" },
	})
	if major.Is4() {
		maps.Copy(functions, strictEncoders())
		maps.Copy(functions, durationFunctions())
	}
	return functions
}

func required(message string, value any) (any, error) {
	if value == nil || value == "" {
		return value, rejectionError{message}
	}
	return value, nil
}

// ToYAML is the function toYaml, in the form that reports an error.
func ToYAML(value any) (string, error) {
	if data, ok := yamltext.WritePlain(value); ok {
		return strings.TrimSuffix(string(data), "\n"), nil
	}
	data, err := yaml.Marshal(value)
	return strings.TrimSuffix(string(data), "\n"), err
}

func toPrettyYAML(value any) (string, error) {
	var text strings.Builder
	encoder := yamlv3.NewEncoder(&text)
	encoder.SetIndent(2)
	err := encoder.Encode(value)
	return strings.TrimSuffix(text.String(), "\n"), err
}

func toJSON(value any) (string, error) {
	data, err := json.Marshal(value)
	return string(data), err
}

func toTOML(value any) (string, error) {
	var text strings.Builder
	err := toml.NewEncoder(&text).Encode(value)
	return text.String(), err
}

// orEmpty returns a function that gives no text for a value that cannot be encoded.
func orEmpty(encode func(any) (string, error)) func(any) string {
	return func(value any) string {
		text, err := encode(value)
		if err != nil {
			return ""
		}
		return text
	}
}

// orMessage returns a function that gives the error's text for a value that cannot be encoded.
func orMessage(encode func(any) (string, error)) func(any) string {
	return func(value any) string {
		text, err := encode(value)
		if err != nil {
			return err.Error()
		}
		return text
	}
}

// mapDecoder returns a function that reports invalid text under the key Error.
func mapDecoder(decode func([]byte, any) error) func(string) map[string]any {
	return func(text string) map[string]any {
		decoded := map[string]any{}
		if err := decode([]byte(text), &decoded); err != nil {
			decoded["Error"] = err.Error()
		}
		return decoded
	}
}

// listDecoder returns a function that reports invalid text as the only item.
func listDecoder(decode func([]byte, any) error) func(string) []any {
	return func(text string) []any {
		decoded := []any{}
		if err := decode([]byte(text), &decoded); err != nil {
			return []any{err.Error()}
		}
		return decoded
	}
}
