package values

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/yaml"
)

const maxDocuments = 100

// ParseAll is like Parse, but follows Helm 4: it merges all documents of the file, and adds a missing final newline,
// which becomes part of a block scalar at the end.
func ParseAll(name string, text []byte) (*Document, error) {
	return (*Parser)(nil).ParseAll(name, text)
}

// ParseAll is like the function ParseAll.
func (p *Parser) ParseAll(name string, text []byte) (*Document, error) {
	if bytes.HasSuffix(text, []byte("\n")) && !bytes.Contains(text, []byte("---")) {
		return p.Parse(name, text)
	}
	clean, err := normalise(name, text)
	if err != nil {
		return nil, err
	}
	parts, err := p.parseParts(name, text)
	if err != nil {
		return nil, err
	}
	doc, err := p.Parse(name, []byte(strings.TrimSuffix(clean, "\n")+"\n"))
	if err != nil {
		return nil, err
	}
	doc.Values, doc.Warnings, doc.Renamed = map[string]any{}, nil, nil
	for _, part := range parts {
		doc.Values = Merge(doc.Values, part.Values)
		doc.Warnings = append(doc.Warnings, part.inFile(part.Warnings)...)
		doc.Renamed = append(doc.Renamed, part.inFile(part.Renamed)...)
	}
	if doc.MoreDocuments {
		doc.parts = parts
	}
	return doc, nil
}

// parseParts splits a file with the reader that Helm 4 uses, and parses each document.
func (p *Parser) parseParts(name string, text []byte) (parts []*Document, err error) {
	reader := yaml.NewYAMLReader(bufio.NewReader(bytes.NewReader(text)))
	share := MaxSize / min(1+bytes.Count(text, []byte("\n---")), maxDocuments) // each document's alias limit
	for above := 0; ; {
		raw, err := reader.Read()
		switch {
		case errors.Is(err, io.EOF):
			return parts, nil
		case err != nil: // the error quotes the line, so do not show it
			line := 1 + slices.IndexFunc(strings.Split(string(text), "\n"), func(line string) bool {
				rest, ok := strings.CutPrefix(line, "---")
				return ok && !strings.HasPrefix(strings.TrimSpace(rest+"#"), "#")
			})
			return nil, errorAt(name, line, 4, "Helm 4 allows only a comment after ---").WithHint("move the rest to the next line")
		case len(parts) == maxDocuments:
			return nil, errorAt(name, above, 1, "more than %d YAML documents", maxDocuments).WithHint("merge them")
		}
		part, err := p.parse(name, raw, above, share)
		if at, ok := errors.AsType[*Error](err); ok && above > 0 {
			at.Line = max(at.Line, 1) + above
		}
		if err != nil {
			return nil, err
		}
		parts = append(parts, part)
		above += bytes.Count(raw, []byte("\n")) + 1
	}
}

// inFile shifts the line numbers of the warnings, in place, so that they count from the start of the whole file.
func (d *Document) inFile(warnings []Warning) []Warning {
	for i := range warnings {
		if warnings[i].Line > 0 {
			warnings[i].Line += d.above
		}
	}
	return warnings
}

// locateInParts calls Locate on each of the file's documents, and returns the deepest match. On a tie, the last wins.
func (d *Document) locateInParts(path Path) (line, column, depth int) {
	for _, part := range d.parts {
		if l, c, n := part.Locate(path); l > 0 && n >= depth {
			line, column, depth = l+part.above, c, n
		}
	}
	return line, column, depth
}

// LineInLaterDocument returns the line at which a file sets a path after its first YAML document, or 0. A value above the path
// that is no map sets it too.
func LineInLaterDocument(name string, text []byte, path Path) int {
	if !bytes.Contains(text, []byte("\n---")) {
		return 0
	}
	parts, _ := (*Parser)(nil).parseParts(name, text) // Helm 4 reads no value of an invalid file.
	parts = slices.DeleteFunc(parts, func(part *Document) bool { return part.root == nil })
	for _, part := range parts[min(1, len(parts)):] {
		line, _, depth := part.Locate(path)
		value, _ := Lookup(part.Values, path[:depth])
		if _, isMap := value.(map[string]any); depth == len(path) || (depth > 0 && !isMap) {
			return line + part.above
		}
	}
	return 0
}
