package values

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"unicode/utf8"

	yamlv3 "go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// MaxSize is the maximum size of a text in bytes. It is far above the limits of a Kubernetes object (1.5 MB) and a Helm
// release (1 MB).
const MaxSize = 64 << 20

// Document is a parsed values file: the values as Helm reads them, and their positions in the text. Position and Locate
// cache their lookups, so they are not safe for concurrent use.
type Document struct {
	// Name identifies the text in errors and findings.
	Name string
	// Values holds maps as map[string]any, lists as []any and numbers as json.Number. Callers must not modify it.
	Values map[string]any
	// Warnings lists mistakes that Helm accepts silently, such as duplicate keys and extra documents.
	Warnings []Warning
	// Renamed lists keys that Helm rewrites, so that templates cannot find them: y and on become true, 1.10 becomes 1.1.
	// It also lists pasted characters that only look like indentation or quotes.
	Renamed []Warning
	// MoreDocuments is true if content follows the first document. Helm 3 ignores it; Helm 4 merges the documents.
	MoreDocuments bool

	text   string         // UTF-8, LF, no BOM; "" if built from a tree
	lines  []string       // lines of the first document; nil if the text has line breaks other than LF
	origin map[string]any // the values as parsed from the text; Set changes only Values
	last   int            // line count of the first document; 0 if yaml.v3 parsed none
	root   *yamlv3.Node   // the top-level mapping, or nil
	lossy  bool           // the text may have numbers that are rounded in Values
	marks  map[int][]int  // index of long lines
	keys   keyIndex       // index of wide mappings

	document *yamlv3.Node // the parent of root

	parts []*Document // the documents merged by ParseAll; nil for a single one
	above int         // if this is one of several merged documents, the lines before it in the file

	shared *Document // what a Parser has copied this from; the reference keeps it available for further copies
}

// Parse parses text as Helm 3 parses a file given with -f; name identifies the text in errors. Only the first document
// counts. Empty text, comments and null give no values. The last duplicate key wins, and numeric and boolean keys
// become strings.
//
// Parse returns an *Error for text that Helm rejects or reads unreliably: invalid UTF-8, and keys that differ only in
// type, such as 8080 and "8080". It also rejects text above MaxSize, excessive aliases, and more than 128 levels of
// nesting.
func Parse(name string, text []byte) (*Document, error) { return parse(name, text, 0, MaxSize) }

// parse parses a document that has the given number of lines above it. The limit caps the bytes that aliases may add.
func parse(name string, text []byte, above, limit int) (*Document, error) {
	clean, err := normalise(name, text)
	if err != nil {
		return nil, err
	}
	tree, err := decodeWithin(name, clean, limit, maxValuesDepth)
	if err != nil {
		return nil, err
	}
	document, unread, nodeErr := firstDocument(clean) // after decoding, so that only one parse tree is in memory
	if tree == nil {                                  // the text is null
		tree = map[string]any{}
	}
	doc := &Document{Name: name, Values: tree, origin: tree, text: clean, document: document, above: above}
	if nodeErr != nil && !errors.Is(nodeErr, io.EOF) {
		doc.Warnings = append(doc.Warnings, Warning{Message: "cannot preserve comments and quotes in this YAML"})
	}
	if err := doc.locate(); err != nil {
		return nil, err
	}
	if unread > 0 && !doc.MoreDocuments {
		doc.MoreDocuments = true
		doc.Warnings = append(doc.Warnings, warningAt(unread, 1, "trailing content after the values", "Helm ignores it"))
	}
	return doc, nil
}

// firstDocument parses the first document into nodes, and returns io.EOF if there is none. An error only costs
// positions and formatting, because Helm's parser decides whether the text is valid. The second result is the line of
// any content that follows the document without a separator, or 0.
func firstDocument(text string) (document *yamlv3.Node, unread int, err error) {
	decoder := yamlv3.NewDecoder(strings.NewReader(text))
	document = &yamlv3.Node{}
	if err := decoder.Decode(document); err != nil {
		return nil, 0, err
	}
	if len(document.Content) == 1 && document.Content[0].Kind == yamlv3.MappingNode && document.Content[0].Style&yamlv3.FlowStyle == 0 {
		return document, 0, nil // a block mapping extends to a separator or the end
	}
	if err := decoder.Decode(&yamlv3.Node{}); err != nil && !errors.Is(err, io.EOF) {
		unread = 1
		if m := yamlLine.FindStringSubmatch(strings.TrimPrefix(err.Error(), "yaml: ")); m != nil {
			unread, _ = strconv.Atoi(m[1]) // cannot fail: at most nine digits
		}
		if strings.HasSuffix(err.Error(), "<document start>") { // the parser counts this error's line from 0
			unread++
		}
	}
	return document, unread, nil
}

// Text returns the parsed text with LF line endings and no BOM, or "" for a document built from a tree. It adds a final
// newline, unless that would change a value.
func (d *Document) Text() string {
	if d.text == "" || strings.HasSuffix(d.text, "\n") {
		return d.text
	}
	if again, err := Parse(d.Name, []byte(d.text+"\n")); err != nil || !Equal(again.Values, d.origin) {
		return d.text
	}
	return d.text + "\n"
}

// FromTree returns the values that Helm receives for an Application's valuesObject, which Argo CD converts from JSON to
// a file with sigs.k8s.io/yaml. The document has no text or positions.
func FromTree(name string, tree map[string]any) (*Document, error) {
	if err := checkDepth(name, "", tree, maxValuesDepth); err != nil {
		return nil, err
	}
	encoded, err := encodeJSON(tree)
	if err != nil {
		return nil, &Error{Name: name, Message: "cannot convert the values to JSON"}
	}
	doc, err := Parse(name, encoded)
	if err != nil {
		return nil, err
	}
	return &Document{Name: name, Values: doc.Values, Warnings: doc.Warnings}, nil
}

func encodeJSON(tree any) ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetEscapeHTML(false)
	err := e.Encode(tree)
	return b.Bytes(), err
}

// DecodeObject decodes one YAML or JSON object, such as a Kubernetes manifest, with the parser of Helm and kubectl.
// Numbers become json.Number. It returns nil for an empty document. It returns an *Error, which quotes no value, if the
// text is invalid, is not a map, or has more than 512 levels of nesting.
func DecodeObject(name string, text []byte) (map[string]any, error) {
	if err := yamltext.CheckUTF8(text); err != nil {
		return nil, encodingError(name, string(text), err)
	}
	return decodeWithin(name, string(text), MaxSize, maxObjectDepth)
}

// decodeWithin decodes a map, with limits on the bytes that its aliases add and on its depth.
func decodeWithin(name, text string, size, depth int) (tree map[string]any, err error) {
	if err := checkAliases(name, text, size); err != nil {
		return nil, err
	}
	if err := decode([]byte(text), &tree); err != nil {
		return nil, parserError(name, text, err, depth)
	}
	if err := checkDepth(name, text, tree, depth); err != nil {
		return nil, err
	}
	return tree, nil
}

// normalise checks size and encoding, removes a BOM, and converts CRLF to LF, which changes no value.
func normalise(name string, text []byte) (string, error) {
	if len(text) > MaxSize {
		return "", &Error{Name: name, Message: fmt.Sprintf("the YAML is larger than %d MiB", MaxSize>>20)}
	}
	if err := yamltext.CheckUTF8(text); err != nil {
		return "", encodingError(name, string(text), err)
	}
	clean := strings.TrimPrefix(string(text), "\ufeff")
	if strings.HasPrefix(clean, "\ufeff") {
		return "", errorAt(name, 1, 1, "two byte order marks at the start").WithHint("remove them")
	}
	if strings.Count(clean, "\r") == strings.Count(clean, "\r\n") { // convert only if there is no lone CR
		clean = strings.ReplaceAll(clean, "\r\n", "\n")
	}
	return clean, nil
}

// encodingError places an error of yamltext.CheckUTF8 at the first byte that is zero or invalid.
func encodingError(name, text string, err error) *Error {
	line, column := 1, 1
	for len(text) > 0 {
		r, size := utf8.DecodeRuneInString(text)
		if r == 0 || (r == utf8.RuneError && size == 1) {
			break
		}
		column++
		if r == '\n' {
			line, column = line+1, 1
		}
		text = text[size:]
	}
	cause, next := finding.Split(err)
	return errorAt(name, line, column, "%s", cause).WithHint(next.String())
}

// otherBreaks are the line breaks of YAML 1.1 other than LF. Parsers count them, so their line numbers do not match a
// split at LF.
const otherBreaks = "\r\u0085\u2028\u2029"

// locate sets d.lines and d.root, and collects the warnings.
func (d *Document) locate() error {
	d.lines = strings.Split(strings.TrimSuffix(d.text, "\n"), "\n")
	if d.document == nil {
		return nil
	}
	if d.document.Kind == yamlv3.DocumentNode && len(d.document.Content) == 1 && d.document.Content[0].Kind == yamlv3.MappingNode {
		d.root = d.document.Content[0]
	}
	d.endFirstDocument(d.document.Line)
	d.last = len(d.lines)
	if strings.ContainsAny(d.text, otherBreaks) {
		d.lines = nil
	}
	d.marks = marksOf(d.lines)
	return d.inspect(d.root, 0)
}

// endFirstDocument drops the lines after the first document, and warns if they have content.
func (d *Document) endFirstDocument(start int) {
	from := max(start, 1)
	if d.root != nil {
		from = d.root.Line
	}
	for i := from; i < len(d.lines); i++ {
		line := d.lines[i]
		if !separator(line) {
			continue
		}
		for rest := i; rest < len(d.lines); rest++ {
			content := strings.TrimSpace(strings.TrimLeft(d.lines[rest], "-."))
			if content != "" && content[0] != '#' {
				d.MoreDocuments = true
				d.Warnings = append(d.Warnings, warningAt(rest+1, 1, "extra YAML document", "Helm 3 reads only the first"))
				break
			}
		}
		d.lines = d.lines[:i]
		return
	}
}

func separator(line string) bool {
	mark := strings.HasPrefix(line, "---") || strings.HasPrefix(line, "...")
	return mark && (len(line) == 3 || line[3] == ' ' || line[3] == '\t')
}
