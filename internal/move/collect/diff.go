package collect

import (
	"strings"

	"github.com/aymanbagabas/go-udiff"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const (
	// contextLines is the number of unchanged lines shown around a change.
	contextLines = 2
	// maxDiff limits the number of lines in a diff.
	maxDiff = 200
)

// maskedDiff returns the lines of a unified diff, without headers and with possible secrets masked. A line is shown as
// changed even if only its masked part differs.
func maskedDiff(before, after string, detector *secret.Detector) (lines []string) {
	if !strings.HasSuffix(before, "\n") || !strings.HasSuffix(after, "\n") {
		before, after = before+"\n", after+"\n" // hide a missing final newline from the diff
	}
	unified, err := udiff.ToUnifiedDiff("", "", before, udiff.Lines(before, after), contextLines)
	if err != nil {
		return []string{"…"} // unreachable: the edits come from the same text
	}
	shownBefore, shownAfter := maskedLines(before, detector), maskedLines(after, detector)
	for i, hunk := range unified.Hunks {
		if i > 0 {
			lines = append(lines, "…")
		}
		b, a := hunk.FromLine-1, hunk.ToLine-1
		for _, line := range hunk.Lines {
			if len(lines) >= maxDiff {
				return append(lines, "…")
			}
			switch line.Kind {
			case udiff.Delete:
				lines = append(lines, "-"+shownBefore[b])
				b++
			case udiff.Insert:
				lines = append(lines, "+"+shownAfter[a])
				a++
			case udiff.Equal:
				lines = append(lines, " "+shownBefore[b])
				a, b = a+1, b+1
			}
		}
	}
	return lines
}

// maskedLines splits text into lines and masks possible secrets.
func maskedLines(text string, detector *secret.Detector) []string {
	const name = "text"
	excerpts := check.NewExcerpts(func(string) ([]byte, error) { return []byte(text), nil }, detector)
	lines := make([]string, strings.Count(text, "\n"))
	for i := range lines {
		line, ok := excerpts.Line(finding.Finding{Rule: RuleConflict, File: name, Line: i + 1})
		if !ok {
			line = urlmask.Mask
		}
		lines[i] = finding.Visible(line)
	}
	return lines
}
