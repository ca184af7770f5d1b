package values

import (
	"fmt"
	"strconv"
	"strings"
)

// ParsePath parses a path in the format of Path.String, such as a["b.c"][0].d, or in the format of Helm's --set, such
// as a.b\.c[0].d. Both "." and "" mean the root.
func ParsePath(text string) (Path, error) {
	if text == "" || text == "." {
		return nil, nil
	}
	var out Path
	rest := text
	for rest != "" {
		var step Step
		var err error
		switch {
		case rest[0] == '[':
			step, rest, err = bracketed(rest[1:])
		case len(out) == 0:
			step, rest, err = dotted(rest)
		case rest[0] == '.':
			step, rest, err = dotted(rest[1:])
		default:
			err = fmt.Errorf("a dot or a bracket is missing before %q", rest)
		}
		if err != nil {
			return nil, fmt.Errorf("path %q: %w", text, err)
		}
		out = append(out, step)
	}
	return out, nil
}

// bracketed parses the list index or quoted key after an opening bracket.
func bracketed(text string) (step Step, rest string, err error) {
	if quoted, err := strconv.QuotedPrefix(text); err == nil && quoted[0] == '"' {
		step.Key, err = strconv.Unquote(quoted)
		rest, closed := strings.CutPrefix(text[len(quoted):], "]")
		if err != nil || !closed {
			return step, "", fmt.Errorf(`a key in brackets must end with "]`)
		}
		return step, rest, nil
	}
	inside, rest, closed := strings.Cut(text, "]")
	index, err := strconv.Atoi(inside)
	if err != nil || !closed || index < 0 || strconv.Itoa(index) != inside {
		return step, "", fmt.Errorf(`expected an index or a quoted key in brackets: a[0], a["b.c"]`)
	}
	return Step{Index: index, IsIndex: true}, rest, nil
}

// dotted parses a key up to the next dot or bracket. A backslash escapes the next character.
func dotted(text string) (step Step, rest string, err error) {
	var key strings.Builder
	i := 0
	for ; i < len(text) && text[i] != '.' && text[i] != '['; i++ {
		if text[i] == '\\' && i+1 < len(text) {
			i++
		}
		key.WriteByte(text[i])
	}
	if i == 0 {
		return step, "", fmt.Errorf("a key is missing")
	}
	return Step{Key: key.String()}, text[i:], nil
}
