package jsonnet

import "strings"

type importExpression struct {
	path   string
	isCode bool // false for importstr and importbin
}

// scan returns the imports of a text, whose paths Jsonnet allows only as literals. It does not check the syntax, and is
// far faster than the parser.
func scan(text string) (imports []importExpression) {
	previous := ""
	for text != "" {
		token := text[:tokenLength(text)]
		text = text[len(token):]
		isComment := token[0] == '#' || (token[0] == '/' && len(token) > 1)
		if token[0] <= ' ' || isComment {
			continue
		}
		if previous == "import" || previous == "importstr" || previous == "importbin" {
			imports = append(imports, importExpression{unquote(token), previous == "import"})
		}
		previous = token
	}
	return imports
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
