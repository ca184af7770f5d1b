package helmengine

import (
	"bytes"
	"reflect"
	"slices"
)

// fasterCopy returns a function with the results of Sprig's mustDeepCopy, which it is given. Sprig copies the bytes of a
// file one by one, through reflection, so that "deepCopy ." takes seconds in a chart with large files.
func fasterCopy(sprigCopy func(any) (any, error)) func(any) (any, error) {
	var deepCopy func(any) (any, error)
	deepCopy = func(value any) (any, error) {
		switch value := value.(type) {
		case string, bool, float64:
			return value, nil
		case []byte:
			return bytes.Clone(value), nil
		case []any:
			return copyItems(value, deepCopy)
		}
		original := reflect.ValueOf(value)
		if original.Kind() != reflect.Map || original.IsNil() {
			return sprigCopy(value)
		}
		copied := reflect.MakeMapWithSize(original.Type(), original.Len())
		for key, item := range original.Seq2() {
			if item.Interface() != nil {
				own, err := deepCopy(item.Interface())
				if err != nil {
					return nil, err
				}
				item = reflect.ValueOf(own)
			}
			copied.SetMapIndex(key, item)
		}
		return copied.Interface(), nil
	}
	return deepCopy
}

// copyItems returns a list with a copy of each item that is not null.
func copyItems(list []any, deepCopy func(any) (any, error)) (_ []any, err error) {
	copied := slices.Clone(list)
	for i, item := range list {
		if item == nil {
			continue
		}
		copied[i], err = deepCopy(item)
		if err != nil {
			return nil, err
		}
	}
	return copied, nil
}
