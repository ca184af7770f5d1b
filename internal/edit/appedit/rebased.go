package appedit

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitcmd"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
)

// shownEffect is the effect that the report of an edit has shown, with what it takes to preview the edit again. Any new
// commit can concern an edit, for example with an app that reads the edited file. So a rebased edit is pushed only if it
// still has this effect.
type shownEffect struct {
	byApp map[string]string
	// isComplete is true if the report has compared the objects of each app that the edit concerns.
	isComplete bool
	// from is EditRequest.FromApplication.
	from    string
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
	// what follows "after the remote's new commits".
	what string
	// remote is the newest commit of the remote.
	remote string
}

func (e otherEffectError) Error() string { return "after the remote's new commits, " + e.what }

// checkSource returns an otherEffectError unless the source of a promotion has the same images in a rebased commit as in the commit
// at which it was read.
func (s *shownEffect) checkSource(ctx context.Context, read, parent, rebased string) error {
	if s.from == "" {
		return nil
	}
	sides, err := source.OpenRebased(ctx, s.options, read, rebased)
	if err != nil {
		return fmt.Errorf("read the remote's new commits: %w", err)
	}
	defer sides.Close()
	request, isSame := s.request, false
	request.Assumed = append(slices.Clip(request.Assumed), s.from)
	request.FetchFor = []string{s.from}
	request.Inspect = func(pairs []*graph.Pair) {
		at := slices.IndexFunc(pairs, func(p *graph.Pair) bool { return p.Name() == s.from && !p.IsSet() })
		isSame = at >= 0 && hasSameImages(ctx, pairs[at])
	}
	if _, err := preview.Run(ctx, sides, request); err != nil {
		return fmt.Errorf("read %s in the remote's new commits: %w", s.from, err)
	}
	if !isSame {
		return otherEffectError{what: s.from + " has other images than the edit has copied", remote: parent}
	}
	return nil
}

// hasSameImages reports whether an app has the same containers on both sides, with the same images.
func hasSameImages(ctx context.Context, p *graph.Pair) bool {
	if p.Before == nil || p.After == nil {
		return false
	}
	if p.SameInput() {
		return true
	}
	var sides [2][]promotion.Container
	for i, n := range []*graph.Node{p.Before, p.After} {
		texts, err := n.Objects(ctx)
		if err != nil {
			return false
		}
		objects, _ := manifest.Objects(texts) // An invalid document has no containers.
		for _, o := range objects {
			sides[i] = append(sides[i], promotion.ContainersOf(o)...)
		}
	}
	return slices.Equal(sides[0], sides[1])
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
	now := effectsByApp(report)
	differing := maps.Clone(now)
	maps.Copy(differing, s.byApp)
	maps.DeleteFunc(differing, func(name, _ string) bool { return now[name] == s.byApp[name] })
	if len(differing) == 0 {
		return nil
	}
	return otherEffectError{what: "the edit has another effect on " + phrase.List(slices.Sorted(maps.Keys(differing)), 3), remote: parent}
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
	return written, fmt.Errorf("%w, so it was dropped and not pushed; the clone has those commits now, so run the same command again", cause)
}
