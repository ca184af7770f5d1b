package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/plugin/printer"
)

const (
	formatHTML = printer.Format("html")
	runForReal = "run the same command without --dry-run"
	runAgain   = "fix the errors above, then run the same command again"
)

func statusCommand() finding.Advice { return finding.Command("kubectl apl status") }

// outcome describes the result of applying a plan, for the end of the report.
type outcome struct {
	text    string
	next    finding.Advice
	undo    finding.Advice
	err     error // causes exit code 2
	idle    bool  // there was nothing to do
	partial bool  // a write may have happened despite the error, so print machine-readable output too
}

// printFunc prints a machine-readable result that is not simply the JSON or YAML of a value.
type printFunc func(io.Writer) error

// customData is a result with the function that prints it. Unlike a plain printFunc, it lets finish add flags to the advice.
type customData struct {
	result any
	print  printFunc
}

// finish prints the result of a command, and returns the error that sets the exit code. People get the report, with the
// closing text and advice added. A machine-readable format gets the data. Findings alone give errFindings (exit code 1).
func (c *command) finish(r *report.Report, data any, hasFindings bool, ending outcome) error {
	c.streams.Quiet()
	r.Failed = r.Failed || hasFindings || ending.err != nil
	r.Outcome = phrase.Join(" ", r.Outcome, ending.text)
	switch {
	case ending.err != nil:
		r.Verdict = "Stopped by an error. " + r.Verdict
		r.Outcome = ""
		r.Next = nil
	case ending.next != "":
		r.Next = append([]finding.Advice{ending.next}, r.Next...)
	case hasFindings && ending.idle: // There was nothing to do, but the findings need a fix.
		r.Outcome = "Nothing to write."
		r.Next = []finding.Advice{runAgain}
	}
	if ending.undo != "" && r.Undo == nil {
		r.Undo = []finding.Advice{ending.undo}
	}
	var err error
	switch {
	case c.humanReadable():
		mayPage := ending.err == nil
		err = c.print(r, mayPage)
	case ending.err == nil || ending.partial: // Scripts need the data if a failed run may have written something.
		err = c.printData(data)
		if ending.err == nil {
			c.printStderr(&report.Report{Outcome: ending.text})
		}
	}
	err = errors.Join(ending.err, err)
	if err == nil && hasFindings {
		return errFindings
	}
	return err
}

// printData prints a result to standard output, in a machine-readable format. The commands that the result suggests get
// the flags of this run first, unless the result is a bare printFunc.
func (c *command) printData(data any) error {
	switch data := data.(type) {
	case printFunc:
		return data(c.streams.Out)
	case customData:
		c.advisor().completeData(data.result)
		return data.print(c.streams.Out)
	default:
		c.advisor().completeData(data)
		return printer.Data(c.streams.Out, c.format, data)
	}
}

func (c *command) humanReadable() bool {
	formats := []printer.Format{"", printer.Table, printer.Text, printer.Wide, printer.Markdown, formatHTML}
	return slices.Contains(formats, c.format)
}

// print renders a report to standard output.
func (c *command) print(r *report.Report, mayPage bool) (err error) {
	c.streams.Quiet()
	r.EditAdvice(c.advisor().withTarget)
	var text string
	switch c.format {
	case printer.Markdown:
		limit, err := c.commentLimit()
		if err != nil {
			return err
		}
		text = report.MarkdownWithin(r, limit)
	case formatHTML:
		text, err = report.HTML(r)
		if err != nil {
			return err
		}
	default:
		text = c.renderer(c.streams.Out).Render(r)
		if mayPage && c.page(text) {
			return nil
		}
	}
	_, err = io.WriteString(c.streams.Out, text)
	return err
}

// commentLimit returns the maximum number of characters that -o markdown prints. The scripts in ci/ set it to the size
// limit of a comment on their git host. It is an environment variable and not a flag, because these scripts also run
// older releases, which would refuse an unknown flag.
func (c *command) commentLimit() (int, error) {
	const variable, least = "KUBECTL_APL_COMMENT_LIMIT", 4000
	text, _ := c.env.Lookup(variable)
	if text == "" {
		return report.GitHubLimit, nil
	}
	limit, err := strconv.Atoi(strings.TrimSpace(text))
	if err != nil || limit < least {
		return 0, fmt.Errorf("%s must be a number of characters, at least %d; correct it, or unset it", variable, least)
	}
	return limit, nil
}

// printStderr renders a report to standard error, which keeps standard output free for data.
func (c *command) printStderr(r *report.Report) {
	r.EditAdvice(c.advisor().withTarget)
	fmt.Fprint(c.streams.ErrOut, c.renderer(c.streams.ErrOut).Render(r))
}

// findingsToStderr prints findings to standard error if the output format is machine-readable.
func (c *command) findingsToStderr(findings []finding.Finding) {
	if !c.humanReadable() {
		c.printStderr(&report.Report{Groups: []report.Group{{Findings: findings}}})
	}
}

func nothingToDo() outcome { return outcome{text: "Nothing to do.", idle: true} }

func refused() outcome { return outcome{text: "Nothing was written.", next: runAgain} }

// clusterOutcome returns the outcome of changes to the cluster. The begun argument is true if some changes may have
// been made before the error. The text argument is the message for success.
func (c *command) clusterOutcome(ctx context.Context, err error, begun bool, text string) outcome {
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
