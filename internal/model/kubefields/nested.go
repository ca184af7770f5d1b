// Package kubefields reads decoded Kubernetes objects: nested fields, metadata and quantities. It needs no cluster.
package kubefields

// Nested returns the value at keys without copying it. It returns the zero value if the field is missing or has another
// type.
func Nested[T any](tree any, keys ...string) T {
	for _, key := range keys {
		parent, _ := tree.(map[string]any)
		tree = parent[key]
	}
	value, _ := tree.(T)
	return value
}

// NestedMap is Nested for a map.
func NestedMap(tree any, keys ...string) map[string]any { return Nested[map[string]any](tree, keys...) }

// NestedString is Nested for a string.
func NestedString(tree any, keys ...string) string { return Nested[string](tree, keys...) }

// NestedStrings returns the strings in the list at the keys, and leaves out its other items.
func NestedStrings(tree any, keys ...string) (texts []string) {
	for _, item := range Nested[[]any](tree, keys...) {
		if text, isText := item.(string); isText {
			texts = append(texts, text)
		}
	}
	return texts
}
