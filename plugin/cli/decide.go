package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file carries out the decision on a person's write: it asks, and words the refusal.

// AddYes adds --yes, which agrees in advance to what a write would ask about.
func (f Flags) AddYes(usage string) { f.BoolVarP(&f.Command.Yes, "yes", "y", false, usage) }

// AcceptDataLoss adds the flag that agrees in advance to the loss of some objects' data.
func (f Flags) AcceptDataLoss() {
	f.StringSliceVar(&f.Command.AcceptedLosses, decision.LossFlag, nil, "allow deleting the data of `NAMESPACE/KIND/NAME`; accepts a list")
	f.Complete(decision.LossFlag, cobra.NoFileCompletions)
	f.Mark(Rare, decision.LossFlag)
}

// AcceptRisks adds the counterpart of --yes for a command that changes many apps. The subject says what each app gets.
func (f Flags) AcceptRisks(apps *[]string, subject string) {
	f.StringSliceVar(apps, "accept-risks", nil, "accept the "+subject+" of APP,APP even if it is harmful, will fail, has no effect or could not be checked")
	f.AcceptDataLoss()
	f.Complete("accept-risks", CompleteApps(RepoApps(&f.Command.Repo.Dir)).List)
}

// AcceptedRisks returns the apps that the values of --accept-risks name.
func (c *Command) AcceptedRisks(ctx context.Context, names []string) ([]app.ID, error) {
	return AppIDs(ctx, "--accept-risks", names, RepoApps(&c.Repo.Dir))
}

// Decide returns what becomes of this command's write, given the findings that it brings.
func (c *Command) Decide(brought []finding.Finding) decision.Decision {
	return decision.Decide(decision.Writer{HasAgreed: c.Yes, AcceptedLosses: c.AcceptedLosses}, brought...)
}

// Asks reports whether permit is going to ask. The caller must show its report first.
func (c *Command) Asks(d decision.Decision) bool {
	return d.Answer == decision.Ask && c.Streams.Interactive()
}

// Permit reports whether a write goes on, and asks if the decision needs that. If the write does not go on, the outcome says
// so, and the command has to exit with ExitFinding.
func (c *Command) Permit(ctx context.Context, d decision.Decision) (goesOn bool, stopped Outcome) {
	switch {
	case d.Answer == decision.GoOn:
		return true, Outcome{}
	case !c.Asks(d):
		return false, c.Stopped(d)
	}
	agreed, err := c.ask(ctx, d)
	if err != nil {
		return false, Outcome{Err: fmt.Errorf("%w; nothing was written", err)}
	}
	if agreed {
		return true, Outcome{}
	}
	return false, c.Stopped(d)
}

// ask names the worst cause of a decision at the terminal, and reports whether the user agrees.
func (c *Command) ask(ctx context.Context, d decision.Decision) (bool, error) {
	cause := view.Cause(d.Causes[0])
	if losses := d.Losses(); losses != nil {
		cause = "the change deletes the data of " + phrase.Printable(phrase.List(losses, report.Few))
	}
	err := c.Streams.Confirm(ctx, "Go on, although "+cause+"? [y/N]", "y", "yes")
	if errors.Is(err, ErrNotConfirmed) {
		return false, nil
	}
	return err == nil, err
}

// Asker returns ask, or nil without a terminal.
func (c *Command) Asker() func(context.Context, decision.Decision) (bool, error) {
	if !c.Streams.Interactive() {
		return nil
	}
	return c.ask
}

// PermitPlan is like permit, for a command that has not printed its report r yet. It shows the report before a question. If the
// write does not go on, it ends the command, and returns the error for that.
func (c *Command) PermitPlan(ctx context.Context, brought []finding.Finding, r *report.Report, data any) (goesOn bool, _ error) {
	d := c.Decide(brought)
	if c.Asks(d) {
		c.PrintStderr(WithCause(r, d))
	}
	goesOn, stopped := c.Permit(ctx, d)
	switch {
	case goesOn:
		return true, nil
	case c.Asks(d):
		return false, c.Finish(&report.Report{}, data, true, stopped)
	}
	return false, c.Finish(WithCause(r, d), data, true, stopped)
}

// WithCause returns a copy of a report whose first line starts with what stops its write, if anything does.
func WithCause(r *report.Report, d decision.Decision) *report.Report {
	shown := *r
	if d.Answer != decision.GoOn {
		shown.Verdict = "Warning: " + view.Cause(d.Causes[0]) + ". " + r.Verdict
	}
	return &shown
}

// Stopped returns the outcome of a write that is refused, or that nobody has agreed to.
func (c *Command) Stopped(d decision.Decision) Outcome {
	if c.Asks(d) { // The user has said No.
		return Outcome{Text: "Nothing was written."}
	}
	cause := d.Causes[0]
	ending := Outcome{Text: "Nothing was written.", Next: c.stepFor(cause)}
	if d.Answer == decision.Ask {
		ending.Text = "Nothing was written, because there is no terminal for a confirmation prompt."
		ending.Next = finding.Prose("to write it anyway, run the same command with " + c.Consent(d))
	}
	if !c.HumanReadable() { // Nobody sees the report, which has the cause and the next step.
		c.PrintMessage(finding.JoinAdvice("; ", finding.Prose("refused: "+escaped(view.Cause(cause))), ending.Next))
	}
	return ending
}

// Consent returns the flags that a write still needs, to go on without a question.
func (c *Command) Consent(d decision.Decision) string { return d.Consent("--yes") }

// stepFor returns the next step for the cause of a refusal. For a missing chart, it names the flag that has kept it from being loaded.
func (c *Command) stepFor(cause finding.Finding) finding.Advice {
	switch {
	case cause.Chart != finding.ChartUnavailable:
		return cause.Next
	case c.Has("skip-charts"):
		return "run the same command without --skip-charts"
	case c.Has("offline"):
		return cause.Next + " in place of --offline"
	case c.Has("fetch"):
		return "check the network, or pass --charts DIR"
	}
	return cause.Next
}

// Foretell adds to the outcome of a dry run what the write will need.
func (c *Command) Foretell(ending Outcome, d decision.Decision) Outcome {
	switch d.Answer {
	case decision.Ask:
		ending.Text += " A write needs " + c.Consent(d) + ", or your confirmation in a terminal."
		if ending.Next == RunForReal {
			ending.Next = finding.Prose("run the same command with " + c.Consent(d) + " in place of --dry-run")
		}
	case decision.Refuse:
		ending.Text += " This edit cannot be written until the problem above is fixed."
		ending.Next = c.stepFor(d.Causes[0])
	case decision.GoOn:
	}
	return ending
}
