package fetch

import (
	"bytes"
	"compress/flate"
	"context"
	"strings"
	"sync"
)

// Parsed is an index as Helm has parsed it. Only internal/render/chart knows Helm's type.
type Parsed interface {
	Has(chart, revision string) bool
}

// Index is the index.yaml of a Helm repository. It is safe for concurrent use.
//
// Helm takes seconds and 25 times the file's size in memory to parse a large index. So it first gets only the entries that
// can be the answer. It gets the whole file if that is not laid out as Helm writes it, and before a version is called missing.
type Index[P Parsed] struct {
	// sections holds the file in order. They are compressed, since a run keeps all its indexes.
	sections []section
	parse    func([]byte) (P, error)
	whole    func() (P, error)
}

// section is a line with the key of a chart or of the index itself, and the lines below it.
type section struct {
	keyLine    string
	compressed []byte
}

// LoadIndex returns the index with a key, which it downloads once in a run.
func LoadIndex[P Parsed](ctx context.Context, key string, download func() ([]byte, error), parse func([]byte) (P, error)) (*Index[P], error) {
	run := runOf(ctx)
	loaded, err := run.indexes.Try(key, func() (any, error) {
		text, err := download()
		if err != nil {
			return nil, err
		}
		parseAlone := func(text []byte) (P, error) {
			run.parsing.Lock()
			defer run.parsing.Unlock()
			return parse(text)
		}
		x := &Index[P]{sections: sectionsOf(text), parse: parseAlone}
		x.whole = sync.OnceValues(func() (P, error) { return x.parse(x.text(func(string) bool { return true })) })
		return x, nil
	})
	index, _ := loaded.(*Index[P]) // It is nil after an error.
	return index, err
}

// With returns an index that has at least those versions of a chart which fit a revision. The caller must not modify it.
func (x *Index[P]) With(chart, revision string) (P, error) {
	if part, err := x.parse(x.excerpt(chart, revision)); err == nil && part.Has(chart, revision) {
		return part, nil
	}
	return x.whole()
}

// excerpt returns an index with the entries of one chart. For an exact version, it keeps those that have its text.
func (x *Index[P]) excerpt(chart, revision string) []byte {
	const itemStart = "\n  - "
	text := x.text(func(line string) bool { return strings.HasPrefix(line, "apiVersion:") })
	text = append(text, "\nentries:\n"...)
	version := ""
	if IsExactVersion(revision) {
		version, _, _ = strings.Cut(strings.TrimPrefix(revision, "v"), "+")
	}
	parts := bytes.Split(x.text(func(line string) bool { return line == "  "+chart+":" }), []byte(itemStart))
	text = append(text, parts[0]...)
	for _, entry := range parts[1:] {
		if bytes.Contains(entry, []byte(version)) {
			text = append(text, itemStart...)
			text = append(text, entry...)
		}
	}
	return text
}

// text returns the sections whose first lines pass a test.
func (x *Index[P]) text(isWanted func(keyLine string) bool) []byte {
	var text bytes.Buffer
	for _, s := range x.sections {
		if isWanted(s.keyLine) {
			_, _ = text.ReadFrom(flate.NewReader(bytes.NewReader(s.compressed))) // sectionsOf has written it.
		}
	}
	return text.Bytes()
}

// Each section has a fixed cost, so the last of maxSections takes the rest of a file. maxKeyLine is for JSON on one line.
const maxSections, maxKeyLine = 20_000, 256

func sectionsOf(text []byte) (sections []section) {
	compressor, _ := flate.NewWriter(nil, flate.BestSpeed) // The level is valid.
	for len(text) > 0 {
		end := len(text)
		if len(sections) < maxSections {
			end = endOfSection(text)
		}
		var compressed bytes.Buffer
		compressor.Reset(&compressed)
		_, _ = compressor.Write(text[:end]) // A buffer takes all.
		_ = compressor.Close()
		keyLine, _, _ := bytes.Cut(text[:min(end, maxKeyLine)], []byte("\n"))
		sections = append(sections, section{strings.TrimRight(string(keyLine), " \r"), compressed.Bytes()})
		text = text[end:]
	}
	return sections
}

func endOfSection(text []byte) (end int) {
	for line := range bytes.Lines(text) {
		isInEntry := bytes.HasPrefix(line, []byte("   ")) || bytes.HasPrefix(line, []byte("  - "))
		content := bytes.TrimSpace(line)
		isBlank := len(content) == 0 || content[0] == '#' || string(content) == "-"
		if end > 0 && !isInEntry && !isBlank {
			break
		}
		end += len(line)
	}
	return end
}
