// Package admission decides whether the webhook allows an Application or submitted custom values. It selects the rules
// of package check that apply to a request, and sorts their findings into denials and warnings. It uses neither HTTP
// nor a cluster client, so other callers, such as kubectl apl collect, get the same verdict.
package admission

import (
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Verdict is the result of validating an object. The object is invalid if Denied is not empty, regardless of the
// webhook's mode.
type Verdict struct {
	Denied   []finding.Finding // violations, sorted
	Warnings []finding.Finding // sorted; also set when the object is denied
}

// Policy decides what happens to values whose chart version is not published or whose schema cannot be evaluated.
type Policy string

// The policies. An empty Policy means PolicyWarn.
const (
	PolicyWarn Policy = "warn"
	PolicyDeny Policy = "deny"
)

// Message formats the denials, one per line: "file:line:column: path: message; next (rule)". The limit argument is the
// maximum size in bytes. A final line, "and N more", counts the denials that do not fit. The first denial is truncated
// if it does not fit by itself. Message returns "" if nothing is denied.
func (v Verdict) Message(limit int) string {
	var lines []string
	size := 0
	for i, f := range v.Denied {
		line := Line(f)
		more := ""
		if left := len(v.Denied) - i - 1; left > 0 { // reserve room for "and N more"
			more = andMore(left)
		}
		if size+len(line)+len(more) > limit {
			if i == 0 {
				return Cut(line, limit-len(more)) + more
			}
			return strings.Join(lines, "\n") + andMore(len(v.Denied)-i)
		}
		lines, size = append(lines, line), size+len(line)+1
	}
	return strings.Join(lines, "\n")
}

func andMore(n int) string { return fmt.Sprintf("\nand %d more", n) }

// Line formats a finding as one line, as in Verdict.Message.
func Line(f finding.Finding) string {
	var b strings.Builder
	for _, part := range []string{f.Place(), f.Path} {
		if part != "" {
			b.WriteString(part + ": ")
		}
	}
	b.WriteString(f.Message)
	if f.Next != "" {
		b.WriteString("; " + f.Next.String())
	}
	if f.Rule != "" {
		b.WriteString(" (" + f.Rule + ")")
	}
	return finding.OneLine(b.String())
}

// Cut truncates text to the given number of bytes, including a trailing ellipsis. It never splits a character.
func Cut(text string, limit int) string {
	const mark = "…"
	switch {
	case len(text) <= limit:
		return text
	case limit < len(mark):
		return ""
	}
	end := limit - len(mark)
	for end > 0 && !utf8.RuneStart(text[end]) {
		end--
	}
	return text[:end] + mark
}
