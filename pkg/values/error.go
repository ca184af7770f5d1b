package values

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"unicode/utf8"

	yamlv3 "go.yaml.in/yaml/v3"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Error is an error in a values text. Line and Column count from 1; 0 means unknown. Message never quotes a value:
// values can be secrets.
type Error struct {
	Name    string // a file name, or an Application and the field that holds the text
	Line    int
	Column  int
	Message string
	// Hint is the end of Message that follows the cause, such as what to do, or "".
	Hint string

	err error
}

// Cause returns the message without its hint.
func (e *Error) Cause() string { return strings.TrimSuffix(e.Message, "; "+e.Hint) }

// WithHint appends a hint to the message, unless the hint is empty.
func (e *Error) WithHint(hint string) *Error {
	if hint != "" {
		e.Message += "; " + hint
		e.Hint = strings.TrimPrefix(e.Hint+"; "+hint, "; ")
	}
	return e
}

// ErrNoMap is wrapped by an Error if the text is a list or a scalar.
var ErrNoMap = errors.New("the YAML is not a map")

// Unwrap returns ErrNoMap, or nil.
func (e *Error) Unwrap() error { return e.err }

// Error returns "name:line:column: message". An unknown line or column is omitted.
func (e *Error) Error() string {
	place := e.Name
	if e.Line > 0 {
		place += ":" + strconv.Itoa(e.Line)
		if e.Column > 0 {
			place += ":" + strconv.Itoa(e.Column)
		}
	}
	return place + ": " + e.Message
}

// Warning is a likely mistake that Helm accepts.
type Warning struct {
	Line   int
	Column int
	// Message is Cause, followed by what Helm does about it. A warning of Document.Renamed has no Cause.
	Message, Cause string
	// FirstLine is the line on which a duplicate key first occurs. It is 0 for any other warning.
	FirstLine int
	// LosesValue is true for a duplicate key whose first value the later one lacks.
	LosesValue bool
}

// DuplicateKey returns the message for a key that occurs on two lines, or twice on one line.
func DuplicateKey(firstLine, line int) string {
	if firstLine == line {
		return fmt.Sprintf("duplicate key on line %d", line)
	}
	return fmt.Sprintf("duplicate key on lines %d and %d", firstLine, line)
}

func warningAt(line, column int, cause, effect string) Warning {
	return Warning{Line: line, Column: column, Message: cause + "; " + effect, Cause: cause}
}

var (
	yamlLine    = regexp.MustCompile(`^line (\d{1,9}): `)
	quotedValue = regexp.MustCompile("(?s)`.*`") // greedy, because a value can contain backquotes
	namedAnchor = regexp.MustCompile(`(?s)anchor '(.*)' `)
	// misindented matches the errors for which the parser counts lines from 0.
	misindented    = regexp.MustCompile(`^did not find expected (key|'-' indicator)$`)
	conflictMarker = regexp.MustCompile(`(?m)^<{7} `)
)

// parserError converts an error of Helm's parser to an Error. It removes the parts that can be values: text in
// backquotes, maps printed in Go syntax, and alias names, since a password can begin with "*".
func parserError(name, text string, err error, depthLimit int) *Error {
	if at := conflictMarker.FindStringIndex(text); at != nil {
		return errorAt(name, countLines(text[:at[0]]), 1, "unresolved merge conflict").WithHint("keep one side, and remove the markers")
	}
	message := err.Error()
	for _, wrapping := range []string{"error converting YAML to JSON: ", "error unmarshaling JSON: ", "while decoding JSON: ", "yaml: "} {
		message = strings.TrimPrefix(message, wrapping)
	}
	out := &Error{Name: name}
	if m := yamlLine.FindStringSubmatchIndex(message); m != nil {
		out.Line, err = strconv.Atoi(message[m[2]:m[3]])
		if err == nil {
			message = message[:m[0]] + message[m[1]:]
			if misindented.MatchString(message) {
				out.Line++
			}
			out.Line = min(out.Line, countLines(text)) // the parser can report a line past the end
			out.Column = suspectColumn(text, out.Line, message)
		}
	}
	var hint string
	isParsersWording := false
	switch {
	case strings.HasPrefix(message, "unsupported map key of type: %!s(<nil>)"), strings.HasPrefix(message, "unsupported map key of type: <nil>"):
		message, hint = "null key", "Helm allows only strings, numbers and booleans as keys"
	case strings.HasPrefix(message, "unsupported map key"):
		message, hint = "unsupported key type", "Helm allows only strings, numbers up to 63 bits and booleans"
	case strings.HasPrefix(message, "invalid map key"):
		message, hint = "a list or a map as a key", "Helm allows only strings, numbers and booleans"
	case strings.HasPrefix(message, "json: unsupported value"):
		message = "Helm does not support infinite or NaN numbers"
	case strings.HasPrefix(message, "json: cannot unmarshal"):
		message, out.err = ErrNoMap.Error(), ErrNoMap
	case strings.Contains(message, "exceeded max depth"):
		message, hint = tooDeep(depthLimit), flatten
	case message == "found unexpected end of stream":
		out.Line = cmp.Or(quoteLine(text), out.Line)
		message, out.Column = "a quote on this line is not closed before the document ends", suspectColumn(text, out.Line, message)
	case misindented.MatchString(message):
		hint = "check the indentation, and look for an unclosed quote in the lines before"
		isParsersWording = true
	default:
		message = quotedValue.ReplaceAllString(message, "(a value)")
		isParsersWording = true
	}
	if anchor := namedAnchor.FindStringSubmatch(message); anchor != nil {
		out.Line, out.Column = placeOf(text, "*"+anchor[1])
		message = strings.Replace(message, "'"+anchor[1]+"' ", "", 1)
		hint = `a string that starts with "*" needs quotes`
	}
	out.Message = message
	if isParsersWording {
		out.Message = "invalid YAML (" + message + ")"
	}
	if out.Line == 0 {
		out.Line, out.Column = suspectPlace(text, message)
	}
	if message == noToken && strings.HasPrefix(lineOf(text, out.Line)[max(out.Column-1, 0):], "\t") {
		out.Message, hint = "found a tab", "YAML requires spaces"
	}
	out = out.WithHint(hint)
	for line := max(out.Line-1, 1); line <= out.Line+1; line++ { // the parser can be off by one line
		if pasted := yamltext.Pasted(strings.Trim(lineOf(text, line), " ")); pasted != "" {
			return out.WithHint(fmt.Sprintf("on line %d, %s", line, pasted))
		}
	}
	return out
}

// noToken is the parser's message for a tab in indentation, among other causes.
const noToken = "found character that cannot start any token"

// quoteLine returns the line on which an unclosed quoted string begins, or 0. It uses yaml.v3, because Helm's parser
// reports only the end of the text. It prepends a line, because yaml.v3 does not report a start on the first line.
func quoteLine(text string) (line int) {
	err := yamlv3.Unmarshal([]byte("\n"+strings.TrimPrefix(text, "\ufeff")), new(yamlv3.Node))
	if _, err := fmt.Sscanf(fmt.Sprint(err), "yaml: line %d: found unexpected end of stream", &line); err != nil {
		return 0
	}
	return line - 1
}

// placeOf returns the line and column at which a substring first occurs in the text.
func placeOf(text, part string) (line, column int) {
	before, _, _ := strings.Cut(text, part)
	return strings.Count(before, "\n") + 1, utf8.RuneCountInString(before[strings.LastIndexByte(before, '\n')+1:]) + 1
}

// suspectPlace guesses the position of a parser error that has no line number. Helm's parser omits the number for
// errors on the first line, and for errors in the conversion to JSON.
func suspectPlace(text, message string) (line, column int) {
	var document yamlv3.Node
	if yamlv3.Unmarshal([]byte(text), &document) != nil || len(document.Content) == 0 {
		return 1, suspectColumn(text, 1, message)
	}
	if n := firstInvalid(document.Content[0], 0); n != nil {
		return n.Line, n.Column
	}
	return document.Content[0].Line, document.Content[0].Column
}

// firstInvalid returns the first node that Helm rejects: a null or non-scalar key, an infinite number, or a wrong tag.
func firstInvalid(n *yamlv3.Node, depth int) *yamlv3.Node {
	if depth > maxDepth {
		return nil
	}
	for i, child := range n.Content {
		if n.Kind == yamlv3.MappingNode && i%2 == 0 && !isMerge(child) {
			if _, _, err := readKey(child); err != nil {
				return child
			}
			continue
		}
		if child.Kind == yamlv3.ScalarNode && decodeScalar(child) != nil {
			return child
		}
		if found := firstInvalid(child, depth+1); found != nil {
			return found
		}
	}
	return nil
}

// decodeScalar returns the error of Helm's parser for one scalar, if any.
func decodeScalar(n *yamlv3.Node) error {
	tag := coreTag(n)
	if tag == "" && (n.Style != 0 || plainText(n.Value)) {
		return nil
	}
	var item []any
	return decode([]byte("- "+tag+quoteUnlessPlain(n)), &item)
}

func quoteUnlessPlain(n *yamlv3.Node) string {
	if n.Style&^yamlv3.TaggedStyle == 0 {
		return n.Value
	}
	return quote(n.Value)
}

// suspectColumn guesses the column of a parser error: the offending tab, or else the line's first non-space.
func suspectColumn(text string, line int, message string) int {
	text = lineOf(text, line)
	if message == noToken || strings.Contains(message, "tab character") {
		if i := strings.IndexByte(text, '\t'); i >= 0 {
			return i + 1
		}
	}
	return len(text) - len(strings.TrimLeft(text, " ")) + 1
}

// countLines counts lines as YAML does. The text after the last line break counts as a line, even if it is empty.
func countLines(text string) int {
	count := 1 + strings.Count(text, "\n") - strings.Count(text, "\r\n")
	for _, r := range otherBreaks {
		count += strings.Count(text, string(r))
	}
	return count
}

// lineOf returns a line of text, counted from 1, or "" if it does not exist.
func lineOf(text string, line int) string {
	for n := 1; n < line; n++ {
		_, text, _ = strings.Cut(text, "\n")
	}
	text, _, _ = strings.Cut(text, "\n")
	return text
}

func errorAt(name string, line, column int, format string, args ...any) *Error {
	return &Error{Name: name, Line: line, Column: column, Message: fmt.Sprintf(format, args...)}
}
