// Package stream splits a YAML or JSON stream into documents, and documents into Kubernetes objects. It tracks line
// numbers and flattens lists, but does not interpret the objects.
package stream

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// ErrDocument is wrapped by the error for a document that Next skips. The next call continues after that document.
var ErrDocument = errors.New("bad document")

// Document is one document of a stream.
type Document struct {
	// Text is valid until the next document is read. It can begin with its own "---".
	Text []byte
	// Line is the 1-based line in the stream at which Text begins.
	Line int
	// JSON is true if Text is one JSON value.
	JSON bool

	name string
}

// Reader splits a stream into documents, and buffers one at a time. A YAML document ends at a line that starts with
// "---#", or with "---" or "..." followed by whitespace. Such a line is never part of a scalar (YAML 1.2, 9.1.2). A
// JSON document ends with its closing brace, so objects can follow each other as kubectl writes them.
type Reader struct {
	name  string
	lines *bufio.Reader
	limit int
	line  int    // number of lines read
	buf   []byte // the document so far
	start int    // line number of buf[0]
	rest  []byte // input read past the last document; may share buf's array
	scan  jsonScan
	bad   *values.Error // why the current document is invalid
	over  bool          // the document exceeds the limit, so its rest is skipped
	cut   bool          // the last read ended in the middle of a line
}

// New returns a Reader that reads from r and uses the given name in errors. The limit is in bytes per document.
func New(name string, r io.Reader, limit int) *Reader {
	return &Reader{name: name, lines: bufio.NewReaderSize(r, 64<<10), limit: limit}
}

// Next returns the next document, which can be blank, or io.EOF. It skips a document that exceeds the limit or has a
// directive other than %YAML. The error then wraps ErrDocument and a *values.Error, and reading can continue. Any other
// error comes from the underlying reader.
func (s *Reader) Next() (Document, error) {
	s.buf, s.scan, s.bad = s.buf[:0], jsonScan{}, nil
	if err := s.skip(); err != nil {
		return Document{}, err
	}
	d, err := s.read()
	switch {
	case s.bad != nil:
		return Document{}, fmt.Errorf("%w: %w", ErrDocument, s.bad)
	case err != nil:
		return Document{}, err
	}
	d.name = s.name
	return d, nil
}

// read reads lines until a document ends. It keeps in s.rest what it has read of the next document.
func (s *Reader) read() (Document, error) {
	s.start = s.line + 1
	if len(s.rest) > 0 {
		s.buf, s.rest = s.rest, nil
		s.start = s.line // the line was counted when it was read
		if d, ok := s.jsonEnd(0); ok {
			return d, nil
		}
	}
	for {
		from := len(s.buf)
		err := s.readLine()
		if s.over {
			return Document{}, nil
		}
		line := s.buf[from:]
		switch {
		case err != nil && !errors.Is(err, io.EOF):
			return Document{}, s.readError(err)
		case len(line) == 0 && from == 0: // the input has ended, and no document has begun
			return Document{}, io.EOF
		case len(line) == 0: // the end of the input ends the document
			if s.buf[from-1] != '\n' {
				s.buf = append(s.buf, '\n') // add the final newline, as kubectl and Argo CD do; it affects block scalars
			}
			return Document{Text: s.buf, Line: s.start}, nil
		}
		s.line++
		line = s.clean(from)
		switch {
		case indicator(line) && from > 0: // a marker ends the document
			if line[0] == '-' { // "---" also begins the next document
				s.rest = line
			}
			return Document{Text: s.buf[:from], Line: s.start}, nil
		case indicator(line) && line[0] == '.': // "..." ends an empty document
			s.buf, s.start = s.buf[:0], s.line+1
			continue
		}
		if d, ok := s.jsonEnd(from); ok {
			return d, nil
		}
	}
}

// skip reads past the rest of a document that exceeds the limit, up to the next document marker.
func (s *Reader) skip() error {
	for s.over {
		part, err := s.lines.ReadSlice('\n')
		startsLine := !s.cut // s.cut means that the previous read ended in the middle of a line.
		isMarker := startsLine && indicator(part)
		s.cut = errors.Is(err, bufio.ErrBufferFull)
		if len(part) > 0 && !s.cut {
			s.line++
		}
		switch {
		case isMarker:
			s.over = false
			if part[0] == '-' { // "---" belongs to the next document, so keep the line for the next read.
				s.rest = spaced(bytes.Clone(part))
			}
		case s.cut: // The line goes on.
		case errors.Is(err, io.EOF):
			return io.EOF
		case err != nil:
			return s.readError(err)
		}
	}
	return nil
}

// clean removes byte order marks and directives from the line at buf[from:], and returns the line. Directives can only
// precede the content. %YAML is ignored. Any other directive is an error, because it would change the meaning.
func (s *Reader) clean(from int) []byte {
	line := s.buf[from:]
	rest := bytes.TrimLeft(line, yamltext.ByteOrderMark)
	hasMark := len(rest) < len(line)
	startsDocument := s.scan.state == scanStart || indicator(rest)
	if hasMark && startsDocument { // Concatenated files can each have a byte order mark.
		s.buf = append(s.buf[:from], rest...)
		line = s.buf[from:]
	}
	if withSpace := spaced(line); len(withSpace) > len(line) { // "---#" becomes "--- #"
		s.buf = append(s.buf[:from], withSpace...)
		line = s.buf[from:]
	}
	isDirective := s.scan.state == scanStart && len(line) > 0 && line[0] == '%'
	if !isDirective {
		return line
	}
	name, _, _ := bytes.Cut(bytes.TrimSpace(line), []byte(" "))
	if string(name) != "%YAML" && s.bad == nil {
		what := "a directive (a line starting with %)" // omit the line's text, which could be a secret
		if string(name) == "%TAG" {
			what = "directive %TAG"
		}
		s.bad = s.problem(s.line, what+" is not supported; remove it")
	}
	s.buf = append(s.buf[:from], '\n') // leave a blank line, to keep the line numbers
	return s.buf[from:]
}

// readLine appends one line to s.buf, with its line ending. If that would exceed the limit, it sets s.over instead.
func (s *Reader) readLine() error {
	for {
		part, err := s.lines.ReadSlice('\n')
		s.cut = errors.Is(err, bufio.ErrBufferFull)
		if len(s.buf)+len(part) > s.limit {
			s.bad = s.problem(s.start, fmt.Sprintf("the document is larger than %d MiB", s.limit>>20))
			s.over, s.buf = true, nil
			if !s.cut { // The line is complete. Otherwise, skip counts it.
				s.line++
			}
			return nil
		}
		s.buf = append(s.buf, part...)
		if !s.cut {
			return err
		}
	}
}

func (s *Reader) readError(err error) error {
	if s.name == "" {
		return err
	}
	return fmt.Errorf("read %s: %w", s.name, err)
}

func (s *Reader) problem(line int, message string) *values.Error {
	return &values.Error{Name: s.name, Line: line, Column: 1, Message: message}
}

// jsonEnd scans buf[from:], and returns the document if a JSON object ends there. Invalid JSON is read as YAML.
func (s *Reader) jsonEnd(from int) (Document, bool) {
	end, ok := s.scan.find(s.buf, from)
	if !ok {
		return Document{}, false
	}
	begin := s.scan.begin
	if !json.Valid(s.buf[begin:end]) {
		s.scan.state = scanYAML
		return Document{}, false
	}
	d := Document{Text: s.buf[begin:end], Line: s.start + bytes.Count(s.buf[:begin], []byte("\n")), JSON: true}
	// Keep the rest for the next call, without scanning it: one line can hold thousands of objects.
	s.rest = bytes.TrimLeft(s.buf[end:], " \t\r\n")
	return d, true
}

// indicator reports whether a line is a document marker: --- or ..., followed by whitespace or nothing. Like kubectl,
// it also accepts "---#". YAML would read that as a key or a string, and join two objects.
func indicator(line []byte) bool {
	if !bytes.HasPrefix(line, []byte("---")) && !bytes.HasPrefix(line, []byte("...")) {
		return false
	}
	if len(line) == 3 || bytes.HasPrefix(line, []byte("---#")) {
		return true
	}
	return bytes.IndexByte([]byte(" \t\r\n"), line[3]) >= 0
}

// spaced inserts the space that YAML requires between "---" and a comment.
func spaced(line []byte) []byte {
	if !bytes.HasPrefix(line, []byte("---#")) {
		return line
	}
	return slices.Concat([]byte("--- "), line[3:])
}
