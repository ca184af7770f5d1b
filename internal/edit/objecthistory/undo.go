package objecthistory

import (
	"cmp"
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Undo is a commit to take back, with what it has done to some apps.
type Undo struct {
	// Commit has no secrets.
	Commit valuehistory.Commit
	Apps   []AppChange
	// BringsBack is the start of the ID of the commit that Commit has taken back, if Commit is an undo itself.
	BringsBack string
	// LeftOut holds the selected apps that are not among Apps.
	LeftOut []string
	// IsOfNamedApps is true if other apps have to stay as they are.
	IsOfNamedApps bool
	// DoneBy is the commit with which an unfinished undo has taken Commit back, or "". If it is set, Commit has only the start of
	// its ID, and Step and Apps are those of DoneBy.
	DoneBy string
	// Step is the commit with its secrets. It can lack the files that no selected app reads.
	Step gitlog.Commit

	request Request
	// today caches the result of versionsToday.
	today []*version
}

// AppChange is what a commit has done to one app.
type AppChange struct {
	App string
	Change
	// Obstacle says why no search for keys can take the change back, or is "".
	Obstacle string

	transition transition
}

// Selection says which change of which apps is to be taken back.
type Selection struct {
	// Apps holds the apps that the user has named. Without any, the commit is taken back in all apps, or in all add-ons.
	Apps       []preview.NamedApp
	OnlyAddOns bool
	// Commit is the start of the commit's ID, or "" for the last change.
	Commit string
	// After is a commit that the last change has to follow, or "".
	After string
	// HasFailed reports whether the last edit in this clone was the undo that has a mark of gitlog.UndoMark, and has failed.
	// If it is nil, no undo counts as unfinished.
	HasFailed func(mark string) bool
}

// FindUndo returns the selected change, or nil if there is none. If the last change is an undo that is not finished, the result has
// that commit in DoneBy.
func FindUndo(ctx context.Context, request Request, s Selection) (*Undo, error) {
	undo, err := s.find(ctx, request)
	if undo == nil || err != nil {
		return nil, err
	}
	undo.IsOfNamedApps = len(s.Apps) > 0
	for _, app := range s.Apps {
		if !slices.Contains(undo.Names(), app.Name()) {
			undo.LeftOut = append(undo.LeftOut, app.Name())
		}
	}
	return undo, nil
}

func (s Selection) find(ctx context.Context, request Request) (*Undo, error) {
	if s.Commit != "" {
		return s.named(ctx, request, s.Commit)
	}
	step, changed, err := s.last(ctx, request, "")
	if err != nil || changed == nil {
		return nil, err
	}
	if step.IsCut {
		return nil, errShallow(step)
	}
	undo := newUndo(ctx, request, step, changed)
	if s.isUnfinished(ctx, request, step) {
		undo.Commit = valuehistory.Commit{ID: step.Undone()}
		undo.DoneBy = step.ID
		undo.BringsBack = ""
		return undo, nil
	}
	return undo, undo.checkIsLast(ctx)
}

func errShallow(oldest gitlog.Commit) error {
	return finding.Errorf("this shallow clone lacks the history before commit %.10s; run %s", oldest.ID, finding.Command("git fetch --unshallow"))
}

func newUndo(ctx context.Context, request Request, step gitlog.Commit, changed []transition) *Undo {
	commit := describeCommit(step, request.Detector, secretsOfAll(ctx, request.Detector, changed))
	undo := &Undo{Commit: commit, BringsBack: step.Undone(), request: request, Step: step}
	for _, t := range changed {
		change, _ := t.change(ctx) // The obstacle says if a side does not render.
		undo.Apps = append(undo.Apps, AppChange{App: t.name(), Change: change, Obstacle: t.obstacle(ctx), transition: t})
	}
	return undo
}

// Names returns the names of the apps.
func (u *Undo) Names() (names []string) {
	for _, a := range u.Apps {
		names = append(names, a.App)
	}
	return names
}

// Merges reports whether the commit has merged another one, which can be "".
func (u *Undo) Merges(ctx context.Context, commit string) bool {
	if commit == "" || !u.Step.IsMerge() {
		return false
	}
	clone := u.request.Clone
	return clone.Contains(ctx, u.Step.ID, commit) && !clone.Contains(ctx, u.Step.Parent(), commit)
}

// changeOfSource says how the later version differs from the earlier one in what no key sets, or returns "".
func (t transition) changeOfSource(ctx context.Context) string {
	switch {
	case !t.earlier.exists() && !t.later.exists():
	case !t.earlier.exists():
		return "the commit adds the app"
	case !t.later.exists():
		return "the commit removes the app"
	case t.later.movesObjectsOf(ctx, t.earlier):
		return "the commit changes the app's destination"
	case !slices.Equal(t.earlier.revisions(), t.later.revisions()):
		return "the commit changes the app's chart or revision"
	}
	return ""
}

// obstacle returns AppChange.Obstacle.
func (t transition) obstacle(ctx context.Context) string {
	if change := t.changeOfSource(ctx); change != "" {
		return change
	}
	if _, err := t.later.objects(ctx); err != nil {
		return "the app does not render after the commit: " + t.later.problem(ctx)
	}
	if _, err := t.earlier.objects(ctx); err != nil {
		return "the app does not render before the commit: " + t.earlier.problem(ctx)
	}
	return ""
}

// revisions returns the chart and the revision of each source.
func (v *version) revisions() (revisions []string) {
	for _, in := range v.pair.After.Inputs {
		revisions = append(revisions, in.Chart+"@"+in.TargetRevision)
	}
	return group.Once(revisions)
}

// named returns the change of the commit whose ID starts with some digits.
func (s Selection) named(ctx context.Context, request Request, start string) (*Undo, error) {
	step, err := request.Clone.StepOf(ctx, start)
	switch {
	case err != nil:
		return nil, err
	case step.IsCut:
		return nil, errShallow(step)
	}
	changed, err := s.changedBy(ctx, request, step)
	if err != nil || len(changed) == 0 {
		return nil, err
	}
	return newUndo(ctx, request, step, changed), nil
}

// isUnfinished reports whether a commit is an undo that is not pushed, or whose command has failed.
func (s Selection) isUnfinished(ctx context.Context, request Request, step gitlog.Commit) bool {
	if step.Undone() == "" || s.HasFailed == nil {
		return false
	}
	return request.Clone.IsUnpushed(ctx, step.ID) || s.HasFailed(gitlog.UndoMark(step.Undone()))
}

// changedBy returns those of the selected apps that a commit changes.
func (s Selection) changedBy(ctx context.Context, request Request, step gitlog.Commit) (changed []transition, _ error) {
	if len(s.Apps) == 0 {
		all := newAllApps(request, s.OnlyAddOns)
		if paths := all.paths(); paths != nil && !touches(step, paths) {
			return nil, nil
		}
		return all.changedBy(ctx, step)
	}
	for _, app := range s.Apps {
		t, err := transitionOf(ctx, request, app, step)
		if err != nil {
			return nil, err
		}
		if t.changesApp(ctx) {
			changed = append(changed, t)
		}
	}
	return changed, nil
}

// transitionOf returns an app of the work tree before and after a commit.
func transitionOf(ctx context.Context, request Request, app preview.NamedApp, step gitlog.Commit) (t transition, err error) {
	head, err := atHead(ctx, app, request)
	if err != nil {
		return t, err
	}
	t = transition{step: step, later: head}
	if head.commit != step.ID {
		t.later, err = head.at(ctx, step.ID, mayDiffer)
		if err != nil {
			return t, err
		}
	}
	t.earlier, err = t.later.before(ctx, step)
	if err != nil || t.later.exists() || t.earlier.exists() {
		return t, err
	}
	w := newWalker(request.Clone, head) // An assumed app can have moved in steps that only a walk follows.
	defer w.close()
	walked, isFound, err := w.find(ctx, step.Parent(), func(other transition) bool { return other.step.ID == step.ID })
	if isFound {
		return walked, nil
	}
	return t, err
}

// LastIn returns the ID of the last change of the selected apps that a commit has, or "".
func (s Selection) LastIn(ctx context.Context, request Request, commit string) (string, error) {
	step, _, err := s.last(ctx, request, commit)
	return step.ID, err
}

// last returns the newest commit that changes one of the selected apps, with those that it changes. It starts at a commit, or at HEAD
// if that is "".
func (s Selection) last(ctx context.Context, request Request, from string) (last gitlog.Commit, changed []transition, _ error) {
	if len(s.Apps) == 0 {
		return s.lastOfAll(ctx, request, cmp.Or(from, "HEAD"))
	}
	for _, app := range s.Apps {
		t, isFound, err := lastChangeOf(ctx, request, app, from)
		switch {
		case err != nil:
			return last, nil, err
		case !isFound, s.After != "" && request.Clone.Contains(ctx, s.After, t.step.ID):
		case t.step.ID == last.ID:
			changed = append(changed, t)
		case last.ID == "" || request.Clone.Contains(ctx, t.step.ID, last.ID):
			last, changed = t.step, []transition{t}
		}
	}
	return last, changed, nil
}

func lastChangeOf(ctx context.Context, request Request, app preview.NamedApp, from string) (_ transition, isFound bool, err error) {
	var start *version
	if from == "" {
		start, err = atHead(ctx, app, request)
	} else {
		start, err = newVersion(app, "").at(ctx, from, mayDiffer)
	}
	if err != nil {
		return transition{}, false, err
	}
	w := newWalker(request.Clone, start)
	defer w.close()
	return w.nextChange(ctx)
}

func (s Selection) lastOfAll(ctx context.Context, request Request, from string) (gitlog.Commit, []transition, error) {
	all := newAllApps(request, s.OnlyAddOns)
	steps, err := request.Clone.Steps(ctx, phrase.Join("..", s.After, from), all.paths(), lookedAtPerEntry)
	if err != nil {
		return gitlog.Commit{}, nil, err
	}
	return all.firstChange(ctx, steps)
}

// NotLastError means that a change is not taken back unless the user names its commit.
type NotLastError struct{ Cause error }

func (e NotLastError) Error() string { return e.Cause.Error() }

// Unwrap returns the error with its advice.
func (e NotLastError) Unwrap() error { return e.Cause }

// checkIsLast returns a NotLastError if history would offer no way back from the change.
func (u *Undo) checkIsLast(ctx context.Context) error {
	for _, a := range u.Apps {
		w := newWalker(u.request.Clone, a.transition.earlier)
		why, err := a.transition.whyNotLast(ctx, u.request, w, nil)
		w.close()
		if err != nil {
			return err
		}
		if why != "" {
			const format = "cannot revert commit %.10s of the app %q automatically, because %s.\nChoose a commit with --commit. To list the commits, run %s"
			return NotLastError{finding.Errorf(format, u.Step.ID, a.App, why, finding.Command("kubectl apl history"))}
		}
	}
	return nil
}
