package overrides

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/redact"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// unmasker gives each mask in a saved object the value that it has stood for in the editor.
type unmasker struct {
	// replaced is the first masked field that has got another value, or nil.
	replaced merge.Path
}

// value returns a saved value without masks. The draft is what the editor has shown at its path, and rendered is what that
// has stood for.
func (u *unmasker) value(at merge.Path, saved, draft, rendered any) (any, error) {
	if !merge.IsAbsent(draft) && values.Equal(saved, draft) {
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
	}
	masksOf := func(value any) int { return strings.Count(phrase.JSON(value), redact.Mask) }
	switch {
	case keysearch.HasMask(draft) && !values.Equal(draft, rendered):
		u.replace(at)
	case masksOf(saved) > masksOf(draft):
		return nil, fmt.Errorf("%s has the mask %s, which stands for no value there; keep a masked field as it is, or refer to a Secret", itempath.String(at), redact.Mask)
	}
	return saved, nil
}

func (u *unmasker) replace(at merge.Path) {
	if u.replaced == nil {
		u.replaced = at
	}
}

func (u *unmasker) fields(at merge.Path, saved, draft, rendered map[string]any) (map[string]any, error) {
	out := map[string]any{}
	for key, value := range rendered {
		if _, isShown := draft[key]; !isShown { // The key itself is masked.
			out[key] = value
		}
	}
	for _, key := range values.Keys(saved, draft) {
		path := slices.Concat(at, merge.Path{{Key: key}})
		value, isSaved := saved[key]
		_, isRendered := rendered[key]
		switch {
		case strings.Contains(key, redact.Mask) && !isRendered:
			if !isSaved || !values.Equal(value, draft[key]) {
				u.replace(path)
			}
		case isSaved:
			plain, err := u.value(path, value, merge.FieldOf(draft, key), merge.FieldOf(rendered, key))
			if err != nil {
				return nil, err
			}
			out[key] = plain
		}
	}
	return out, nil
}

// items finds the items of a list again. One that has got another name is a new item, whose masks stand for nothing.
func (u *unmasker) items(at merge.Path, saved, draft, rendered []any) ([]any, error) {
	savedSteps, draftSteps := merge.Steps(saved), merge.Steps(draft)
	pairs := merge.Pair(draft, saved)
	out := make([]any, len(saved))
	for i, partner := range pairs {
		var was, plain any = merge.Absent{}, merge.Absent{}
		if partner != merge.None {
			was, plain = draft[partner], rendered[partner]
		}
		var err error
		out[i], err = u.value(slices.Concat(at, savedSteps[i:i+1]), saved[i], was, plain)
		if err != nil {
			return nil, err
		}
	}
	for i, item := range draft {
		_, isMap := item.(map[string]any)
		hasName := isMap && !draftSteps[i].IsIndex && !keysearch.HasMask(itempath.String(draftSteps[i:i+1]))
		isMasked := keysearch.HasMask(item) && !keysearch.HasMask(rendered[i])
		if isMasked && !hasName && !slices.Contains(pairs, i) { // Among equal masks, nothing tells which one has gone.
			u.replace(slices.Concat(at, merge.Path{{Index: i, IsIndex: true}}))
		}
	}
	return out, nil
}
