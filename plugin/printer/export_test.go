package printer

import (
	"io"

	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
)

// Show prints a result as data or as a report, depending on the format.
func Show[T any](out io.Writer, format Format, style Style, result T, build func(view.View, T) *report.Report) error {
	return show(out, format, style, result, build)
}
