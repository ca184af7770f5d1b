package overrides

import (
	"bytes"
	"context"
	"fmt"
	"regexp"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/omitted"
	"github.com/kubectl-apl/kubectl-apl/internal/text/charset"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const byteOrderMark = "\ufeff"

// Draft returns the text that a user edits, with LF. For an empty path that is the custom file. Otherwise it is a YAML
// document whose only key is the path, with the effective value. A followed key has the platform's latest changes there, and
// its conflicts stand between the markers of git.
func (s *AppValues) Draft(ctx context.Context, path merge.Path) ([]byte, error) {
	if len(path) == 0 {
		return charset.LF(bytes.TrimPrefix(s.custom, []byte(byteOrderMark))), nil
	}
	layers, conflicts, err := s.layers(ctx, path)
	if err != nil {
		return nil, err
	}
	var sides [3]string
	for i := range sides {
		tree := layers.Effective
		for _, c := range conflicts {
			tree = values.Merge(tree, state.Nested(c.key, []any{c.Base, c.Last, c.Managed}[i]))
		}
		at, err := itempath.Resolve(tree, path)
		if err != nil {
			return nil, fmt.Errorf("--path: %w", err)
		}
		value, _ := values.Lookup(tree, at) // A new key starts as null.
		text, err := values.Marshal(map[string]any{itempath.String(path): value})
		if err != nil || conflicts == nil {
			return text, err
		}
		sides[i] = string(text)
	}
	return []byte(merge.WithMarkers(sides[0], sides[1], sides[2], "yours", "the platform's")), nil
}

// conflictMarker matches a line that begins or ends a conflict.
var conflictMarker = regexp.MustCompile(`(?m)^(<{7}|>{7}) `)

// EditFrom returns the edit that leads from the Draft of a path to a text with LF.
func (s *AppValues) EditFrom(ctx context.Context, path merge.Path, text []byte) (customedit.Request, error) {
	if len(path) == 0 {
		return customedit.Request{Text: s.savedLikeCustom(text)}, nil
	}
	if marker := conflictMarker.FindIndex(text); marker != nil {
		line := bytes.Count(text[:marker[0]], []byte("\n")) + 1
		return customedit.Request{}, fmt.Errorf("the text:%d: a conflict is left; keep the right lines, and remove the markers", line)
	}
	doc, err := valuesinput.For(s.request.Helm).Parse("the text", text)
	if err != nil {
		return customedit.Request{}, err
	}
	if len(doc.Warnings) > 0 { // Such as a key that stands twice. The custom file would not show what is lost.
		return customedit.Request{}, fmt.Errorf("the text:%d: %s", doc.Warnings[0].Line, doc.Warnings[0].Message)
	}
	value, found := doc.Values[itempath.String(path)]
	if !found || len(doc.Values) > 1 {
		return customedit.Request{}, fmt.Errorf("the text must have %s as its only key; indent the value below it", itempath.String(path))
	}
	layers, conflicts, err := s.layers(ctx, path)
	for _, c := range conflicts { // Any saved value answers the conflict, also the one that the app has.
		layers.Effective = values.Merge(layers.Effective, state.Nested(c.key, nil))
	}
	return layers.Replacing(path, value), err
}

// savedLikeCustom gives a text the line endings and the byte order mark of the custom file.
func (s *AppValues) savedLikeCustom(text []byte) []byte {
	if bytes.Contains(s.custom, []byte("\r\n")) {
		text = bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n"))
	}
	if bytes.HasPrefix(s.custom, []byte(byteOrderMark)) {
		text = append([]byte(byteOrderMark), text...)
	}
	return text
}

// keyInConflict is a followed key whose edits do not fit its managed value.
type keyInConflict struct {
	state.Merged
	key values.Path
}

// layers returns the values of the app once its followed keys have caught up, and the conflicts at or below a path.
func (s *AppValues) layers(ctx context.Context, path merge.Path) (layers customedit.Layers, conflicts []keyInConflict, err error) {
	user := s.App.User()
	a, _ := state.Load(s.repo.Files, s.App, s.request.History()) // The edit reports a file that cannot be read.
	edited := itempath.Key(path)
	for _, key := range a.Choices.For(a.Custom.Values).Followed() {
		m, err := a.Merge(ctx, key, state.Lookup(a.Managed.Values, key))
		isShownWhole := len(edited) == len(path) && key.HasPrefix(edited)
		switch {
		case !isShownWhole && !edited.HasPrefix(key):
		case err != nil:
			return layers, nil, fmt.Errorf("the override of %s cannot follow: %w; run git fetch --unshallow", key, err)
		case len(m.Conflicts) == 0:
			user = values.Merge(user, state.Nested(key, m.Value))
		case isShownWhole:
			conflicts = append(conflicts, keyInConflict{key: key, Merged: m.Shown(state.Lookup(user, key))})
		}
	}
	layers.Effective, err = s.overDefaults(user)
	if err != nil {
		return layers, nil, err
	}
	layers.Below, err = s.overDefaults(omitted.Computed(a.Managed))
	return layers, conflicts, err
}

// overDefaults returns the effective values, with the types of a parsed file. The user's numbers keep all their digits.
func (s *AppValues) overDefaults(user map[string]any) (map[string]any, error) {
	effective, err := s.chart.Effective(user)
	if err != nil {
		return nil, err
	}
	asInFile, err := values.DecodeObject("", []byte(phrase.JSON(effective)))
	return values.Merge(asInFile, user), err
}
