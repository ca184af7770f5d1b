package objects

import (
	"fmt"
	"slices"
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// unmasker gives each mask in a saved object the value that it has stood for in the editor.
type unmasker struct {
	// replaced is the first masked field that has got another value, or nil.
	replaced treediff.Path
}

// value puts the real values back in place of the masks in a field that the user has edited. It takes three versions:
//   - rendered is the real value,
//   - draft is the masked copy that the editor showed,
//   - saved is what the user saved.
//
// An overwritten mask is recorded in u.replaced. A mask that the user has added is an error.
func (u *unmasker) value(at treediff.Path, saved, draft, rendered any) (any, error) {
	if !treediff.IsAbsent(draft) && (values.Equal(saved, draft) || values.Equal(saved, rendered)) {
		return rendered, nil
	}
	switch s := saved.(type) {
	case map[string]any:
		if draftFields, isMap := draft.(map[string]any); isMap {
			renderedFields, _ := rendered.(map[string]any)
			return u.fields(at, s, draftFields, renderedFields)
		}
	case []any:
		if draftItems, isList := draft.([]any); isList {
			renderedItems, _ := rendered.([]any)
			return u.items(at, s, draftItems, renderedItems)
		}
	case string:
		draftText, _ := draft.(string)
		renderedText, _ := rendered.(string)
		if text, isRestored := withMaskedLines(s, draftText, renderedText); isRestored {
			return text, nil
		}
	}
	masksOf := func(value any) int { return strings.Count(phrase.JSON(value), urlmask.Mask) }
	switch {
	case keysearch.HasMask(draft) && !values.Equal(draft, rendered):
		u.recordReplaced(at)
	case masksOf(saved) > masksOf(draft):
		return nil, fmt.Errorf("%s contains %s, which is only a placeholder for a secret; masked values cannot be copied or moved, so reference a Secret instead", itempath.String(at), urlmask.Mask)
	}
	return saved, nil
}

// withMaskedLines returns a saved text with the real lines in place of the masked ones. It reports false if the draft has no
// masked line, or if the user has changed, moved, added or deleted one: masks look alike, so it is not known which was meant.
func withMaskedLines(saved, draft, rendered string) (string, bool) {
	draftLines, realLines := strings.SplitAfter(draft, "\n"), strings.SplitAfter(rendered, "\n")
	if draft == rendered || len(draftLines) != len(realLines) || len(draftLines) == 1 {
		return "", false
	}
	var out strings.Builder
	line, offset := 0, 0
	// advance passes the lines of the draft up to an offset, and returns the real ones.
	advance := func(to int) string {
		first := line
		for ; offset < to; line++ {
			offset += len(draftLines[line])
		}
		return strings.Join(realLines[first:line], "")
	}
	for _, edit := range udiff.Lines(draft, saved) {
		out.WriteString(advance(edit.Start))
		removed := draft[edit.Start:edit.End]
		addsMask := strings.Count(edit.New, urlmask.Mask) > strings.Count(removed, urlmask.Mask)
		if advance(edit.End) != removed || addsMask {
			return "", false
		}
		out.WriteString(edit.New)
	}
	out.WriteString(advance(len(draft)))
	return out.String(), true
}

// recordReplaced records that the user has changed a masked field. Only the first such field is recorded.
func (u *unmasker) recordReplaced(field treediff.Path) {
	if u.replaced == nil {
		u.replaced = field
	}
}

// fields puts the real values back in place of the masks in a map. See unmasker.value for the parameters.
func (u *unmasker) fields(at treediff.Path, saved, draft, rendered map[string]any) (map[string]any, error) {
	out := map[string]any{}
	for key, value := range rendered {
		if _, isShown := draft[key]; !isShown { // The key itself is masked.
			out[key] = value
		}
	}
	for _, key := range values.Keys(saved, draft) {
		path := slices.Concat(at, treediff.Path{{Key: key}})
		value, isSaved := saved[key]
		_, isRendered := rendered[key]
		isMaskedKey := strings.Contains(key, urlmask.Mask) && !isRendered
		switch {
		case isMaskedKey: // The loop above has kept the real entry.
			if !isSaved || !values.Equal(value, draft[key]) {
				u.recordReplaced(path)
			}
		case isSaved:
			plain, err := u.value(path, value, treediff.FieldOf(draft, key), treediff.FieldOf(rendered, key))
			if err != nil {
				return nil, err
			}
			out[key] = plain
		}
	}
	return out, nil
}

// items puts the real values back in place of the masks in a list. See unmasker.value for the parameters.
// A renamed item counts as a new item, so its masks have no real values.
func (u *unmasker) items(at treediff.Path, saved, draft, rendered []any) ([]any, error) {
	savedSteps, draftSteps := treediff.Steps(saved), treediff.Steps(draft)
	pairs := treediff.Pair(draft, saved) // for each saved item, its index in the draft
	out := make([]any, len(saved))
	for i, partner := range pairs {
		var draftItem, renderedItem any = treediff.Absent{}, treediff.Absent{}
		if partner != treediff.None {
			draftItem, renderedItem = draft[partner], rendered[partner]
		}
		itemPath := slices.Concat(at, savedSteps[i:i+1])
		var err error
		out[i], err = u.value(itemPath, saved[i], draftItem, renderedItem)
		if err != nil {
			return nil, err
		}
	}
	u.recordDeletedMasks(at, draft, rendered, draftSteps, pairs)
	return out, nil
}

// recordDeletedMasks records it in u.replaced if the user has deleted a masked list item that has no name. Such items look
// alike, so it is not known which one was meant. keptIndexes lists the items of the draft that the user has kept.
func (u *unmasker) recordDeletedMasks(at treediff.Path, draft, rendered []any, draftSteps []treediff.Step, keptIndexes treediff.Pairs) {
	for i, item := range draft {
		_, isMap := item.(map[string]any)
		hasName := isMap && !draftSteps[i].IsIndex && !keysearch.HasMask(itempath.String(draftSteps[i:i+1]))
		isMasked := keysearch.HasMask(item) && !keysearch.HasMask(rendered[i])
		if isMasked && !hasName && !slices.Contains(keptIndexes, i) {
			u.recordReplaced(slices.Concat(at, treediff.Path{{Index: i, IsIndex: true}}))
		}
	}
}
