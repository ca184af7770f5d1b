package apitypes

import (
	"encoding/base64"
	"encoding/json"
	"errors"
	"maps"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime"
	kjson "sigs.k8s.io/json"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

var errUnknownField = errors.New("unknown field")

// Decode decodes object into typed, which must be empty, with the API server's own decoder. It returns a problem for each
// field that is unknown or does not decode, in the order of their paths. If every problem has the type Dropped, which
// marks an unknown field, typed is still filled completely.
func Decode(object map[string]any, typed runtime.Object) []Problem {
	empty := typed.DeepCopyObject()
	if decode(object, typed) == nil {
		return nil
	}
	return locate(object, nil, func(v any) error { return decode(v, empty.DeepCopyObject()) })
}

func decode(value any, into runtime.Object) error {
	data, err := json.Marshal(value)
	if err != nil {
		return err
	}
	unknown, err := kjson.UnmarshalStrict(data, into)
	if err == nil && len(unknown) > 0 {
		return errUnknownField
	}
	return err
}

// locate finds the fields that keep a value from decoding, by trying each alone. The decoder's own errors are
// unsuitable: they lack list indexes and map keys, and can quote values.
func locate(value any, at values.Path, decode func(any) error) []Problem {
	err := decode(value)
	if err == nil {
		return nil
	}
	// Look inside a map or a list only if an empty one decodes. Otherwise the value itself has the wrong type.
	var found []Problem
	if m, ok := value.(map[string]any); ok && decode(map[string]any{}) == nil {
		for _, key := range slices.Sorted(maps.Keys(m)) {
			alone := func(v any) error { return decode(map[string]any{key: v}) }
			found = append(found, locate(m[key], at.Key(key), alone)...)
		}
	}
	if list, ok := value.([]any); ok && decode([]any{}) == nil {
		alone := func(v any) error { return decode([]any{v}) }
		for i, item := range list {
			found = append(found, locate(item, at.Index(i), alone)...)
		}
	}
	if len(found) > 0 {
		return found
	}
	problem := describe(err, value)
	problem.At = at
	return []Problem{problem}
}

// UnknownField returns the problem of a field that the API server does not know.
func UnknownField(at values.Path) Problem {
	return Problem{Type: Dropped, At: at, Message: "unknown field", Next: "check its spelling and indentation"}
}

// describe says why a value does not decode, without quoting it.
func describe(err error, value any) Problem {
	const explain = "look up the field's type with kubectl explain"
	_, notBase64 := errors.AsType[base64.CorruptInputError](err)
	wrong, wrongType := errors.AsType[*json.UnmarshalTypeError](err)
	switch {
	case errors.Is(err, errUnknownField):
		return UnknownField(nil)
	case errors.Is(err, resource.ErrFormatWrong), errors.Is(err, resource.ErrSuffix), errors.Is(err, resource.ErrNumeric):
		return Problem{Message: "expected a quantity", Next: "use a unit that Kubernetes knows, such as Mi, Gi, M, G or m"}
	case notBase64:
		return Problem{Message: "expected base64", Next: "encode it"}
	case !wrongType:
		return Problem{Message: "wrong type or format", Next: explain}
	}
	problem := Problem{Message: "expected " + typeName(wrong.Type), Next: explain}
	text, isString := value.(string)
	isScalar := wrong.Value != "object" && wrong.Value != "array"
	decodesUnquoted := func() bool {
		target := reflect.New(wrong.Type).Interface()
		return json.Unmarshal([]byte(text), target) == nil
	}
	switch {
	case wrong.Type.Kind() == reflect.String && isScalar:
		problem.Code = NeedsQuotes
		problem.Next = Quote
	case isString && decodesUnquoted():
		problem.Next = "remove the quotes"
	}
	return problem
}

func typeName(t reflect.Type) string {
	switch t.Kind() {
	case reflect.String:
		return "a string"
	case reflect.Bool:
		return "a boolean"
	case reflect.Int32:
		return "a 32-bit integer"
	case reflect.Int64:
		return "an integer"
	case reflect.Map, reflect.Struct:
		return "a map"
	case reflect.Slice:
		if t.Elem().Kind() == reflect.Uint8 {
			return "a string in base64"
		}
		return "a list"
	}
	return "another type"
}
