package values

import "reflect"

// CopyDecoded returns a copy of a value of any type that JSON decodes into. Unlike a round trip, it tells an empty list from none. It
// serves where copystructure would be no faster than parsing again.
func CopyDecoded[T any](value T) T {
	unshare(reflect.ValueOf(&value).Elem())
	return value
}

// unshare replaces each pointer, list and map below a variable with a copy. It leaves unexported fields alone.
func unshare(v reflect.Value) {
	if !v.CanSet() || v.IsZero() {
		return
	}
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			unshare(v.Field(i))
		}
	case reflect.Pointer:
		v.Set(copyOf(v.Elem()).Addr())
	case reflect.Interface:
		v.Set(copyOf(v.Elem()))
	case reflect.Slice:
		v.Set(reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, v.Len()), v))
		for i := range v.Len() {
			unshare(v.Index(i))
		}
	case reflect.Map:
		entries := reflect.MakeMapWithSize(v.Type(), v.Len())
		for key, item := range v.Seq2() {
			entries.SetMapIndex(key, copyOf(item))
		}
		v.Set(entries)
	default:
	}
}

// copyOf returns a new variable with a copy of a value.
func copyOf(v reflect.Value) reflect.Value {
	variable := reflect.New(v.Type()).Elem()
	variable.Set(v)
	unshare(variable)
	return variable
}
