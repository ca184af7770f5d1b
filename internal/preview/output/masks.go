package output

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// WithMasks returns a version of the document's object with urlmask.Mask in place of each value that the document masks. The
// document must have its trees.
func (d Document) WithMasks(object map[string]any) any {
	return withMasksOf(object, d.Plain.Tree, d.Masked)
}

// withMasksOf copies the masks of another value onto the given one. The other value comes in two versions, plain and masked.
// Each difference between them counts as a mask, because a masked field keeps its type and can be 0 or a word.
func withMasksOf(value, plain, masked any) any {
	if values.Equal(plain, masked) {
		return value
	}
	switch v := value.(type) {
	case map[string]any:
		return fieldsWithMasksOf(v, plain, masked)
	case []any:
		return itemsWithMasksOf(v, plain, masked)
	case string:
		maskedText, _ := masked.(string)
		if v == plain && strings.Contains(maskedText, urlmask.Mask) { // A text can have a mask in only some of its lines.
			return maskedText
		}
		plainText, _ := plain.(string)
		return linesWithMasksOf(v, plainText, maskedText)
	}
	return urlmask.Mask
}

// linesWithMasksOf is withMasksOf for a text that has masks of its own. It masks the whole text unless the lines can be paired.
func linesWithMasksOf(text, plain, masked string) string {
	lines, plainLines, maskedLines := strings.Split(text, "\n"), strings.Split(plain, "\n"), strings.Split(masked, "\n")
	if len(plainLines) != len(lines) || len(maskedLines) != len(lines) {
		return urlmask.Mask
	}
	for i := range lines {
		if maskedLines[i] != plainLines[i] {
			lines[i] = urlmask.Mask
		}
	}
	return strings.Join(lines, "\n")
}

// fieldsWithMasksOf is withMasksOf for a map. It also masks a key that is in plain but not in masked.
func fieldsWithMasksOf(fields map[string]any, plain, masked any) map[string]any {
	plainFields, _ := plain.(map[string]any)
	maskedFields, _ := masked.(map[string]any)
	out := map[string]any{}
	for _, key := range values.Keys(fields, nil) {
		_, isInPlain := plainFields[key]
		_, isInMasked := maskedFields[key]
		if isInPlain && !isInMasked { // The key itself is a secret.
			out[urlmask.Mask] = urlmask.Mask
			continue
		}
		out[key] = withMasksOf(fields[key], plainFields[key], maskedFields[key])
	}
	return out
}

// itemsWithMasksOf is withMasksOf for a list. It masks the whole list if items, plain and masked differ in length, because
// their items cannot be paired then.
func itemsWithMasksOf(items []any, plain, masked any) any {
	plainItems, _ := plain.([]any)
	maskedItems, _ := masked.([]any)
	if len(plainItems) != len(items) || len(maskedItems) != len(items) {
		return urlmask.Mask
	}
	out := make([]any, len(items))
	for i := range items {
		out[i] = withMasksOf(items[i], plainItems[i], maskedItems[i])
	}
	return out
}
