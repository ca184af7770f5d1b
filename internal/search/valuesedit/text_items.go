package valuesedit

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// applyInText applies the edit to a key whose value is a string that holds a YAML list, such as a chart's extraEnv. It
// changes only the lines of the edited item. It returns the edited values and the changed path, which is nil if nothing
// changes.
func (e ItemEdit) applyInText(root map[string]any, key values.Path, text string) (edited map[string]any, changed values.Path, err error) {
	const holder = "items:\n" // A file is a map, so the list becomes the value of a key.
	items, isList := listIn(holder + text)
	isBlank := strings.TrimSpace(text) == ""
	if !isList && !isBlank {
		return nil, nil, e.errNotEditable(key, "is a string, and not a YAML list")
	}
	withList := values.With(root, key, items)
	withList, changed, err = e.apply(withList)
	if err != nil || changed == nil {
		return root, nil, err
	}
	if left, _ := values.At(withList, key).([]any); len(left) == 0 { // Write "", since a template would print [] among its own items.
		return values.With(root, key, ""), key, nil
	}
	wanted := map[string]any{"items": values.At(withList, key)}
	revised, err := values.Marshal(wanted)
	if !isBlank {
		revised, err = values.Revise("", []byte(holder+text), wanted)
	}
	lines, keepsHolder := strings.CutPrefix(string(revised), holder)
	if err != nil || !keepsHolder {
		return nil, nil, e.errNotEditable(key, "is a string that cannot be edited without affecting its other lines")
	}
	return values.With(root, key, lines), key, nil
}

// listIn returns the list under "items", which must be the only key of the YAML document. For any other document, it returns
// an empty list and false.
func listIn(document string) (items []any, isList bool) {
	doc, err := values.Parse("", []byte(document))
	if err != nil {
		return []any{}, false
	}
	isReadWhole := len(doc.Warnings) == 0 && !doc.MoreDocuments
	if !isReadWhole || len(doc.Values) != 1 {
		return []any{}, false
	}
	items, isList = doc.Values["items"].([]any)
	return append([]any{}, items...), isList
}

func (e ItemEdit) errNotEditable(key values.Path, why string) error {
	return finding.Errorf("%s %s; change it with %s", itempath.String(itempath.Of(key)), why, e.command("edit", key))
}
