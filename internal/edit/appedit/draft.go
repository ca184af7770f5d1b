package appedit

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"regexp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// SavedName is what messages call the text that the user has saved in the editor.
const SavedName = "the text"

// ErrOutdatedDraft is returned by Draft.Check if the files no longer give the text that the editor has shown.
var ErrOutdatedDraft = errors.New("the values have changed while you edited them, and nothing was written; run the command again")

// Draft is a text for the user's editor: the overrides of an app, one of its values, or one of its objects.
type Draft struct {
	// Files holds the files in which the user keeps the values of the app.
	Files []string
	// Names holds the names of the apps that get the edit. The text is that of the first.
	Names []string
	// Object is the KIND/NAME of the object, or "" for values.
	Object string
	// Text has LF as its line ending.
	Text []byte
	// Conflicts has a finding for each followed key in the text that lacks a change of the platform.
	Conflicts []finding.Finding
	// Check reads the app again, turns the saved text into an edit, and checks and previews that. The request has no edits.
	Check func(ctx context.Context, repo Repo, saved []byte, request EditRequest) (*Edits, error)
}

// DraftValues returns the text that the user edits: all overrides of the named app or, if path is not empty, the effective
// value at path.
func DraftValues(ctx context.Context, repo Repo, name string, path treediff.Path) (*Draft, error) {
	opened, text, err := readDraft(ctx, repo, name, path)
	if err != nil {
		return nil, err
	}
	draft := &Draft{Files: opened.UserFiles(), Names: []string{opened.Name}, Text: text}
	if len(path) > 0 {
		draft.Conflicts = conflictsAt(ctx, opened, itempath.Key(path))
	}
	draft.Check = func(ctx context.Context, repo Repo, saved []byte, request EditRequest) (*Edits, error) {
		current, currentText, err := readDraft(ctx, repo, name, path)
		if err != nil {
			return nil, err
		}
		if !bytes.Equal(currentText, text) {
			return nil, ErrOutdatedDraft
		}
		request.Request, err = editFromSaved(ctx, current, path, saved)
		if err != nil {
			return nil, err
		}
		request.Helm = repo.Helm
		return repo.editAll(ctx, []plannedEdit{{app: current, request: request.Request}}, request)
	}
	return draft, nil
}

// readDraft reads an app, and returns it with the text to edit.
func readDraft(ctx context.Context, repo Repo, name string, path treediff.Path) (App, []byte, error) {
	a, err := repo.appToEdit(ctx, name)
	if err != nil {
		return App{}, nil, err
	}
	if len(path) == 0 && a.Managed == 0 {
		return App{}, nil, fmt.Errorf("only App Platform's own apps have one file for their overrides; edit an object of %s as KIND/NAME, or one value with --path", a.Name)
	}
	if len(path) == 0 {
		return a, yamltext.LF(yamltext.AsUTF8(a.last().Text)), nil
	}
	text, err := valueText(ctx, a, path)
	return a, text, err
}

// valueText returns the YAML document that the user edits for a path: its only key is the path, and its value is the
// effective value. A key that follows the platform is shown with the platform's latest changes, and a conflict is shown
// between git's conflict markers.
func valueText(ctx context.Context, a App, path treediff.Path) ([]byte, error) {
	layers, conflicts, err := withPlatformChanges(ctx, a, path)
	if err != nil {
		return nil, err
	}
	if conflicts == nil {
		return documentAt(layers.Effective, path)
	}
	base, yours, platforms := layers.Effective, layers.Effective, layers.Effective
	for _, c := range conflicts {
		// The three versions of the value: the common ancestor, the user's, and the platform's current one.
		base = values.With(base, c.key, c.Base)
		yours = values.With(yours, c.key, c.Last)
		platforms = values.With(platforms, c.key, c.Managed)
	}
	var sides []string
	for _, side := range []map[string]any{base, yours, platforms} {
		text, err := documentAt(side, path)
		if err != nil {
			return nil, err
		}
		sides = append(sides, string(text))
	}
	return []byte(treediff.WithMarkers(sides[0], sides[1], sides[2], "yours", "the platform's")), nil
}

// documentAt returns a YAML document whose only key is a path, with the value that a tree has there.
func documentAt(root map[string]any, path treediff.Path) ([]byte, error) {
	at, err := itempath.Resolve(root, path)
	if err != nil {
		return nil, fmt.Errorf("--path: %w", err)
	}
	value, _ := values.Lookup(root, at) // A new key starts as null.
	return values.Marshal(map[string]any{itempath.String(path): value})
}

// editFromSaved returns the edit that gives an app the text that the user has saved. With a path, the text has only that value.
func editFromSaved(ctx context.Context, a App, path treediff.Path, saved []byte) (valuesedit.Request, error) {
	if len(path) == 0 {
		return valuesedit.Request{Text: encodedLike(saved, a.last().Text)}, nil
	}
	value, err := parseSavedValue(a.Config.Helm, path, saved)
	if err != nil {
		return valuesedit.Request{}, err
	}
	layers, conflicts, err := withPlatformChanges(ctx, a, path)
	if err != nil {
		return valuesedit.Request{}, err
	}
	// Any saved value resolves a conflict, even the value that the app has now. Clearing the key makes that count as a change.
	for _, c := range conflicts {
		layers.Effective = values.With(layers.Effective, c.key, nil)
	}
	return layers.Replacing(path, value), nil
}

// conflictMarker matches a line that begins or ends a conflict.
var conflictMarker = regexp.MustCompile(`(?m)^(<{7}|>{7}) `)

// parseSavedValue returns the value of a saved text, which must have the path as its only key.
func parseSavedValue(major helmversion.Major, path treediff.Path, text []byte) (any, error) {
	if marker := conflictMarker.FindIndex(text); marker != nil {
		line := bytes.Count(text[:marker[0]], []byte("\n")) + 1
		return nil, fmt.Errorf("%s:%d: a conflict is unresolved; keep the right lines, and remove the markers", SavedName, line)
	}
	saved, err := ParseSaved(valuesinput.For(major).Parse, SavedName, text)
	if err != nil {
		return nil, err
	}
	value, hasKey := saved.Values[itempath.String(path)]
	if !hasKey || len(saved.Values) > 1 {
		return nil, fmt.Errorf("the text must have %s as its only key; indent the value below it", itempath.String(path))
	}
	return value, nil
}

// ParseSaved parses a text that the user has saved. A mistake that Helm accepts, such as a duplicate key, is an
// error here, because the saved text is not kept, so nothing would show what was lost.
func ParseSaved(parse func(name string, text []byte) (*values.Document, error), name string, text []byte) (*values.Document, error) {
	saved, err := parse(name, text)
	if err != nil {
		return nil, err
	}
	if len(saved.Warnings) > 0 {
		return nil, fmt.Errorf("%s:%d: %s", name, saved.Warnings[0].Line, saved.Warnings[0].Message)
	}
	return saved, nil
}

// encodedLike returns text, which has LF line endings, with the line endings and the byte order mark of other.
func encodedLike(text, other []byte) []byte {
	if bytes.Contains(other, []byte("\r\n")) {
		text = bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n"))
	}
	if bytes.HasPrefix(other, []byte(yamltext.ByteOrderMark)) {
		text = append([]byte(yamltext.ByteOrderMark), text...)
	}
	return text
}

// withPlatformChanges returns an app's values with the platform's latest changes merged in. Only a key that follows the platform and
// overlaps the given path gets those changes. It also returns the merge conflicts at or below that path.
func withPlatformChanges(ctx context.Context, a App, path treediff.Path) (layers valuesedit.Layers, conflicts []keyInConflict, err error) {
	supplied, conflicts, err := followAt(ctx, a, path)
	if err != nil {
		return layers, nil, err
	}
	layers.Effective, err = overDefaults(a.Chart, supplied)
	if err != nil {
		return layers, nil, err
	}
	if a.Managed == 0 { // Several layers can set a key, so a value is written even if it is the chart's default.
		return layers, conflicts, nil
	}
	// Below is what the app would get without the user's overrides.
	layers.Below, err = overDefaults(a.Chart, valuefile.Computed(a.split().Managed))
	return layers, conflicts, err
}

// overDefaults returns the supplied values merged over the chart's defaults. A round trip through JSON gives the defaults
// the Go types of a parsed values file. The supplied values are merged in again afterwards, so that their numbers keep all
// digits.
func overDefaults(loaded *chart.Chart, supplied map[string]any) (map[string]any, error) {
	effective, err := loaded.Effective(supplied)
	if err != nil {
		return nil, err
	}
	asInFile, err := values.DecodeObject("", []byte(phrase.JSON(effective)))
	return values.Merge(asInFile, supplied), err
}
