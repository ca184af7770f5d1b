package report

import (
	"cmp"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// findingText returns the path and the message, followed by the next step on its own line.
func findingText(f finding.Finding) string {
	text := f.Message
	if f.Path != "" {
		text = f.Path + ": " + text
	}
	if f.Next != "" {
		text += "\nNext: " + f.Next.String()
	}
	return finding.Visible(text)
}

// levelOf returns the severity, treating an unknown severity as Error.
func levelOf(f finding.Finding) finding.Severity {
	if f.Severity == finding.Info || f.Severity == finding.Warning {
		return f.Severity
	}
	return finding.Error
}

func subjectOf(f finding.Finding) string { return cmp.Or(f.App, f.File, "the repo") }
