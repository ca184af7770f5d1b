package report

import (
	"fmt"
	"io"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxAnnotations is the number of annotations per severity that GitHub shows for a step.
const maxAnnotations = 10

// maxTitle limits an annotation's title. GitHub rejects titles over 255 characters.
const maxTitle = 200

// GitHub writes a report as GitHub Actions workflow commands, which annotate the files of a pull request. It writes
// errors, then warnings, up to the number that GitHub shows. It omits infos, because they need no action and a custom
// file can have one on every line. The last line is a plain summary of all findings.
func GitHub(out io.Writer, r *finding.Report) error {
	var b strings.Builder
	left := 0
	for _, severity := range []finding.Severity{finding.Error, finding.Warning} {
		shown := 0
		for _, f := range r.Findings {
			switch {
			case levelOf(f) != severity:
			case shown == maxAnnotations:
				left++
			default:
				shown++
				b.WriteString(githubCommand(f))
			}
		}
	}
	b.WriteString(r.Summary.String() + ".")
	if left > 0 {
		fmt.Fprintf(&b, " GitHub shows %d errors and %d warnings per step; use -o text, json or sarif for the other %d.", maxAnnotations, maxAnnotations, left)
	}
	b.WriteString("\n")
	if _, err := io.WriteString(out, b.String()); err != nil {
		return fmt.Errorf("write annotations: %w", err)
	}
	return nil
}

// githubCommand formats a finding as ::error file=f,line=1,col=2,title=t::message.
func githubCommand(f finding.Finding) string {
	var properties []string
	add := func(name, value string) { properties = append(properties, name+"="+githubProperty(value)) }
	if f.File != "" {
		add("file", finding.Visible(f.File))
		if f.Line > 0 {
			add("line", strconv.Itoa(f.Line))
			if f.Column > 0 {
				add("col", strconv.Itoa(f.Column))
			}
		}
	}
	add("title", phrase.Cut(finding.OneLine(subjectOf(f)+": "+f.Rule), maxTitle))
	return "::" + string(levelOf(f)) + " " + strings.Join(properties, ",") + "::" + githubData(findingText(f)) + "\n"
}

// githubData escapes a message as GitHub's own toolkit does.
func githubData(text string) string {
	return strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A").Replace(text)
}

// githubProperty escapes a property value. Unlike githubData, it also escapes the separators ":" and ",".
func githubProperty(text string) string {
	return strings.NewReplacer("%", "%25", "\r", "%0D", "\n", "%0A", ":", "%3A", ",", "%2C").Replace(text)
}
