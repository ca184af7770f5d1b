package objects

import (
	"bytes"
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/releases"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file removes the overrides that an undone commit has added. The search would give them the earlier values, and the app would
// then no longer follow a shared file or its base.

// withoutAddedOverrides returns a copy of the result of a search in which those overrides are removed, or nil if there are none. No
// render has confirmed the copy.
func withoutAddedOverrides(ctx context.Context, searched []*appChange, apps []undoing, undo *releases.Undo, scope argoapps.Scope) (changes []*appChange) {
	differs := false
	reverted := linesearch.Texts{}
	for _, a := range searched {
		other := *a
		changes = append(changes, &other)
		i := slices.IndexFunc(apps, func(app undoing) bool { return app.has(a) })
		if a.Chart != nil {
			other.edits, other.unset = splitAddedKeys(a.edits, apps[i].change)
			differs = differs || len(other.unset) > 0
			continue
		}
		own := a.revertedTexts(ctx, undo, scope)
		maps.Copy(reverted, own)
		if len(own) > 0 {
			other.files.Notes = nil // They are about the lines of the search.
		}
		other.files.Texts = linesearch.Texts{}
		for file, text := range a.files.Texts { // They include the texts of the earlier apps.
			if earlier, isReverted := reverted[file]; isReverted {
				text = earlier
			}
			other.files.Texts[file] = text
		}
		maps.Copy(other.files.Texts, own)
		differs = differs || !maps.EqualFunc(other.files.Texts, a.files.Texts, bytes.Equal)
	}
	if !differs {
		return nil
	}
	return changes
}

// has reports whether a search was in a source of the app, or in a chart of its kustomization.
func (a undoing) has(searched *appChange) bool {
	return slices.ContainsFunc(a.sources, func(source *renderedApp) bool {
		return source == searched.renderedApp || slices.Contains(source.kustomized, searched.renderedApp)
	})
}

// splitAddedKeys returns the keys of some edits that a commit has added, and the other edits.
func splitAddedKeys(edits []valuesedit.ItemEdit, change releases.AppChange) (others []valuesedit.ItemEdit, added []values.Path) {
	for _, edit := range edits {
		key := itempath.Key(edit.Path)
		switch {
		case !change.AddsKey(key):
			others = append(others, edit)
		case !slices.ContainsFunc(added, key.HasPrefix):
			added = append(added, key)
		}
	}
	return others, added
}

// revertedTexts returns the files that the app's edit may write, without the lines of a commit. It leaves out a text with a line that
// the search would not write, so that nothing else comes back, such as a removed secret.
func (a *appChange) revertedTexts(ctx context.Context, undo *releases.Undo, scope argoapps.Scope) linesearch.Texts {
	if len(a.files.Texts) == 0 {
		return nil
	}
	lines, err := a.Argo.LinesToEdit(ctx, nil, scope)
	if err != nil { // The search has the same error.
		return nil
	}
	texts := undo.Reverted(ctx, lines.Files)
	maps.DeleteFunc(texts, func(file string, text []byte) bool {
		return lines.Access(file) > linesearch.Joint || !hasOnlyLinesOf(text, lines.Files[file], a.files.Texts[file])
	})
	return texts
}

func hasOnlyLinesOf(text []byte, others ...[]byte) bool {
	isKnown := map[string]bool{}
	for line := range bytes.Lines(bytes.Join(others, []byte("\n"))) {
		isKnown[string(bytes.TrimSpace(line))] = true
	}
	return !slices.ContainsFunc(slices.Collect(bytes.Lines(text)), func(line []byte) bool { return !isKnown[string(bytes.TrimSpace(line))] })
}
