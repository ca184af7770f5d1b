package artifact

import (
	"slices"
	"strings"
)

// insert writes the path as nested keys, with the scalar as its value, into the block lines[from:to]. The new keys go
// after the key "namespace" or "name", where readers expect them.
func insert(lines []string, from, to, indent int, path []string, scalar string) string {
	for _, key := range []string{"namespace", "name"} {
		if at := keyAt(lines[from:to], indent, key); at >= 0 && (from+at+1 == to || indentOf(lines[from+at+1]) <= indent) {
			from += at + 1
			break
		}
	}
	var b strings.Builder
	for depth, key := range path {
		b.WriteString(strings.Repeat(" ", indent+2*depth) + key + ":")
		if depth == len(path)-1 {
			b.WriteString(" " + scalar)
		}
		b.WriteByte('\n')
	}
	return strings.Join(slices.Insert(lines, from, b.String()), "")
}

// inBraces adds the nested keys of path to the first flow mapping that opens on line.
func inBraces(line string, path []string, scalar string) string {
	brace := strings.IndexByte(line, '{') + 1
	comma := ", "
	if strings.HasPrefix(strings.TrimSpace(line[brace:]), "}") {
		comma = ""
	}
	for _, key := range slices.Backward(path[1:]) {
		scalar = "{" + key + ": " + scalar + "}"
	}
	return line[:brace] + path[0] + ": " + scalar + comma + line[brace:]
}

// keyAt returns the index of the line that has key at the given indentation, or -1.
func keyAt(lines []string, indent int, key string) int {
	return slices.IndexFunc(lines, func(line string) bool {
		return indentOf(line) == indent && strings.HasPrefix(line[indent:], key+":")
	})
}

// block returns the range and the indentation of the nested block at the start of lines[from:to]. The block consists of
// the lines that are indented more than the given level. If there are none, the returned indentation is -1.
func block(lines []string, from, to, indent int) (first, end, deeper int) {
	deeper = -1
	for first, end = from, from; end < to; end++ {
		at := indentOf(lines[end])
		switch {
		case at < 0:
			continue // blank, or a comment
		case at <= indent:
			return first, end, deeper
		case deeper < 0:
			first, deeper = end, at
		}
	}
	return first, end, deeper
}

// indentOf returns the number of leading spaces, or -1 for a blank line or a comment.
func indentOf(line string) int {
	rest := strings.TrimLeft(line, " ")
	if strings.TrimSpace(rest) == "" || rest[0] == '#' {
		return -1
	}
	return len(line) - len(rest)
}
