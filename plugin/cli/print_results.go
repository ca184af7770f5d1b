package cli

import (
	"errors"
	"io"

	"github.com/kubectl-apl/kubectl-apl/internal/move/status"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Style selects the appearance of text. The zero Style is plain text.
type Style struct {
	// Color enables ANSI colours, for terminals.
	Color bool
}

// show prints a result as data or as a report, depending on the format. The last argument creates the report.
func show[T any](out io.Writer, format Format, style Style, result T, build func(view.View, T) *report.Report) error {
	switch format {
	case Markdown:
		return write(out, report.Markdown(build(view.View{}, result)))
	case Table, Text, Wide:
		return printText(out, format, style, build(view.View{Wide: format == Wide}, result))
	}
	return PrintData(out, format, result)
}

func printText(out io.Writer, format Format, style Style, r *report.Report) error {
	return write(out, (&report.Text{Color: style.Color, Wide: format == Wide}).Render(r))
}

// Excerpt returns the source line of a finding, with secrets masked. It returns false if no line is available.
type Excerpt func(f finding.Finding) (line string, ok bool)

// PrintValidation prints the findings of a validation run. The excerpt argument may be nil.
func PrintValidation(out io.Writer, format Format, style Style, run *finding.Report, excerpt Excerpt) error {
	switch format {
	case SARIF:
		return report.SARIF(out, run)
	case JUnit:
		return report.JUnit(out, run)
	case GitHub:
		return report.GitHub(out, run)
	}
	return show(out, format, style, run, func(view.View, *finding.Report) *report.Report {
		return view.Validate(run, run.Fails(finding.FailOnError), excerpt)
	})
}

// PrintValues prints where the values of an app come from. As YAML it prints the values, with their origins as comments.
func PrintValues(out io.Writer, format Format, style Style, result *origin.Report) error {
	if format == YAML && result.Change == nil {
		return annotated(out, result)
	}
	return show(out, format, style, result, view.View.Values)
}

// StatusPrinter prints a series of status reports.
type StatusPrinter struct {
	out    io.Writer
	format Format
	table  report.Text
}

// NewStatusPrinter returns a printer of status reports.
func NewStatusPrinter(out io.Writer, format Format, style Style) *StatusPrinter {
	return &StatusPrinter{out: out, format: format, table: report.Text{Color: style.Color}}
}

// Changed prints an update: more table rows, or another JSON or YAML document. It prints nothing if there are no apps.
func (s *StatusPrinter) Changed(result *status.Report) error {
	switch {
	case len(result.Apps) == 0:
		return nil
	case s.format == Table || s.format == Wide:
		return write(s.out, s.table.Continue(view.View{Wide: s.format == Wide}.Stages(result.Apps)))
	case s.format == YAML:
		return errors.Join(write(s.out, "---\n"), PrintData(s.out, YAML, result))
	}
	return PrintData(s.out, s.format, result)
}
