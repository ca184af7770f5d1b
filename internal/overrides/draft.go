package overrides

import (
	"bytes"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/text/charset"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const byteOrderMark = "\ufeff"

// Draft returns the text that a user edits, with LF. For an empty path that is the custom file. Otherwise it is a YAML
// document whose only key is the path, with the effective value.
func (s *AppValues) Draft(path merge.Path) ([]byte, error) {
	if len(path) == 0 {
		return charset.LF(bytes.TrimPrefix(s.custom, []byte(byteOrderMark))), nil
	}
	layers, err := s.layers()
	if err != nil {
		return nil, err
	}
	at, err := itempath.Resolve(layers.Effective, path)
	if err != nil {
		return nil, fmt.Errorf("--path: %w", err)
	}
	value, _ := values.Lookup(layers.Effective, at) // A new key starts as null.
	return values.Marshal(map[string]any{itempath.String(path): value})
}

// EditFrom returns the edit that leads from the Draft of a path to a text with LF.
func (s *AppValues) EditFrom(path merge.Path, text []byte) (customedit.Request, error) {
	if len(path) == 0 {
		return customedit.Request{Text: s.savedLikeCustom(text)}, nil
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
	layers, err := s.layers()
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

func (s *AppValues) layers() (layers customedit.Layers, err error) {
	layers.Effective, err = s.overDefaults(s.App.User())
	if err != nil {
		return layers, err
	}
	managed := s.App
	managed.Custom = nil
	layers.Below, err = s.overDefaults(managed.User())
	return layers, err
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
