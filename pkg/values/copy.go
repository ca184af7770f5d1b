package values

// A copy of a tree shares no map and no list with the tree, and has no nil map.

// Copy returns a copy with the same values.
func Copy[T any](tree T) T { return CopyConverted(tree, func(value any) any { return value }) }

// CopyConverted returns a copy in which convert has replaced each value that is no map and no list.
func CopyConverted[T any](tree T, convert func(any) any) T {
	out, _ := copyValue(tree, convert, true).(T) // The assertion fails only for null, which stays.
	return out
}

// WithoutNulls returns a copy without the keys whose value is null. A null in a list stays.
func WithoutNulls[T any](tree T) T {
	out, _ := copyValue(tree, func(value any) any { return value }, false).(T)
	return out
}

func copyValue(value any, convert func(any) any, keepsNulls bool) any {
	switch v := value.(type) {
	case map[string]any:
		out := make(map[string]any, len(v))
		for key, item := range v {
			if item != nil || keepsNulls {
				out[key] = copyValue(item, convert, keepsNulls)
			}
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i, item := range v {
			out[i] = copyValue(item, convert, keepsNulls)
		}
		return out
	}
	return convert(value)
}
