package marker

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
)

// secretLines holds the lines of each rendered text that a secret is written to, with a mask in place of those that have one. The
// lines are nil for a text that has to be masked whole.
type secretLines map[string][]string

// add records how the markers of some secrets have changed a field. A line is known only if it has a secret as it is: one that a
// template has encoded, split or indented can reach other lines too.
func (l secretLines) add(original, changed any, markers []marked) {
	text, isText := original.(string)
	if !isText {
		return
	}
	other, _ := changed.(string)
	was, is := strings.Split(text, "\n"), strings.Split(other, "\n")
	masked, isRecorded := l[text]
	if !isRecorded {
		masked = slices.Clone(was)
	}
	l[text] = nil
	if masked == nil || len(was) != len(is) || !strings.Contains(strings.TrimSpace(text), "\n") {
		return
	}
	for i, line := range was {
		if line == is[i] {
			continue
		}
		if !slices.ContainsFunc(markers, func(m marked) bool { return strings.Contains(line, m.Text()) }) {
			return
		}
		masked[i] = urlmask.Mask
	}
	l[text] = masked
}

// conceal returns a text with a mask in place of each line that has a secret, and reports whether those lines are known.
func (l secretLines) conceal(value any) (string, bool) {
	text, _ := value.(string)
	return strings.Join(l[text], "\n"), l[text] != nil
}
