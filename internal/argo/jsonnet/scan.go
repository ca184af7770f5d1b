package jsonnet

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/limit"
)

// The bounds of one file. go-jsonnet's parser is recursive, and Go cannot recover from the end of its stack.
const (
	maxTokens = 2_000_000
	maxDepth  = 20_000
)

type importExpression struct {
	path   string
	isCode bool // false for importstr and importbin
}

// scan returns the imports of a text, whose paths Jsonnet allows only as literals. It does not check the syntax, and is
// far faster than the parser. It returns an error if the text is too large or too deep for the parser.
func scan(text string) (imports []importExpression, err error) {
	var nesting nesting
	previous := ""
	for tokens := 0; text != ""; {
		token := text[:tokenLength(text)]
		text = text[len(token):]
		if token[0] <= ' ' || token[0] == '#' || token[0] == '/' && len(token) > 1 {
			continue
		}
		tokens++
		if tokens > maxTokens {
			return imports, limit.Errorf("more than %d million tokens", maxTokens/1_000_000)
		}
		if nesting.after(token) > maxDepth {
			return imports, limit.Errorf("an expression that is nested or chained over %d tokens deep", maxDepth)
		}
		if previous == "import" || previous == "importstr" || previous == "importbin" {
			imports = append(imports, importExpression{unquote(token), previous == "import"})
		}
		previous = token
	}
	return imports, nil
}

// nesting is an upper bound for the depth of the syntax tree: the tokens since the last comma, in all open brackets.
type nesting struct {
	level
	outer []level
}

// level has the current depth inside a bracket, and the floor to which a comma returns.
type level struct{ depth, floor int }

func (n *nesting) after(token string) int {
	n.depth++
	switch token {
	case "(", "[", "{":
		n.outer = append(n.outer, n.level)
		n.floor = n.depth
	case ")", "]", "}":
		if last := len(n.outer) - 1; last >= 0 {
			n.level = n.outer[last]
			n.outer = n.outer[:last]
		}
	case "local": // Its commas do not end the expression around it.
		n.floor = n.depth
	case ",":
		n.depth = n.floor
	}
	return n.depth
}

// tokenLength returns the length of the word, string or comment at the start of a text, or else 1.
func tokenLength(text string) int {
	switch first := text[0]; {
	case isWordByte(first):
		n := 1
		for n < len(text) && isWordByte(text[n]) {
			n++
		}
		return n
	case first == '"', first == '\'':
		for n := 1; n < len(text); n++ {
			switch text[n] {
			case '\\':
				n++
			case first:
				return n + 1
			}
		}
		return len(text)
	case strings.HasPrefix(text, `@"`), strings.HasPrefix(text, "@'"):
		quote := text[1:2]
		n := through(text, 2, quote)
		for strings.HasPrefix(text[n:], quote) { // A doubled quote stands for itself.
			n = through(text, n+1, quote)
		}
		return n
	case first == '#', strings.HasPrefix(text, "//"):
		return through(text, 1, "\n")
	case strings.HasPrefix(text, "/*"):
		return through(text, 2, "*/")
	case strings.HasPrefix(text, "|||"):
		return blockLength(text)
	}
	return 1
}

func isWordByte(c byte) bool {
	return c >= '0' && c <= '9' || c|0x20 >= 'a' && c|0x20 <= 'z' || c == '_'
}

// through returns the position after the first end that follows from, or the length of the text.
func through(text string, from int, end string) int {
	i := strings.Index(text[from:], end)
	if i < 0 {
		return len(text)
	}
	return from + i + len(end)
}

// blockLength returns the length of a text block. It ends at the first line that lacks the indentation of its first.
func blockLength(text string) int {
	n := through(text, 0, "\n")
	indent := ""
	for line := range strings.Lines(text[n:]) {
		if indent == "" {
			indent = line[:len(line)-len(strings.TrimLeft(line, " \t"))]
		}
		if line != "\n" && (indent == "" || !strings.HasPrefix(line, indent)) {
			break
		}
		n += len(line)
	}
	return through(text, n, "|||")
}

// unquote returns the value of a string. It leaves the escape sequences that no file name needs.
func unquote(token string) string {
	literal, isVerbatim := strings.CutPrefix(token, "@")
	if len(literal) < 2 {
		return ""
	}
	quote := literal[:1]
	literal = literal[1 : len(literal)-1]
	if isVerbatim {
		return strings.ReplaceAll(literal, quote+quote, quote)
	}
	if !strings.Contains(literal, `\`) {
		return literal
	}
	return strings.NewReplacer(`\\`, `\`, `\/`, `/`, `\'`, `'`, `\"`, `"`).Replace(literal)
}
