package schema

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v5"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	// MaxSize is the size limit of a schema in bytes. Generated schemas that inline Kubernetes types have a few MB.
	MaxSize = 8 << 20

	maxNesting = 1_000  // depth of the schema's JSON
	maxLatest  = 15_000 // subschema limit for draft 2020-12, which compiles in quadratic time

	// address is the URL that Helm gives the schema. References to it resolve to the schema itself.
	address = "file:///values.schema.json"
)

// Schema is a compiled values.schema.json. It is safe for concurrent use, but runs one validation at a time.
type Schema struct {
	name     string
	doc      any // the document, rewritten to match Helm's behavior
	warnings []string

	documents fs.FS          // local copies for references; may be nil
	others    map[string]any // the referenced documents after rewriting, by URL
	last      string         // the path of the last document loaded
	dynamic   string         // a keyword that Compare cannot follow, or ""
	read      int            // total bytes of the referenced documents
	parts     int            // total subschemas, including referenced documents

	lock     chan struct{} // guards compiled and budget during a validation
	compiled *jsonschema.Schema
	budget   *budget
}

// Warnings returns sorted messages about unchecked parts of the schema: references to URNs, which Helm skips too.
func (s *Schema) Warnings() []string { return slices.Clone(s.warnings) }

// Compile compiles a schema of any draft from 4 to 2020-12. The default draft is 2020-12. If the schema is unusable,
// Compile returns an *Error with the given name. Unlike Helm, it does not follow references to files or URLs, except to
// local copies; see WithDocuments.
func Compile(name string, data []byte, options ...Option) (*Schema, error) {
	fail := func(kind error, format string, args ...any) (*Schema, error) {
		return nil, &Error{Name: name, Message: fmt.Sprintf(format, args...), Next: reportToVendor, Err: kind}
	}
	if len(data) > MaxSize {
		return fail(ErrLimit, "the schema is too large: %d bytes, limit %d", len(data), MaxSize)
	}
	doc, err := decode(data)
	if err != nil {
		return fail(ErrInvalid, "the schema is not valid JSON: %v", err)
	}
	if nesting(doc, 0) > maxNesting {
		return fail(ErrLimit, "the schema is nested deeper than %d", maxNesting)
	}
	root, isMap := doc.(map[string]any)
	_, drafted := root["$schema"]
	s := &Schema{name: name, lock: make(chan struct{}, 1), budget: &budget{}, others: map[string]any{}}
	for _, option := range options {
		option(s)
	}
	if s.doc, err = s.rewrite(doc); err != nil {
		return fail(ErrInvalid, "the schema does not compile: %v", err)
	}
	if s.parts > maxLatest && isLatest(s.doc) {
		return fail(ErrLimit, "the schema is too large: %d subschemas, limit %d for draft 2020-12", s.parts, maxLatest)
	}
	if e := s.compile(); e != nil {
		if !drafted && isMap && !errors.Is(e, ErrReference) {
			e.Next = s.olderDraft(root, e.Next)
		}
		return nil, e
	}
	slices.Sort(s.warnings)
	s.warnings = slices.Compact(s.warnings)
	return s, nil
}

func isLatest(doc any) bool {
	m, _ := doc.(map[string]any)
	draft, _ := m["$schema"].(string)
	return strings.Contains(draft, "/draft/2020-12/") || strings.Contains(draft, "json-schema.org/schema")
}

// olderDraft returns advice to set $schema if the schema compiles as draft 7 or 4, which Helm accepted up to 3.18.4.
// Otherwise it returns the advice that was passed in.
func (s *Schema) olderDraft(m map[string]any, next finding.Advice) finding.Advice {
	for _, draft := range []string{"draft-07", "draft-04"} {
		m["$schema"] = "http://json-schema.org/" + draft + "/schema#"
		if s.compile() == nil {
			return finding.Prose("ask the chart's maintainers to set $schema to " + draft + ": Helm 3.18.5+ assumes draft 2020-12")
		}
	}
	return next
}

// decode parses JSON as Helm does: numbers keep their digits, and trailing content is an error.
func decode(data []byte) (any, error) {
	d := values.NewJSONDecoder(bytes.NewReader(data))
	var doc any
	if err := d.Decode(&doc); err != nil {
		if errors.Is(err, io.EOF) {
			return nil, errors.New("empty file")
		}
		return nil, err
	}
	if _, err := d.Token(); !errors.Is(err, io.EOF) {
		return nil, errors.New("trailing content")
	}
	return doc, nil
}

// nesting returns the depth of a tree. It stops descending beyond maxNesting.
func nesting(v any, depth int) int {
	deepest := depth
	if depth > maxNesting {
		return depth
	}
	switch v := v.(type) {
	case map[string]any:
		for _, sub := range v {
			deepest = max(deepest, nesting(sub, depth+1))
		}
	case []any:
		for _, sub := range v {
			deepest = max(deepest, nesting(sub, depth+1))
		}
	}
	return deepest
}

func (s *Schema) compile() (failure *Error) {
	text, err := json.Marshal(s.doc)
	if err != nil {
		return s.compileError(err)
	}
	c := jsonschema.NewCompiler()
	c.LoadURL = s.load
	c.Formats = formats()
	// Helm ignores contentEncoding and contentMediaType, but the library would enforce them in draft 7.
	c.Decoders["base64"], c.MediaTypes["application/json"] = nil, nil
	c.RegisterExtension("budget", nil, s.budget)
	defer func() {
		// jsonschema panics on some schemas that pass its metaschema. Helm rejects those schemas too.
		if r := recover(); r != nil {
			failure = &Error{Name: s.name, Message: "the schema has a keyword of the wrong type", Next: reportToVendor, Err: ErrInvalid}
		}
	}()
	if err := c.AddResource(address, bytes.NewReader(text)); err != nil {
		return s.compileError(err)
	}
	if s.compiled, err = c.Compile(address); err != nil {
		return s.compileError(err)
	}
	s.findDynamic(text)
	return nil
}

// findDynamic records whether a document has a keyword that Compare cannot follow.
func (s *Schema) findDynamic(text []byte) {
	for _, keyword := range []string{"$dynamicRef", "$recursiveRef", "$vocabulary"} {
		if bytes.Contains(text, []byte(`"`+keyword+`":`)) {
			s.dynamic = keyword
		}
	}
}

func (s *Schema) warn(urn string) {
	s.warnings = append(s.warnings, fmt.Sprintf("part of the schema was not checked: cannot resolve %q (Helm skips it too)", shorten(urn)))
}

func (s *Schema) compileError(err error) *Error {
	e := &Error{Name: s.name, Message: "the schema does not compile", Next: reportToVendor, Err: ErrInvalid}
	var (
		refused *Error
		loop    jsonschema.InfiniteLoopError
		invalid *jsonschema.ValidationError
	)
	switch {
	case errors.As(err, &refused):
		return refused
	case errors.As(err, &loop):
		e.Err, e.Message = ErrLoop, "the schema has a reference loop: "+shorten(strings.TrimPrefix(string(loop), address))
	case errors.As(err, &invalid):
		leaf := invalid
		for len(leaf.Causes) > 0 {
			leaf = leaf.Causes[0]
		}
		e.Place, e.Message = leaf.InstanceLocation, "invalid JSON schema: "+shorten(leaf.Message)
		if s.last != "" { // the library's error does not name the document
			e.Place, e.Message = "", fmt.Sprintf("%s in %s or a document that refers to it: %s", leaf.InstanceLocation, shorten(s.last), e.Message)
		}
		if strings.HasSuffix(leaf.Message, "is not valid 'regex'") || strings.HasSuffix(leaf.Message, "is not valid regex") {
			e.Err, e.Message = ErrRegexp, "a regular expression does not compile: "+shorten(leaf.Message)
			e.Next = "Helm does not support lookahead or backreferences; " + reportToVendor
		}
	default:
		if schemaError, ok := errors.AsType[*jsonschema.SchemaError](err); ok && schemaError.Err != nil {
			err = schemaError.Err
		}
		e.Message += ": " + shorten(strings.ReplaceAll(strings.TrimPrefix(err.Error(), "jsonschema: "), address, ""))
	}
	return e
}
