package render

import (
	"bytes"
	"errors"
	"fmt"
	"iter"
	"path"
	"regexp"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/stream"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Document is a document of a file of manifests or patches. A list, as a JSON patch is, stands below the key "patch", so that
// it can be read like a value file.
type Document struct {
	stream.Document
	// indent counts the spaces that were added to each line.
	indent int
}

// InFile turns a position in the document's Text into one in its file. A line or a column of 0 stays 0.
func (d Document) InFile(line, column int) (int, int) {
	if line == 0 {
		return 0, 0
	}
	return d.Line + line - 1, max(column-d.indent, 0)
}

// startsList matches a document whose first content is a list.
var startsList = regexp.MustCompile(`\A(\s*#.*\n)*\s*(-\s|\[)`)

// Documents yields the documents of a file that are not blank, also those that do not parse. The text of each is valid until the
// next one is read.
func (f File) Documents() iter.Seq[Document] {
	return func(yield func(Document) bool) {
		text := yamltext.AsUTF8(f.Text)
		documents := stream.New(f.Name, bytes.NewReader(text), 2*len(text)+1)
		for {
			doc, err := documents.Next()
			if errors.Is(err, stream.ErrDocument) || (err == nil && doc.Blank()) {
				continue
			}
			if err != nil || !yield(asMap(doc)) {
				return
			}
		}
	}
}

func asMap(doc stream.Document) Document {
	own := doc.Own()
	if !startsList.Match(own) {
		return Document{Document: doc}
	}
	markerLines := bytes.Count(doc.Text, []byte("\n")) - bytes.Count(own, []byte("\n"))
	doc.Line += markerLines - 1
	doc.Text = append([]byte("patch:\n "), bytes.ReplaceAll(own, []byte("\n"), []byte("\n "))...)
	return Document{Document: doc, indent: 1}
}

// parsedText is a text that Kustomize parses as YAML.
type parsedText struct {
	File
	// around is the text of the named file, if that has this one inline.
	around []byte
	// isPatch is true for a patch of a kustomization.
	isPatch bool
}

// inFile returns the line of the named file for a line of the text, or 0 if an inline text is not written as a block.
func (p parsedText) inFile(line int) int {
	if p.around == nil {
		return line
	}
	trimmed := func(text []byte) string {
		var lines strings.Builder
		for line := range bytes.Lines(text) {
			fmt.Fprintf(&lines, "%s\n", bytes.TrimSpace(line))
		}
		return lines.String()
	}
	before, _, isFound := strings.Cut(trimmed(p.around), trimmed(p.Text))
	if !isFound {
		return 0
	}
	return strings.Count(before, "\n") + line
}

// Duplicate is a key that stands twice in a map. LosesValue is that of values.Warning.
type Duplicate struct {
	*values.Error
	LosesValue bool
}

// Mistakes returns the syntax error of each document of a file that has one, and the keys that stand twice in the others or in
// the inline patches of a kustomization. None quotes a value.
func (f File) Mistakes() (invalid []*values.Error, duplicates []Duplicate) {
	invalid, duplicates = f.mistakesOfDocuments()
	if !IsKustomization(path.Base(f.Name)) {
		return invalid, duplicates
	}
	k, err := kustomize.Parse(f.Name, f.Text)
	if err != nil { // Its render reports that.
		return invalid, duplicates
	}
	for _, patch := range k.Patches {
		_, inPatch := parsedText{File: File{f.Name, []byte(patch.Patch)}, around: f.Text}.mistakes()
		duplicates = append(duplicates, inPatch...)
	}
	return invalid, duplicates
}

// mistakes returns the mistakes of the text at the lines of the named file.
func (p parsedText) mistakes() (invalid []*values.Error, duplicates []Duplicate) {
	invalid, duplicates = p.mistakesOfDocuments()
	if p.around == nil {
		return invalid, duplicates
	}
	for _, mistake := range invalid {
		mistake.Line, mistake.Column = p.inFile(mistake.Line), 0
	}
	for _, duplicate := range duplicates { // Its message has the lines of the inline text.
		duplicate.Line, duplicate.Column, duplicate.Message = p.inFile(duplicate.Line), 0, "duplicate key"
	}
	return invalid, duplicates
}

func (f File) mistakesOfDocuments() (invalid []*values.Error, duplicates []Duplicate) {
	for doc := range f.Documents() {
		parsed, err := values.Parse(f.Name, doc.Text)
		if err != nil {
			_, err = doc.Decode() // Kubernetes accepts more than Helm's values.
			if wrong, isPlaced := errors.AsType[*values.Error](err); isPlaced && !errors.Is(err, values.ErrNoMap) {
				wrong.Column = max(wrong.Column-doc.indent, 1)
				invalid = append(invalid, wrong)
			}
			continue
		}
		for _, warning := range parsed.Warnings {
			if warning.FirstLine == 0 {
				continue
			}
			first, _ := doc.InFile(warning.FirstLine, 0)
			line, column := doc.InFile(warning.Line, warning.Column)
			message := values.DuplicateKey(first, line)
			duplicates = append(duplicates, Duplicate{&values.Error{Name: f.Name, Line: line, Column: column, Message: message}, warning.LosesValue})
		}
	}
	return invalid, duplicates
}
