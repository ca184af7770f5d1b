package linesearch

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/anchors"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// document is a YAML document of a file, or of a patch that stands in a string of another document.
type document struct {
	*values.Document
	leaves []itempath.Leaf
	file   string
	// number counts the documents before it, and linesAbove the lines of the file.
	number, linesAbove int
	// holder is the string that has the document, or nil.
	holder *place
	// isWhole is true for a file that a generator puts into a ConfigMap. The document then has its whole text, under its name.
	isWhole bool
}

// isSameAs reports whether two documents stand at the same position.
func (d *document) isSameAs(other *document) bool {
	return d.file == other.file && d.linesAbove == other.linesAbove && d.Document == other.Document
}

// fileText is the text of one document in a file, and parsedText what parse makes of it.
type (
	fileText   struct{ file, text string }
	parsedText struct {
		document *values.Document
		prefix   string
		leaves   []itempath.Leaf
		// patches holds the strings that are inline patches.
		patches []itempath.Leaf
	}
)

// parseOnce is like parse, but parses each text only once in a search.
func (s state) parseOnce(file, text string) parsedText {
	parsed, isKnown := s.parsed[fileText{file, text}]
	if isKnown {
		return parsed
	}
	parsed.document, parsed.prefix = parse(file, text)
	if parsed.document != nil {
		parsed.leaves = itempath.Leaves(parsed.document.Values, nil)
		parsed.patches = group.Where(parsed.leaves, holdsPatch)
	}
	s.parsed[fileText{file, text}] = parsed
	return parsed
}

// place is a path in a document, with an edit of the value there.
type place struct {
	*document
	at values.Path
	// edit is empty for a holder.
	edit valuesedit.ItemEdit
}

// Package values reads only maps. So a list, as a JSON patch is, stands below listKey, and the lines of a file that is no YAML
// are the items of linesKey.
const listKey, linesKey = "operations", "lines"

// documents returns those of all files that have one of some words. It leaves out Secrets and CRDs.
func (s state) documents(words ...string) (found []*document) {
	for _, file := range values.Keys(s.Files, s.edited) {
		text := string(s.text(file))
		if !isVariableFile(file) {
			found = append(found, s.documentsIn(document{file: file}, text, words)...)
			continue
		}
		var lines []any
		for line := range strings.Lines(strings.TrimPrefix(text, "\ufeff")) {
			lines = append(lines, strings.TrimRight(line, "\r\n"))
		}
		variables := map[string]any{linesKey: lines}
		found = append(found, &document{Document: &values.Document{Values: variables}, leaves: itempath.Leaves(variables, nil), file: file})
	}
	return found
}

func isVariableFile(file string) bool {
	return slices.Contains([]string{".env", ".properties"}, path.Ext(file)) || strings.HasPrefix(path.Base(file), ".env")
}

func (s state) documentsIn(blank document, text string, words []string) (found []*document) {
	for number, part := range yamltext.Split(text) {
		d := blank
		d.number = number
		blank.linesAbove += strings.Count(part, "\n") + 1
		hasWord := slices.ContainsFunc(words, func(word string) bool { return strings.Contains(part, word) })
		if !hasWord || strings.Contains(part, "\nkind: "+dryrun.DefinitionKind) {
			continue
		}
		parsed := s.parseOnce(d.file, part)
		d.Document = parsed.document
		d.leaves = parsed.leaves
		if d.Document == nil || d.Values["kind"] == "Secret" {
			continue
		}
		d.linesAbove -= strings.Count(parsed.prefix, "\n")
		found = append(found, &d)
		if d.holder != nil {
			continue
		}
		for _, leaf := range parsed.patches {
			holder := &place{document: &d, at: leaf.At}
			found = append(found, s.documentsIn(document{file: d.file, holder: holder, linesAbove: holder.describe().Line}, fmt.Sprint(leaf.Value), words)...)
		}
	}
	return found
}

func holdsPatch(leaf itempath.Leaf) bool {
	_, isText := leaf.Value.(string)
	return isText && (leaf.At[len(leaf.At)-1].Key == "patch" || leaf.At[0].Key == "patchesStrategicMerge")
}

// parse returns a map or a list as a document, and the text that it has put before a list. It returns nil for anything else.
func parse(file, text string) (*values.Document, string) {
	if doc, err := values.Parse(file, []byte(text)); err == nil {
		return doc, ""
	}
	for _, prefix := range []string{listKey + ": ", listKey + ":\n"} {
		if doc, err := values.Parse(file, []byte(prefix+text)); err == nil && !treediff.IsScalar(doc.Values[listKey]) {
			return doc, prefix
		}
	}
	return nil, ""
}

func (p place) value() any { return values.At(p.Values, p.at) }

// set returns the place of a path with a new value. treediff.Absent removes the key.
func (d *document) set(at values.Path, value any) place {
	edit := valuesedit.ItemEdit{Operation: valuesedit.Set, Path: itempath.Of(at), Value: value}
	if treediff.IsAbsent(value) {
		edit.Operation = valuesedit.Delete
	}
	return place{document: d, at: at, edit: edit}
}

func (p place) describe() Place {
	line, column := p.Position(p.at)
	switch {
	case p.isWhole:
		line, column = 1, 0
	case isVariableFile(p.file):
		line = p.at[1].Index + 1
	case p.holder != nil:
		column = 0
		if !strings.Contains(fmt.Sprint(p.holder.value()), "\n") {
			line = 0 // The patch is on the line of its key.
		}
	}
	return Place{File: p.file, Line: p.linesAbove + line, Column: column, Path: itempath.ByIdentity(p.Values, itempath.Of(p.at)), Value: p.value()}
}

// write returns the text of the place's file with its edit. The text can have other edits since the place was found.
func (p place) write(text []byte) ([]byte, error) {
	if p.isWhole {
		whole := fmt.Append(nil, p.edit.Value)
		if isConverted := string(text) != p.value() && bytes.Contains(text, []byte("\r\n")); isConverted { // Git has checked it out with CRLF.
			whole = bytes.ReplaceAll(yamltext.LF(whole), []byte("\n"), []byte("\r\n"))
		}
		return whole, nil
	}
	if isVariableFile(p.file) {
		lines := bytes.SplitAfter(text, []byte("\n"))
		lines[p.at[1].Index] = bytes.Replace(lines[p.at[1].Index], fmt.Append(nil, p.value()), fmt.Append(nil, p.edit.Value), 1)
		if p.edit.Operation == valuesedit.Delete {
			lines[p.at[1].Index] = nil
		}
		return bytes.Join(lines, nil), nil
	}
	if p.holder == nil {
		return p.writeOwn(text)
	}
	revised, err := p.holder.revise(text, func(root map[string]any) (valuesedit.ItemEdit, error) {
		old := fmt.Sprint(values.At(root, p.holder.at))
		patch, err := p.writeOwn([]byte(old))
		if !strings.HasSuffix(old, "\n") { // The block keeps its indicator, as in "patch: |-".
			patch = bytes.TrimSuffix(patch, []byte("\n"))
		}
		return p.holder.set(p.holder.at, string(patch)).edit, err
	})
	if err != nil {
		return nil, err
	}
	return yamltext.WithUnchangedLinesOf(text, revised), nil
}

// writeOwn makes the edit in the text that holds the place's document directly: a file, or an inline patch.
func (p place) writeOwn(text []byte) ([]byte, error) {
	return p.revise(text, func(map[string]any) (valuesedit.ItemEdit, error) { return p.edit, nil })
}

// revise makes an edit in this document of a text. The function gets the document's values.
func (d *document) revise(text []byte, editFor func(map[string]any) (valuesedit.ItemEdit, error)) ([]byte, error) {
	parts, start := yamltext.Split(string(text)), 0
	for _, part := range parts[:d.number] {
		start += len(part)
		start += bytes.IndexByte(text[start:], '\n') + 1 // the separator
	}
	part := parts[d.number]
	parsed, prefix := parse(d.file, part)
	if parsed == nil {
		return nil, fmt.Errorf("%s is not valid YAML after an earlier edit", d.file)
	}
	edit, err := editFor(parsed.Values)
	if err != nil {
		return nil, err
	}
	if strings.Contains(part, "\r\n") { // New lines end as the first one does.
		prefix = strings.ReplaceAll(prefix, "\n", "\r\n")
	}
	revised, err := apply(parsed, []byte(prefix+part), edit)
	revised = bytes.TrimPrefix(revised, []byte(prefix))
	if json.Valid([]byte(part)) && !json.Valid(revised) {
		return nil, finding.WithNext(fmt.Errorf("%s defines it in JSON, where only existing values can be changed", d.file), "edit that file by hand")
	}
	if inDocument, hasLine := errors.AsType[*values.Error](err); hasLine {
		inDocument.Line += d.linesAbove
	}
	return slices.Concat(text[:start], revised, text[start+len(part):]), err
}

// apply returns the text of a document with an edit. A map or a list that loses its last entry goes too.
func apply(doc *values.Document, text []byte, edit valuesedit.ItemEdit) ([]byte, error) {
	want, err := edit.Apply(doc.Values)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", doc.Name, err)
	}
	at, _ := itempath.Resolve(doc.Values, edit.Path) // The edit has found it.
	isRemoval := edit.Operation == valuesedit.Delete || edit.Operation == valuesedit.Remove
	if at[len(at)-1].IsIndex {
		at = at[:len(at)-1]
	}
	if isRemoval && values.IsEmpty(values.At(want, at)) {
		if removed, err := rawvalues.Remove(doc, text, at); err == nil {
			return removed, nil
		}
		want = values.Without(want, at) // Remove cannot delete the key that stands beside the dash of a list item.
	}
	revised, _, err := anchors.Revise(doc.Name, text, want)
	if quoted := []byte(strconv.Quote(directive)); !bytes.Contains(text, quoted) { // Nobody writes this key in quotes.
		revised = bytes.ReplaceAll(revised, quoted, []byte(directive))
	}
	return revised, err
}
