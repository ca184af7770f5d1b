package plugin

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/internal/report/view"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file carries out the decision on a person's write: it asks, and words the refusal.

const runWithYes = "to write it anyway, run the same command with --yes"

// addYes adds --yes, which agrees in advance to what a write would ask about.
func (f flags) addYes(usage string) { f.BoolVarP(&f.command.yes, "yes", "y", false, usage) }

// acceptRisks adds the counterpart of --yes for a command that changes many apps. The subject says what each app gets.
func (f flags) acceptRisks(apps *[]string, subject string) {
	f.StringSliceVar(apps, "accept-risks", nil, "take the "+subject+" of APP,APP even if it loses data, is futile or unchecked")
	f.complete("accept-risks", completeApps(repoApps(&f.command.repo.dir)).list)
}

// acceptedRisks returns the apps that the values of --accept-risks name.
func (c *command) acceptedRisks(ctx context.Context, names []string) ([]app.ID, error) {
	return appIDs(ctx, "--accept-risks", names, repoApps(&c.repo.dir))
}

// decide returns what becomes of this command's write, given the findings that it brings.
func (c *command) decide(brought []finding.Finding) decision.Decision {
	return decision.Decide(decision.Writer{HasAgreed: c.yes}, brought...)
}

// asks reports whether permit is going to ask. The caller must show its report first.
func (c *command) asks(d decision.Decision) bool {
	return d.Answer == decision.Ask && c.streams.interactive()
}

// permit reports whether a write goes on, and asks if the decision needs that. If the write does not go on, the outcome says
// so, and the command has to exit with ExitFinding.
func (c *command) permit(ctx context.Context, d decision.Decision) (goesOn bool, stopped outcome) {
	switch {
	case d.Answer == decision.GoOn:
		return true, outcome{}
	case !c.asks(d):
		return false, c.stopped(d)
	}
	agreed, err := c.ask(ctx, d)
	if err != nil {
		return false, outcome{err: fmt.Errorf("%w; nothing was written", err)}
	}
	if agreed {
		return true, outcome{}
	}
	return false, c.stopped(d)
}

// ask names the worst cause of a decision at the terminal, and reports whether the user agrees.
func (c *command) ask(ctx context.Context, d decision.Decision) (bool, error) {
	err := c.streams.confirm(ctx, "Go on, although "+view.Cause(d.Causes[0])+"? [y/N]", "y", "yes")
	if errors.Is(err, errNotConfirmed) {
		return false, nil
	}
	return err == nil, err
}

// asker returns ask, or nil without a terminal.
func (c *command) asker() func(context.Context, decision.Decision) (bool, error) {
	if !c.streams.interactive() {
		return nil
	}
	return c.ask
}

// permitPlan is like permit, for a command that has not printed its report r yet. It shows the report before a question. If the
// write does not go on, it ends the command, and returns the error for that.
func (c *command) permitPlan(ctx context.Context, brought []finding.Finding, r *report.Report, data any) (goesOn bool, _ error) {
	d := c.decide(brought)
	if c.asks(d) {
		c.printStderr(withCause(r, d))
	}
	goesOn, stopped := c.permit(ctx, d)
	switch {
	case goesOn:
		return true, nil
	case c.asks(d):
		return false, c.finish(&report.Report{}, data, true, stopped)
	}
	return false, c.finish(withCause(r, d), data, true, stopped)
}

// withCause returns a copy of a report whose first line starts with what stops its write, if anything does.
func withCause(r *report.Report, d decision.Decision) *report.Report {
	shown := *r
	if d.Answer != decision.GoOn {
		shown.Verdict = "Warning: " + view.Cause(d.Causes[0]) + ". " + r.Verdict
	}
	return &shown
}

// stopped returns the outcome of a write that is refused, or that nobody has agreed to.
func (c *command) stopped(d decision.Decision) outcome {
	if c.asks(d) { // The user has said No.
		return outcome{text: "Nothing was written."}
	}
	cause := d.Causes[0]
	ending := outcome{text: "Nothing was written.", next: c.stepFor(cause)}
	if d.Answer == decision.Ask {
		ending = outcome{text: "Nothing was written, because there is no terminal to ask.", next: runWithYes}
	}
	if !c.humanReadable() { // Nobody sees the report, which has the cause and the next step.
		c.printMessage(finding.JoinAdvice("; ", finding.Prose("refused: "+escaped(view.Cause(cause))), ending.next))
	}
	return ending
}

// stepFor returns the next step for the cause of a refusal. For a missing chart, it names the flag that has kept it from being loaded.
func (c *command) stepFor(cause finding.Finding) finding.Advice {
	switch {
	case cause.Rule != decision.RuleUnchecked || cause.Next == "":
		return cause.Next
	case c.has("skip-charts"):
		return "run the same command without --skip-charts"
	case c.has("offline"):
		return cause.Next + " in place of --offline"
	case c.has("fetch"):
		return "check the network, or pass --charts DIR"
	}
	return cause.Next
}

// foretell adds to the outcome of a dry run what the write will need.
func (c *command) foretell(ending outcome, d decision.Decision) outcome {
	switch d.Answer {
	case decision.Ask:
		ending.text += " A write needs --yes, or your answer at a terminal."
		if ending.next == runForReal {
			ending.next = "run the same command with --yes in place of --dry-run"
		}
	case decision.Refuse:
		ending.text += " A write would be refused."
		ending.next = c.stepFor(d.Causes[0])
	case decision.GoOn:
	}
	return ending
}
