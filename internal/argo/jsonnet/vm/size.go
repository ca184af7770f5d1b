package vm

import "reflect"

// The names of go-jsonnet's types of values.
const (
	kindArray      = "valueArray"
	kindObject     = "valueObject"
	kindString     = "valueFlatString"
	kindStringTree = "valueStringTree"
)

func kindOf(v any) string { return reflect.TypeOf(v).Elem().Name() }

// lastField returns the items of an array, the characters or the length of a string, or the layers of an object.
func lastField(v any) reflect.Value { return lastOf(reflect.ValueOf(v)) }

func lastOf(pointer reflect.Value) reflect.Value {
	fields := pointer.Elem()
	return fields.Field(fields.NumField() - 1)
}

// checkSize returns an error for a value that is too large. Each kind can double at each step. The sum of two strings or
// objects is a tree, which takes no memory until it is used, and then all at once.
func checkSize(result value) error {
	switch kindOf(result) {
	case kindString:
		if lastField(result).Len() > maxString {
			return errString
		}
	case kindStringTree:
		if lastField(result).Int() > maxString {
			return errString
		}
	case kindArray:
		if lastField(result).Len() > maxItems {
			return errItems
		}
	case kindObject:
		layers := lastField(result).Elem()
		if layers.Type().Elem().Name() == "extendedObject" && lastOf(layers).Int() > maxLayers {
			return errLayers
		}
	}
	return nil
}
