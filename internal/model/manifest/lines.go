package manifest

import (
	"encoding/base64"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// split divides a Difference into one per differing line or list item, so that only these count as random and the rest
// is still compared. It only splits values that have the same number of lines or items on both sides.
func (d Difference) split() []Difference {
	before, isList := d.Before.([]any)
	after, alike := d.After.([]any)
	var out []Difference
	switch {
	case isList && alike && len(before) == len(after):
		for i := range before {
			item := d
			item.Path, item.Before, item.After = d.Path.Index(i), before[i], after[i]
			if item.lines = changedLines(before[i], after[i], false); !values.Equal(before[i], after[i]) {
				out = append(out, item.split()...)
			}
		}
	case len(d.lines) > 1:
		for _, line := range d.lines {
			one := d
			one.lines = []int{line}
			out = append(out, one)
		}
	default:
		out = []Difference{d}
	}
	return out
}

// encoded reports whether the field is base64-encoded Secret data.
func (d Difference) encoded() bool {
	return isSecret(d.Object) && len(d.Path) == 2 && d.Path[0].Key == "data"
}

// changedLines returns the indexes of the lines that differ. It returns nil unless both strings have the same number of
// lines, and at least two.
func changedLines(before, after any, encoded bool) []int {
	a, b := linesOf(before, encoded), linesOf(after, encoded)
	if len(a) < 2 || len(a) != len(b) {
		return nil
	}
	var out []int
	for i := range a {
		if a[i] != b[i] {
			out = append(out, i)
		}
	}
	return out
}

// linesOf returns the lines of v, or nil if v is not a string or cannot be decoded.
func linesOf(v any, encoded bool) []string {
	text, ok := v.(string)
	if ok && encoded {
		data, err := base64.StdEncoding.DecodeString(text)
		text, ok = string(data), err == nil
	}
	if !ok {
		return nil
	}
	return strings.Split(text, "\n")
}

func withoutLines(v any, which []int, encoded bool) any {
	lines := linesOf(v, encoded)
	if lines == nil {
		return v
	}
	for _, i := range which {
		if i < len(lines) {
			lines[i] = ""
		}
	}
	text := strings.Join(lines, "\n")
	if encoded {
		return base64.StdEncoding.EncodeToString([]byte(text))
	}
	return text
}
