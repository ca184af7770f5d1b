package values

// Overlay merges layers, lowest first, as `helm -f first -f next` does. The result keeps the text of the highest layer
// that has both text and values. It has no Warnings, because each layer has its own. Without layers, the result is an
// empty document.
func Overlay(name string, layers ...*Document) *Document {
	out := Document{Name: name, Values: map[string]any{}}
	for _, layer := range layers {
		merged := Merge(out.Values, layer.Values)
		if layer.text != "" && len(layer.Values) > 0 {
			out = *layer
			out.Warnings, out.MoreDocuments = nil, false
		}
		out.Values = merged
	}
	out.Name = name
	return &out
}
