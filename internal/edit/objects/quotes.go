package objects

import (
	"cmp"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/model/apitypes"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// withQuotes returns the object of a saved text, with a string in place of each number or boolean that was typed into a field
// for strings, such as an entry of a ConfigMap. The argument shown is the object before the edit.
func withQuotes(saved *values.Document, shown map[string]any) (map[string]any, error) {
	var failure error
	takesString := stringFields(saved.Values, shown)
	object := values.Rewrite(saved.Values, func(at values.Path, value any) (any, bool) {
		isEdited := isNumberOrBoolean(value) && !values.Equal(value, values.At(shown, at))
		if !isEdited || !takesString(at) {
			return value, true
		}
		text, err := typedText(saved, at, value)
		failure = cmp.Or(failure, err)
		return text, true
	})
	return object, failure
}

func isNumberOrBoolean(value any) bool {
	switch value.(type) {
	case json.Number, bool:
		return true
	}
	return false
}

// stringFields returns a function that reports whether a field of an object takes only strings. The
// API's types say that for a built-in kind. For another kind, the field must be a label, an annotation or a variable, or
// have had a number or a boolean in quotes.
func stringFields(object, before map[string]any) func(at values.Path) bool {
	gvk := schema.FromAPIVersionAndKind(kubefields.NestedString(object, "apiVersion"), kubefields.NestedString(object, "kind"))
	if typed, _ := apitypes.New(gvk, apitypes.OldestMinor); typed != nil {
		needsQuotes := map[string]bool{}
		for _, problem := range apitypes.Decode(object, typed) {
			needsQuotes[problem.At.String()] = problem.Code == apitypes.NeedsQuotes
		}
		return func(at values.Path) bool { return needsQuotes[at.String()] }
	}
	return func(at values.Path) bool {
		earlier, wasString := values.At(before, at).(string)
		return stringField.MatchString(at.String()) || (wasString && isNumberOrBoolean(unquoted(earlier)))
	}
}

// stringField matches the paths at which any kind has strings.
var stringField = regexp.MustCompile(`(^|\.)((labels|annotations|nodeSelector|matchLabels)(\.[^.\[]+|\[".*"\])|env\[\d+\]\.value)$`)

// unquoted returns what YAML makes of a text without quotes, or nil.
func unquoted(text string) any {
	object, _ := values.DecodeObject("", []byte("value: "+text)) // A text that does not parse has no such value.
	return object["value"]
}

// plainScalar matches a value without quotes, at the start of a text or behind the name of its field.
var plainScalar = regexp.MustCompile(`^(?:\S+:\s+|-\s+)?([^\s,\]}]+)`)

// typedText returns the characters that a user has typed for a number or a boolean. They can differ from its value, as
// 1.10 and "on" do.
func typedText(saved *values.Document, at values.Path, value any) (string, error) {
	line, column := saved.Position(at)
	lines := strings.Split(saved.Text(), "\n")
	if line >= 1 && line <= len(lines) {
		characters := []rune(lines[line-1])
		typed := plainScalar.FindStringSubmatch(string(characters[min(max(column-1, 0), len(characters)):]))
		if typed != nil && values.Equal(unquoted(typed[1]), value) {
			return typed[1], nil
		}
	}
	return "", fmt.Errorf("%s:%d:%d: expected a string; %s", saved.Name, line, column, apitypes.Quote)
}
