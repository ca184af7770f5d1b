package values

import (
	"strings"
	"sync"
	"unicode/utf8"

	yamlv2 "go.yaml.in/yaml/v2"

	"github.com/kubectl-apl/kubectl-apl/pkg/yamltext"
)

// Skim is a fast path for Parse that takes half the time, because it computes positions only when they are first
// needed. It returns false for any text that Parse rejects or warns about, and for text with anchors, tags, multi-line
// quoted strings or CRLF. The document supports Values, Comments and positions, but cannot be split or written.
// TestSkim checks that Skim and Parse agree.
func Skim(name string, text []byte) (*Document, bool) {
	all := string(text)
	if len(all) > MaxSize || !plainCharacters(all) {
		return nil, false
	}
	s := skimmer{lines: strings.Split(strings.TrimSuffix(all, "\n"), "\n")}
	if !s.skim() {
		return nil, false
	}
	var root any
	if err := yamlv2.UnmarshalStrict(text, &root); err != nil { // strict mode rejects duplicate keys
		return nil, false
	}
	out, ok := yamltext.ConvertPlain(root, yamltext.Digits)
	tree, isMap := out.(map[string]any)
	if _, deep := pathBeyond(tree, maxValuesDepth); !ok || !isMap || deep {
		return nil, false
	}
	return &Document{Name: name, Values: tree, origin: tree, text: all, skimmed: &skimmed{
		lines: s.lines, comments: s.comments,
		parsed: sync.OnceValue(func() *Document {
			placed, err := Parse(name, text)
			if err != nil { // unreachable: Skim accepts only valid text
				return &Document{Name: name}
			}
			return placed
		}),
	}}, true
}

type skimmed struct {
	lines, comments []string
	parsed          func() *Document // the result of Parse, for positions
}

// plainCharacters reports whether text is valid UTF-8 without control characters, unusual line breaks or deceptive
// characters.
func plainCharacters(text string) bool {
	ascii := true
	for i := range len(text) {
		switch c := text[i]; {
		case c >= utf8.RuneSelf:
			ascii = false
		case c < ' ' && c != '\n', c == 0x7f:
			return false
		}
	}
	return ascii || utf8.ValidString(text) && !strings.ContainsAny(text, otherBreaks) && !strings.ContainsFunc(text, yamltext.Deceptive)
}

// skimmer finds the comments of a text without a parser. It handles the common forms of quoted and block scalars, and
// gives up on anything else.
type skimmer struct {
	lines    []string
	comments []string // each line's comment, for visitBlocks; nil until the first comment
	column   int      // column of the innermost key or dash
	open     int      // number of open brackets
	plain    bool     // the last scalar was unquoted, so the next line may continue it
	started  bool
}

func (s *skimmer) skim() bool {
	for n := 0; n < len(s.lines); n++ {
		line := s.lines[n]
		at := leadingBlanks(line)
		switch {
		case at == len(line):
			continue
		case line[at] == '#':
			s.comment(n, at)
			continue
		case at == 0 && (strings.HasPrefix(line, "---") || strings.HasPrefix(line, "...")), !s.begins(line, at):
			return false
		}
		s.plain = false
		end, ok := s.line(n, at)
		if !ok {
			return false
		}
		n = end
	}
	return s.started && s.open == 0
}

// begins reports whether a line starts a new token. The first line must start a block mapping.
func (s *skimmer) begins(line string, at int) bool {
	switch {
	case !s.started:
		s.started = true
		return at == 0 && strings.IndexByte("{[-?", line[0]) < 0
	case !s.plain:
		return true
	case s.open > 0:
		return strings.IndexByte(",]}", line[at]) >= 0
	}
	return at <= s.column
}

func (s *skimmer) comment(n, at int) {
	if s.comments == nil {
		s.comments = make([]string, len(s.lines))
	}
	s.comments[n] = commentFrom(s.lines[n], at)
}

// line scans line n from the given offset. It returns the last line consumed: n, or the end of a block scalar.
func (s *skimmer) line(n, at int) (last int, ok bool) {
	line := s.lines[n]
	for {
		from := at
		if at += leadingBlanks(line[at:]); at == len(line) {
			return n, true
		}
		switch c := line[at]; c {
		case '#':
			s.comment(n, at)
			return n, at > from
		case '"', '\'':
			if at, ok = s.quoted(line, at); !ok {
				return n, false
			}
		case '|', '>':
			if at == leadingBlanks(line) {
				return n, false
			}
			return s.block(n, at+1)
		case '[', '{':
			s.open++
			at++
		case ']', '}':
			s.open--
			if at++; s.open < 0 || s.open == 0 && !ends(line[at:]) {
				return n, false
			}
		case ',':
			if at++; s.open == 0 {
				return n, false
			}
		case '&', '*', '!', '%', '@', '`', '?', ':':
			return n, false
		case '-':
			if s.open == 0 && (at+1 == len(line) || line[at+1] == ' ') {
				s.column = at
				at++
				continue
			}
			at = s.word(line, at)
		default:
			at = s.word(line, at)
		}
		if at < 0 {
			return n, false
		}
	}
}

// ends reports whether the rest of a line is blank or a comment.
func ends(rest string) bool {
	text := strings.TrimLeft(rest, " ")
	return text == "" || text[0] == '#' && len(text) < len(rest)
}

// quoted returns the offset after a quoted scalar, which must end on this line. For a key, it also skips the colon.
func (s *skimmer) quoted(line string, at int) (int, bool) {
	end := closingQuote(line[at+1:], line[at])
	if end < 0 {
		return 0, false
	}
	next := at + end + 2
	switch {
	case next < len(line) && line[next] == ':' && (next+1 == len(line) || line[next+1] == ' '):
		if s.open == 0 {
			s.column = at
		}
		return next + 1, true
	case s.open > 0:
		return next, next == len(line) || strings.IndexByte(" ,]}", line[next]) >= 0
	}
	return next, ends(line[next:])
}

// word returns the offset after a plain scalar, or -1 if its end is ambiguous. For a key, it also skips the colon.
func (s *skimmer) word(line string, at int) int {
	for i := at; i < len(line); i++ {
		switch c := line[i]; c {
		case ':':
			if i+1 == len(line) || line[i+1] == ' ' {
				if s.open == 0 {
					s.column = at
				}
				return i + 1
			}
			if s.open > 0 && strings.IndexByte(",[]{}", line[i+1]) >= 0 {
				return -1
			}
		case '#':
			if line[i-1] == ' ' {
				s.plain = true
				return i - 1
			}
			if strings.IndexByte(",[]{}", line[i-1]) >= 0 {
				return -1
			}
		case ',', '[', ']', '{', '}':
			if s.open > 0 {
				return i
			}
		}
	}
	s.plain = true
	return len(line)
}

// block skips a block scalar and returns its last line. The scan starts on line n, just after the "|" or ">".
func (s *skimmer) block(n, at int) (last int, ok bool) {
	line := s.lines[n]
	if at < len(line) && (line[at] == '-' || line[at] == '+') {
		at++
	}
	if s.open > 0 || !ends(line[at:]) {
		return n, false
	}
	if i := strings.IndexByte(line[at:], '#'); i >= 0 {
		s.comment(n, at+i)
	}
	margin := -1
	for last = n; last+1 < len(s.lines); last++ {
		next := s.lines[last+1]
		indent := leadingBlanks(next)
		if indent == len(next) {
			if margin < 0 && indent > 0 { // give up: these spaces could set the scalar's indentation
				return n, false
			}
			continue
		}
		if indent <= s.column || indent < margin {
			break
		}
		if margin < 0 {
			margin = indent
		}
	}
	return last, true
}

func leadingBlanks(text string) int {
	for i := range len(text) {
		if text[i] != ' ' {
			return i
		}
	}
	return len(text)
}
