package cli

import (
	"io"

	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Show prints a result as data or as a report, depending on the format.
func Show[T any](out io.Writer, format Format, style Style, result T, build func(view.View, T) *report.Report) error {
	return show(out, format, style, result, build)
}

// WithTarget adds the flags of the run to the commands of some advice.
func (a Advisor) WithTarget(advice finding.Advice) finding.Advice { return a.withTarget(advice) }

// CompleteError adds the flags of the run to the commands in an error.
func (a Advisor) CompleteError(err error) error { return a.completeError(err) }
