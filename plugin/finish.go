package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

const (
	formatHTML = printer.Format("html")
	runForReal = "run the same command without --dry-run"
	runAgain   = "fix the errors above, then run the same command again"
)

// outcome is what a command did with its plan.
type outcome struct {
	text    string
	next    string
	undo    string
	err     error // exit code 2
	idle    bool  // there was nothing to do
	partial bool  // something may have been written despite err, so programs get the result too
}

// printFunc prints a result for programs, where that is not just its JSON or YAML.
type printFunc func(io.Writer) error

// finish prints the result, as a report or as data, and returns the error that gives the exit code. findings asks for 1.
func (c *command) finish(r *report.Report, data any, findings bool, did outcome) error {
	c.streams.Quiet()
	r.Failed, r.Outcome = r.Failed || findings || did.err != nil, phrase.Join(" ", r.Outcome, did.text)
	switch {
	case did.err != nil:
		r.Verdict, r.Outcome, r.Next = "Stopped by an error. "+r.Verdict, "", nil
	case did.next != "":
		r.Next = append([]string{did.next}, r.Next...)
	case findings && did.idle:
		r.Outcome, r.Next = "Nothing to write.", []string{runAgain}
	}
	if did.undo != "" && r.Undo == nil {
		r.Undo = []string{did.undo}
	}
	var err error
	switch {
	case c.forPeople():
		err = c.print(r, did.err == nil)
	case did.err == nil || did.partial:
		if custom, ok := data.(printFunc); ok {
			err = custom(c.streams.Out)
		} else {
			err = printer.Data(c.streams.Out, c.format, data)
		}
		if did.err == nil {
			c.aside(&report.Report{Outcome: did.text})
		}
	}
	if err = errors.Join(did.err, err); err == nil && findings {
		return errFindings
	}
	return err
}

func (c *command) forPeople() bool {
	formats := []printer.Format{"", printer.Table, printer.Text, printer.Wide, printer.Markdown, formatHTML}
	return slices.Contains(formats, c.format)
}

// print renders a report to standard output.
func (c *command) print(r *report.Report, mayPage bool) (err error) {
	c.streams.Quiet()
	var text string
	switch c.format {
	case printer.Markdown:
		text = report.Markdown(r)
	case formatHTML:
		if text, err = report.HTML(r); err != nil {
			return err
		}
	default:
		if text = c.renderer(c.streams.Out).Render(r); mayPage && c.page(text) {
			return nil
		}
	}
	_, err = io.WriteString(c.streams.Out, text)
	return err
}

// aside prints a report to standard error, where standard output belongs to a program.
func (c *command) aside(r *report.Report) {
	fmt.Fprint(c.streams.ErrOut, c.renderer(c.streams.ErrOut).Render(r))
}

// findingsAside prints findings where the format that was asked for has no place for them.
func (c *command) findingsAside(findings []finding.Finding) {
	if !c.forPeople() {
		c.aside(&report.Report{Groups: []report.Group{{Findings: findings}}})
	}
}

func nothingToDo() outcome { return outcome{text: "Nothing to do.", idle: true} }

// refused is the outcome of a plan with errors.
func refused() outcome { return outcome{text: "Nothing was written.", next: runAgain} }

// changed is the outcome of steps in the cluster. begun says that some were done before err; text describes success.
func (c *command) changed(ctx context.Context, err error, begun bool, text string) outcome {
	const resume = "run the same command again to continue"
	switch {
	case err == nil && c.dry():
		return outcome{text: "Dry run: nothing was written.", next: runForReal}
	case err == nil:
		return outcome{text: text}
	case !begun || c.dry():
		err = fmt.Errorf("%w; nothing was written", err)
	case ctx.Err() != nil:
		err = errors.New("interrupted; " + resume)
	default:
		err = fmt.Errorf("%w; %s", err, resume)
	}
	return outcome{err: err, partial: true}
}
