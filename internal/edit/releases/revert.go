package releases

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/history"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
)

// This file has the advice for a commit that no edit takes back.

// LaterChange returns the newest commit after that of the undo which has changed the field of a conflict, or "". today is the
// render in which the conflict was found.
func (u *Undo) LaterChange(ctx context.Context, name string, conflict Conflict, today []manifest.Text) (string, error) {
	app, err := u.request.Apps.One(name)
	if err != nil {
		return "", err
	}
	quiet := u.request
	quiet.Warn = func(string, ...any) {} // The search for the commit has printed the same warnings.
	head, err := atHead(ctx, app, quiet)
	if err != nil {
		return "", err
	}
	w := newWalker(u.request.Clone, head)
	defer w.close()
	later, _, err := w.find(ctx, u.step.ID, func(t transition) bool {
		change, renders := t.change(ctx)
		return renders && change.changesField(conflict, today)
	})
	return later.step.ID, err
}

// Revert is the way back with git.
type Revert struct {
	// Arguments follow the word git. They are nil if the revert would not take the change back.
	Arguments []string
	// Note says which other apps the revert changes, or why there is none. It is a whole sentence.
	Note string
	// Harm is what would stop the revert as an edit, because it does harm or keeps an app from rendering. It can be "".
	Harm string
}

// Revert tries git revert without touching the work tree, and compares all apps before and after it.
func (u *Undo) Revert(ctx context.Context) (Revert, error) {
	id := fmt.Sprintf("%.10s", u.step.ID)
	if u.step.Parent == "" {
		return Revert{Note: "The clone has no commit before " + id + "."}, nil
	}
	revert := Revert{Arguments: []string{"revert", "--no-edit", id}}
	if u.step.IsMerge {
		revert.Arguments = []string{"revert", "--no-edit", "-m", "1", id}
	}
	reverted, err := u.request.Clone.Reverted(ctx, u.step)
	if errors.Is(err, history.ErrConflict) {
		return Revert{Note: "Later commits have changed the same lines, so a revert of " + id + " has conflicts to resolve by hand."}, nil
	}
	if err != nil { // git is older than 2.38, or the clone is read-only.
		revert.Note = "That could not be tried here, and can change other apps too."
		return revert, ctx.Err()
	}
	step, err := u.request.Clone.Steps(ctx, reverted, nil, 1)
	if err != nil {
		return Revert{}, err
	}
	touched, err := newAllApps(u.request, false).touchedBy(ctx, step[0])
	if err != nil {
		return Revert{}, err
	}
	for _, a := range u.Apps {
		if !a.isTakenBackIn(ctx, touched) {
			return Revert{Note: "A revert of " + id + " would not restore the objects of " + a.App + ", because later commits set the same fields elsewhere."}, nil
		}
	}
	report, err := u.request.Apps.Preview(ctx, step[0].Parent, reverted)
	if err != nil {
		return Revert{}, err
	}
	futile := ""
	for _, cause := range report.Stopping() {
		switch class := decision.ClassOf(cause); {
		case class == rules.Harm, cause.Rule == result.RuleFailed:
			revert.Harm = cmp.Or(revert.Harm, cause.Message)
		case class == rules.Futile:
			futile = cmp.Or(futile, "It may not sync: "+cause.Message+".")
		}
	}
	revert.Note = phrase.Join(" ", u.describeApps(ctx, touched), futile)
	return revert, ctx.Err()
}

// describeApps returns a sentence about those of the apps that a revert touches which change. It leaves out the app of the undo, if
// that has only one.
func (u *Undo) describeApps(ctx context.Context, touched []transition) string {
	var names []string
	for _, t := range changing(ctx, touched) {
		// A value file counts as an app only while no Application reads it, so it can come and go without a change.
		if !t.later.pair.IsOnDemand() || touches(t.step, t.later.paths()) {
			names = append(names, t.name())
		}
	}
	const few = 8
	others := group.Where(names, func(name string) bool { return !slices.Contains(u.Names(), name) })
	switch {
	case len(u.Apps) > 1 && len(names) > 0:
		return "That changes " + phrase.List(names, few) + "."
	case len(others) > 0:
		return "That also changes " + phrase.List(others, few) + "."
	}
	return "That changes no other app that git shows."
}

// isTakenBackIn reports whether the app has its earlier values after a revert that touches some apps. It takes that for granted if
// the objects cannot be compared.
func (a AppChange) isTakenBackIn(ctx context.Context, touched []transition) bool {
	i := slices.IndexFunc(touched, func(t transition) bool { return t.name() == a.App })
	if i < 0 {
		return a.Obstacle != "" // The app can have another name now.
	}
	reverted, err := touched[i].later.objects(ctx)
	if _, renders := a.transition.change(ctx); err != nil || !renders {
		return true
	}
	return len(a.InverseOn(reverted).Wanted) == 0
}
