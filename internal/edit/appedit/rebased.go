package appedit

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// shownEffect is the effect that the report of an edit has shown, with what it takes to preview the edit again. Any new
// commit can concern an edit, for example with an app that reads the edited file. So a rebased edit is pushed only if it
// still has this effect.
type shownEffect struct {
	byApp map[string]string
	// isComplete is true if the report has compared the objects of each app that the edit concerns.
	isComplete bool
	// asked is EditRequest.Asked. The repo has to be open until the push, unless asked is nil.
	asked   Asked
	repo    Repo
	options source.Options
	request preview.Request
}

func newShownEffect(report *result.Report, options source.Options, request preview.Request) *shownEffect {
	request.Inspect = nil
	lacksObjects := func(a result.App) bool { return a.Reason != "" || a.Result == result.Failed }
	return &shownEffect{byApp: effectsByApp(report), isComplete: !slices.ContainsFunc(report.Apps, lacksObjects), options: options, request: request}
}

// effectsByApp returns what a change does to each app, as a text to compare. It leaves out the places of values and of
// findings, which an unrelated line can move.
func effectsByApp(report *result.Report) map[string]string {
	effects := map[string]string{}
	for _, a := range report.Apps {
		parts := []any{a.Result, a.Cause, a.Risks, a.Objects}
		for _, f := range a.Findings {
			parts = append(parts, f.Rule, f.Severity, f.Path)
		}
		effects[a.UniqueName()] += phrase.JSON(parts)
	}
	return effects
}

// otherEffectError means that an edit does something else on top of the remote's commits than its report has shown.
type otherEffectError struct {
	// what is a clause that says how the effect differs.
	what string
	// remote is the newest commit of the remote.
	remote string
}

func (e otherEffectError) Error() string { return "the remote has new commits, and " + e.what }

// checkRequest returns an otherEffectError unless the command asks for the same on the remote's newest commit as on the commit for
// which its edit was made.
func (s *shownEffect) checkRequest(ctx context.Context, madeFor, remote string) error {
	why, err := s.repo.whyOtherRequest(ctx, s.asked, madeFor, remote)
	if err != nil || why == "" {
		return err
	}
	return otherEffectError{what: why, remote: remote}
}

// checkStillMeant returns an otherEffectError if the user cannot have meant the edit for the remote's newest commit.
func (r OverrideRequest) checkStillMeant(ctx context.Context, remote string) error {
	if r.whyNotMeant == nil {
		return nil
	}
	why, err := r.whyNotMeant(ctx, remote)
	if err != nil || why == "" {
		return err
	}
	return otherEffectError{what: why, remote: remote}
}

// check previews a rebased commit, and returns an otherEffectError unless it has the shown effect.
func (s *shownEffect) check(ctx context.Context, parent, commit string) error {
	sides, err := source.OpenRebased(ctx, s.options, parent, commit)
	if err != nil {
		return fmt.Errorf("read the remote's new commits: %w", err)
	}
	defer sides.Close()
	report, err := touchedApps(ctx, sides, s.request)
	if err != nil {
		return fmt.Errorf("check the edit on the remote's new commits: %w", err)
	}
	if names := namesThatDiffer(s.byApp, effectsByApp(report)); names != "" {
		return otherEffectError{what: "the edit has a different effect on " + names, remote: parent}
	}
	return nil
}

// dropIfOtherEffect takes the results of a write. After an otherEffectError, it replaces the commit of this run with the
// remote's commits: a later push would publish what was just refused. The same command then chooses its files anew.
func dropIfOtherEffect(ctx context.Context, repo *gitrepo.Repo, written move.Written, failure error) (move.Written, error) {
	cause, hasOtherEffect := errors.AsType[otherEffectError](failure)
	if !hasOtherEffect || written.Commit == "" {
		return written, failure
	}
	unlock, err := repo.Lock(ctx)
	if err != nil {
		return written, failure
	}
	defer unlock() //nolint:errcheck // The lock ends with the process anyway.
	head, err := repo.Head()
	if err != nil || head.Commit != written.Commit {
		return written, failure
	}
	clone := gitcmd.Find(os.Getenv("PATH"), os.Environ(), repo.Root())
	if clone.Run(context.WithoutCancel(ctx), "reset", "--quiet", "--keep", cause.remote) != nil {
		return written, failure
	}
	written.Status = move.Failed
	written.Commit = ""
	return written, finding.WithNext(cause, "nothing was pushed.\nYour clone now has the new commits. Review them, and run the command again")
}
