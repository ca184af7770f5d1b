package objecthistory

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// This file says what a revert of some files does to the objects that a commit has changed.

// Outcome is what a revert makes of the change of one app. If the objects cannot be compared, only the Obstacle can be set.
type Outcome struct {
	// AppChange has the Obstacle that is left after the revert.
	AppChange
	// WasDone is true if the app has its earlier objects without the revert.
	WasDone bool
	// IsLeft is true if a part of the change stays.
	IsLeft bool
	// HasNewValue is true if a changed field gets a value that it had neither before the commit nor since. That happens if the
	// revert removes an override of a value that a later commit has changed.
	HasNewValue bool
	// HasSideEffect is true if the revert changes a field to another value than it had before the commit.
	HasSideEffect bool
	// HasConflict is true if a later commit has changed one of the fields again, so that the revert does not reach it.
	HasConflict bool

	// conflict is the first such field.
	conflict Conflict
	today    *version
}

// Outcomes returns the Outcome of each app. reverted is a commit on top of HEAD, or "" if no file is reverted.
func (u *Undo) Outcomes(ctx context.Context, reverted string) (outcomes []Outcome, _ error) {
	today, err := u.versionsToday(ctx)
	if err != nil {
		return nil, err
	}
	after := today
	if reverted != "" {
		after, err = u.versionsAt(ctx, reverted)
		if err != nil {
			return nil, err
		}
	}
	for i, a := range u.Apps {
		outcomes = append(outcomes, a.outcome(ctx, today[i], after[i]))
	}
	return outcomes, ctx.Err()
}

func (a AppChange) outcome(ctx context.Context, today, reverted *version) Outcome {
	var o Outcome
	change, renders := a.transition.change(ctx)
	now, errNow := today.objects(ctx)
	after, errAfter := reverted.objects(ctx)
	isGone := !today.exists() && a.transition.earlier.exists() && a.transition.later.exists() // It can have another name now.
	allRender := renders && errNow == nil && errAfter == nil
	isComparable := allRender && !isGone
	if isComparable {
		o = change.outcome(now, after)
	}
	o.AppChange = a
	o.today = today
	if a.Obstacle == "" || (!isComparable && reverted == today) {
		return o
	}
	o.Obstacle = transition{earlier: a.transition.earlier, later: reverted}.changeOfSource(ctx)
	o.IsLeft = o.IsLeft || o.Obstacle != ""
	o.WasDone = o.WasDone && transition{earlier: a.transition.earlier, later: today}.changeOfSource(ctx) == ""
	return o
}

// outcome compares the renders of today and of a revert with the change.
func (c Change) outcome(today, reverted []manifest.Text) (o Outcome) {
	today = renamed(today, reverted)
	wanted, left := c.InverseOn(today), c.InverseOn(reverted)
	o.WasDone = wanted.IsDone()
	o.IsLeft = len(left.Wanted)+len(left.Added)+len(left.Removed) > 0
	revert := Change{before: today, after: reverted}
	for _, conflict := range left.Conflicts {
		isOld := slices.ContainsFunc(wanted.Conflicts, conflict.equals)
		switch {
		case !isOld:
			o.HasNewValue = true
		case !o.HasConflict && !revert.changesField(conflict, reverted):
			o.HasConflict = true
			o.conflict = conflict
		}
	}
	undone := c.objects(reverted)
	o.HasSideEffect = slices.ContainsFunc(fieldsOf(revert), func(f objectField) bool { return !f.hadItsValueBefore(undone) })
	return o
}

func (c Conflict) equals(other Conflict) bool {
	return c.ID == other.ID && itempath.String(c.Path) == itempath.String(other.Path)
}

// versionsToday returns the apps as HEAD has them.
func (u *Undo) versionsToday(ctx context.Context) ([]*version, error) {
	if u.today != nil {
		return u.today, nil
	}
	head, err := u.request.Clone.Head(ctx)
	if err != nil {
		return nil, err
	}
	u.today, err = u.versionsAt(ctx, head)
	return u.today, err
}

// versionsAt returns the apps in a commit that follows that of the undo. A version is nil if the commit lacks its app.
func (u *Undo) versionsAt(ctx context.Context, commit string) (versions []*version, _ error) {
	if commit == u.Step.ID {
		for _, a := range u.Apps {
			versions = append(versions, a.transition.later)
		}
		return versions, nil
	}
	if len(u.Apps) == 1 && u.Apps[0].Obstacle == "" { // Finding all apps costs as much as the repository has.
		v, err := u.Apps[0].transition.at(ctx, u.request.Clone, commit)
		return []*version{v}, err
	}
	apps, err := u.request.Apps.At(ctx, commit)
	if err != nil {
		return nil, err
	}
	for _, a := range u.Apps {
		t := a.transition
		app, exists := t.later.app.In(ctx, apps, commit)
		isOnlyItsFolder := exists && app.IsOnDemand() && !t.later.pair.IsOnDemand()
		if !exists || isOnlyItsFolder {
			versions = append(versions, nil)
			continue
		}
		versions = append(versions, newVersion(app, commit).reusing(t.later).reusing(t.earlier))
	}
	return versions, nil
}

// at returns the app in a commit that follows the transition.
func (t transition) at(ctx context.Context, clone *gitlog.Repo, commit string) (*version, error) {
	changed, err := clone.ChangedPaths(ctx, t.step.ID, commit)
	if err != nil {
		return nil, err
	}
	v, err := t.later.at(ctx, commit, func(paths []string) bool { return slices.ContainsFunc(changed, coverOf(paths).Covers) })
	if err != nil || !v.exists() {
		return nil, err
	}
	return v.reusing(t.earlier), nil
}

// Paths returns the files and folders that the apps are made from, before the commit, after it, or today.
func (u *Undo) Paths(ctx context.Context) (changeset.Paths, error) {
	today, err := u.versionsToday(ctx)
	if err != nil {
		return nil, err
	}
	paths := changeset.Paths{}
	for i, a := range u.Apps {
		for _, v := range []*version{a.transition.earlier, a.transition.later, today[i]} {
			if v.exists() {
				paths.Add(v.paths()...)
			}
		}
	}
	return paths, nil
}

// LaterChange describes the conflict of an Outcome. Secrets are masked.
type LaterChange struct {
	// Object is a KIND/NAME. Field is "" if the object has come or gone.
	Object, Field string
	// Commit is "" if none of the latest commits has made the change.
	Commit string
}

// LaterChangeOf finds the commit that has caused the conflict of an outcome.
func (u *Undo) LaterChangeOf(ctx context.Context, o Outcome) (LaterChange, error) {
	t, conflict := o.transition, o.conflict
	s := secretsOf(ctx, u.request.Detector, t.earlier, t.later, o.today)
	id := conflict.ID
	id.Name = workload.WithoutHash(id)
	field := itempath.String(itempath.Mask(conflict.Path, u.request.Detector.MaskPath))
	later := LaterChange{Object: s.hideInName(workload.NameOf(id)), Field: s.hideInName(field)}
	if !o.today.exists() {
		return later, nil
	}
	today, _ := o.today.objects(ctx) // The outcome has been made from them.
	w := newWalker(u.request.Clone, o.today)
	defer w.close()
	found, _, err := w.find(ctx, u.Step.ID, func(t transition) bool {
		change, renders := t.change(ctx)
		return renders && change.changesField(conflict, today)
	})
	later.Commit = found.step.ID
	return later, err
}

// LaterChangeOfFile returns the commit behind a conflict in a file. That is the newest one that replaces a line which the undone
// commit has written, or else the newest one that changes the file. It returns "" if no later commit has that path.
func (u *Undo) LaterChangeOfFile(ctx context.Context, file string) (string, error) {
	clone := u.request.Clone
	steps, err := clone.Steps(ctx, u.Step.ID+"..HEAD", []string{file}, maxSearched)
	if err != nil || len(steps) == 0 {
		return "", err
	}
	blobs := clone.Blobs()
	defer blobs.Close()
	undone, _ := hunksOf(ctx, blobs, u.Step) // An added or removed file has no hunks.
	written := changedLines{}
	written.add(undone)
	isWritten := func(text string) bool { return written[changedLine{file: file, text: text, isAdded: true}] }
	for _, step := range steps {
		hunks, _ := hunksOf(ctx, blobs, step)
		if slices.ContainsFunc(hunks, func(h hunk) bool { return slices.ContainsFunc(h.removed, isWritten) }) {
			return step.ID, nil
		}
	}
	return steps[0].ID, nil
}

// MovingImage returns an image from before the commit whose tag can move, such as latest, or "". Secrets are masked.
func (u *Undo) MovingImage(ctx context.Context) string {
	for _, a := range u.Apps {
		change, renders := a.transition.change(ctx)
		if !renders {
			continue
		}
		for _, f := range fieldsOf(change) {
			text, isText := f.Before.(string)
			isReplacedImage := isText && f.isImage() && !treediff.IsAbsent(f.After)
			if image, _ := workload.ParseImage(text); isReplacedImage && promotion.CanMove(image) {
				return secretsOf(ctx, u.request.Detector, a.transition.earlier).hideInName(text)
			}
		}
	}
	return ""
}
