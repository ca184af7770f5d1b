package cli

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
)

// FormatHTML is the format of a page that a reviewer approves.
const FormatHTML = Format("html")

// The next steps that many commands share.
const (
	RunForReal = "run the same command without --dry-run"
	RunAgain   = "fix the errors above, then run the same command again"
)

// StatusCommand returns the next step after most changes of a cluster.
func StatusCommand() finding.Advice { return finding.Command("kubectl apl status") }

// Outcome describes the result of applying a plan, for the end of the report.
type Outcome struct {
	Text    string
	Next    finding.Advice
	Undo    finding.Advice
	Err     error // causes exit code 2
	Idle    bool  // there was nothing to do
	Partial bool  // a write may have happened despite the error, so print machine-readable output too
}

// PrintFunc prints a machine-readable result that is not simply the JSON or YAML of a value.
type PrintFunc func(io.Writer) error

// CustomData is a result with the function that prints it. Unlike a plain printFunc, it lets finish add flags to the advice.
type CustomData struct {
	Result any
	Print  PrintFunc
}

// Finish prints the result of a command, and returns the error that sets the exit code. People get the report, with the
// closing text and advice added. A machine-readable format gets the data. Findings alone give errFindings (exit code 1).
func (c *Command) Finish(r *report.Report, data any, hasFindings bool, ending Outcome) error {
	c.Streams.Quiet()
	r.Failed = r.Failed || hasFindings || ending.Err != nil
	r.Outcome = phrase.Join(" ", r.Outcome, ending.Text)
	switch {
	case ending.Err != nil:
		stop(r, ending.Err)
	case ending.Next != "":
		r.Next = append([]finding.Advice{ending.Next}, r.Next...)
	case hasFindings && ending.Idle: // There was nothing to do, but the findings need a fix.
		r.Outcome = "Nothing to write."
		r.Next = []finding.Advice{RunAgain}
	}
	if ending.Undo != "" && r.Undo == nil {
		r.Undo = []finding.Advice{ending.Undo}
	}
	var err error
	switch {
	case c.HumanReadable():
		mayPage := ending.Err == nil
		err = c.Print(r, mayPage)
	case ending.Err == nil || ending.Partial: // Scripts need the data if a failed run may have written something.
		err = c.printData(data)
		if ending.Err == nil {
			c.PrintStderr(&report.Report{Outcome: ending.Text})
		}
	}
	err = errors.Join(ending.Err, err)
	if err == nil && hasFindings {
		return ErrFindings
	}
	return err
}

// stop turns a report into that of a run which an error has ended. Its first line has the cause. The whole error, with the next step,
// follows on standard error, so a report that has nothing else to show gets no such line.
func stop(r *report.Report, err error) {
	const longest = 160
	r.Outcome = ""
	r.Next = nil
	if r.Verdict == "" && len(r.Groups) == 0 {
		return
	}
	cause, _ := finding.Split(err)
	cause, _, _ = strings.Cut(cause, "\n") // Joined errors take a line each.
	if errors.Is(err, context.Canceled) {
		cause = "interrupted"
	}
	r.Summary = phrase.Join(" ", r.Verdict, r.Summary)
	r.Verdict = "Stopped: " + phrase.Cut(cause+".", longest)
}

// printData prints a result to standard output, in a machine-readable format. The commands that the result suggests get
// the flags of this run first, unless the result is a bare printFunc.
func (c *Command) printData(data any) error {
	switch data := data.(type) {
	case PrintFunc:
		return data(c.Streams.Out)
	case CustomData:
		c.Advisor().CompleteData(data.Result)
		return data.Print(c.Streams.Out)
	default:
		c.Advisor().CompleteData(data)
		return PrintData(c.Streams.Out, c.Format, data)
	}
}

// HumanReadable reports whether the format of -o is a report, and not data.
func (c *Command) HumanReadable() bool {
	formats := []Format{"", Table, Text, Wide, Markdown, FormatHTML}
	return slices.Contains(formats, c.Format)
}

// Print renders a report to standard output.
func (c *Command) Print(r *report.Report, mayPage bool) (err error) {
	c.Streams.Quiet()
	r.EditAdvice(c.Advisor().withTarget)
	var text string
	switch c.Format {
	case Markdown:
		limit, err := c.commentLimit()
		if err != nil {
			return err
		}
		text = report.MarkdownWithin(r, limit)
	case FormatHTML:
		text, err = report.HTML(r)
		if err != nil {
			return err
		}
	default:
		text = c.Renderer(c.Streams.Out).Render(r)
		if mayPage && c.page(text) {
			return nil
		}
	}
	_, err = io.WriteString(c.Streams.Out, text)
	return err
}

// commentLimit returns the maximum number of characters that -o markdown prints. The scripts in ci/ set it to the size
// limit of a comment on their git host. It is an environment variable and not a flag, because these scripts also run
// older releases, which would refuse an unknown flag.
func (c *Command) commentLimit() (int, error) {
	const variable, least = "KUBECTL_APL_COMMENT_LIMIT", 4000
	text, _ := c.Env.Lookup(variable)
	if text == "" {
		return report.GitHubLimit, nil
	}
	limit, err := strconv.Atoi(strings.TrimSpace(text))
	if err != nil || limit < least {
		return 0, fmt.Errorf("%s must be a number of characters, at least %d; correct it, or unset it", variable, least)
	}
	return limit, nil
}

// PrintStderr renders a report to standard error, which keeps standard output free for data.
func (c *Command) PrintStderr(r *report.Report) {
	r.EditAdvice(c.Advisor().withTarget)
	fmt.Fprint(c.Streams.ErrOut, c.Renderer(c.Streams.ErrOut).Render(r))
}

// FindingsToStderr prints findings to standard error if the output format is machine-readable.
func (c *Command) FindingsToStderr(findings []finding.Finding) {
	if !c.HumanReadable() {
		c.PrintStderr(&report.Report{Groups: []report.Group{{Findings: findings}}})
	}
}

// NothingToDo returns the outcome of a run that has found everything as it should be.
func NothingToDo() Outcome { return Outcome{Text: "Nothing to do.", Idle: true} }

// Refused returns the outcome of a run whose checks have stopped it before any write.
func Refused() Outcome { return Outcome{Text: "Nothing was written.", Next: RunAgain} }

// ClusterOutcome returns the outcome of changes to the cluster. The begun argument is true if some changes may have
// been made before the error. The text argument is the message for success.
func (c *Command) ClusterOutcome(ctx context.Context, err error, begun bool, text string) Outcome {
	const resume = "run the same command again to continue"
	switch {
	case err == nil && c.Dry():
		return Outcome{Text: "Dry run: nothing was written.", Next: RunForReal}
	case err == nil:
		return Outcome{Text: text}
	case !begun || c.Dry():
		err = fmt.Errorf("%w; nothing was written", err)
	case ctx.Err() != nil:
		err = errors.New("interrupted; " + resume)
	default:
		err = fmt.Errorf("%w; %s", err, resume)
	}
	return Outcome{Err: err, Partial: true}
}

// rewordedError has another text than the error that it wraps.
type rewordedError struct {
	cause error
	text  string
}

func (e rewordedError) Error() string { return e.text }

func (e rewordedError) Unwrap() error { return e.cause }
