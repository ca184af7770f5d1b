package undo

import (
	"context"
	"fmt"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objects"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// This file takes a commit back in the apps that App Platform does not compute.

// files holds the files of a revert.
type files struct {
	reverted []gitlog.RevertedFile
	// shared holds the paths that stay as they are, although a named app may read them.
	shared []string
}

// keep returns the files with those that a function accepts among the shared ones.
func (f files) keep(isShared func(gitlog.RevertedFile) bool) files {
	kept := files{shared: slices.Concat(f.shared, pathsOf(group.Where(f.reverted, isShared)))}
	kept.reverted = slices.DeleteFunc(slices.Clone(f.reverted), isShared)
	return kept
}

func pathsOf(reverted []gitlog.RevertedFile) (paths []string) {
	for _, f := range reverted {
		paths = append(paths, f.Path)
	}
	return paths
}

func (e editor) editObjects(ctx context.Context) error {
	undo := e.change.objects
	if undo.Step.Parent() == "" {
		return e.refuse(ctx, appedit.MissedField{App: undo.Apps[0].App, Reason: "the clone has no commit before it"})
	}
	chosen, err := e.chooseFiles(ctx)
	if err != nil {
		return err
	}
	if len(undo.LeftOut) > 0 {
		e.caution("That commit did not change the " + phrase.AllNamed("app", undo.LeftOut, few) + ".")
	}
	if err := e.revertFiles(ctx, chosen); err != nil {
		return err
	}
	if image := undo.MovingImage(ctx); image != "" && e.Changed() != nil {
		e.caution("The tag of " + image + " is mutable, so it may no longer point to the earlier build.")
	}
	return nil
}

// chooseFiles returns all files of the revert, or those of the named apps. In a values repo, it returns only those of add-ons.
func (e editor) chooseFiles(ctx context.Context) (files, error) {
	undo := e.change.objects
	all, err := e.change.clone.Revert(ctx, undo.Step)
	if err != nil {
		return files{}, fmt.Errorf("revert commit %.10s: %w", e.Commit, err)
	}
	if named := e.repo.File; named != "" && !slices.Contains(pathsOf(all), named) { // Only that file may be written.
		return files{shared: pathsOf(all)}, nil
	}
	_, isValuesRepo := e.repo.PlatformFiles()
	if !undo.IsOfNamedApps && !isValuesRepo {
		return files{reverted: all}, nil
	}
	read, err := undo.Paths(ctx)
	if err != nil {
		return files{}, err
	}
	ofPlatform := changeset.Paths{}
	if isValuesRepo {
		ofPlatform.Add(layout.ValuesDir, layout.ApplicationsDir, layout.AppsDir, path.Dir(layout.SettingsFile))
	}
	chosen := files{reverted: group.Where(all, func(f gitlog.RevertedFile) bool { return read.Covers(f.Path) && !ofPlatform.Covers(f.Path) })}
	if !undo.IsOfNamedApps {
		return chosen, nil
	}
	return chosen.keep(func(f gitlog.RevertedFile) bool {
		readers := e.repo.ReadersAmong(f.Path, undo.Names())
		mayConcernOthers := f.HasConflict && readers == appedit.ReadByUnknownApps // The conflict can be in the lines of another app.
		return f.Path != e.repo.File && (readers == appedit.ReadByOtherApps || mayConcernOthers)
	}), nil
}

// revertFiles checks the revert of some files, and searches for the keys of what those do not take back in a named app.
func (e editor) revertFiles(ctx context.Context, f files) error {
	undo := e.change.objects
	if i := slices.IndexFunc(f.reverted, func(file gitlog.RevertedFile) bool { return file.HasConflict }); i >= 0 {
		return e.stopAtConflict(ctx, f.reverted[i].Path)
	}
	if i := slices.IndexFunc(f.reverted, needsGit); i >= 0 {
		return e.leaveToGit(ctx, f.reverted[i].Path)
	}
	revert := appedit.Revert{Files: pathsOf(f.reverted), KeepsOthers: undo.IsOfNamedApps}
	if len(f.reverted) > 0 {
		commit, err := e.change.clone.CommitReverted(ctx, f.reverted)
		if err != nil {
			return fmt.Errorf("revert commit %.10s: %w", e.Commit, err)
		}
		revert.Commit = commit
	}
	outcomes, err := undo.Outcomes(ctx, revert.Commit)
	if err != nil {
		return err
	}
	searches := undo.IsOfNamedApps || (e.repo.File != "" && len(f.reverted) == 0)
	next, outcome := nextStep(outcomes, f, searches)
	switch next {
	case stepNothing:
		return e.revert(ctx, appedit.Revert{})
	case stepConflict:
		return e.stopAtField(ctx, outcome)
	case stepIneffective:
		missed := appedit.MissedField{App: outcome.App, Reason: "a revert does not restore " + outcome.App + ", because later commits set the same fields elsewhere"}
		return e.refuse(ctx, missed, "revert it in that app first: "+valuehistory.UndoCommand(e.Commit, []string{outcome.App}))
	case stepOnlySearch:
		return e.revertFiles(ctx, files{shared: f.shared})
	}
	if len(f.reverted) > 0 {
		if err := e.revert(ctx, revert); err != nil {
			return err
		}
		if shared := e.SharedFiles; len(shared) > 0 {
			e.repo.Deps.Warn = func(string, ...any) {} // The first check has printed the warnings.
			return e.revertFiles(ctx, f.keep(func(file gitlog.RevertedFile) bool { return slices.Contains(shared, file.Path) }))
		}
	}
	if next == stepSearch {
		return e.search(ctx, revert, outcomes, f.shared)
	}
	e.cautionOfLaterValues(outcomes)
	return nil
}

// step is what follows from the outcomes of a revert.
type step int

const (
	// stepRevert makes the revert alone.
	stepRevert step = iota
	// stepSearch makes the revert, and searches for the keys of what it leaves.
	stepSearch
	// stepOnlySearch drops the revert, because it gives objects that the apps never had.
	stepOnlySearch
	// stepNothing changes no file, because the apps have their earlier objects.
	stepNothing
	// stepConflict refuses the undo for a later change.
	stepConflict
	// stepIneffective refuses the undo, because the revert leaves the commit's values in an app.
	stepIneffective
)

// nextStep returns what to do with the outcomes of a revert of some files. For a refusal, it also returns the outcome that causes
// it. searches is true if the apps may get overrides. Otherwise the undo is a git revert, from which a later override of some
// apps is no reason to refrain.
func nextStep(outcomes []objecthistory.Outcome, f files, searches bool) (step, objecthistory.Outcome) {
	count := func(matches func(objecthistory.Outcome) bool) int { return len(group.Where(outcomes, matches)) }
	conflicts := group.Where(outcomes, hasConflict)
	left := group.Where(outcomes, func(o objecthistory.Outcome) bool { return o.IsLeft })
	areDone := count(func(o objecthistory.Outcome) bool { return o.WasDone }) == len(outcomes)
	isEmpty := len(f.reverted) == 0
	isUnheardOf := func(o objecthistory.Outcome) bool { return o.HasNewValue || (o.HasSideEffect && o.IsLeft) }
	hasObstacle := func(o objecthistory.Outcome) bool { return o.Obstacle != "" }
	switch {
	case areDone && (searches || isEmpty):
		return stepNothing, objecthistory.Outcome{}
	case len(conflicts) == len(outcomes), len(conflicts) > 0 && searches:
		return stepConflict, conflicts[0]
	case len(left) > 0 && !searches:
		return stepIneffective, left[0]
	case searches && !isEmpty && count(isUnheardOf) > 0:
		return stepOnlySearch, objecthistory.Outcome{}
	case len(left) > 0, isEmpty && len(f.shared) > 0 && count(hasObstacle) > 0:
		return stepSearch, objecthistory.Outcome{}
	case isEmpty:
		return stepNothing, objecthistory.Outcome{}
	}
	return stepRevert, objecthistory.Outcome{}
}

func hasConflict(o objecthistory.Outcome) bool { return o.HasConflict }

// revert checks a revert, together with the edits of overrides.
func (e editor) revert(ctx context.Context, revert appedit.Revert) (err error) {
	revert.Apps = e.change.objects.Names()
	request := e.Request
	request.Revert = &revert
	e.Edits, err = appedit.EditEach(ctx, e.repo, e.editsOfOverrides(), request)
	if err != nil {
		return err
	}
	e.Objects = &appedit.ObjectChange{Changed: []appedit.ObjectName{}, IsWhole: true}
	if e.Effect == nil {
		return nil
	}
	for _, a := range e.Effect.Apps {
		for _, o := range a.Objects {
			e.Objects.Changed = append(e.Objects.Changed, appedit.ObjectName{App: a.Name, Object: workload.NameOf(o.ID)})
		}
	}
	return nil
}

// search finds the keys and lines of what a revert leaves of the commit, and checks them together with that revert.
func (e editor) search(ctx context.Context, revert appedit.Revert, outcomes []objecthistory.Outcome, shared []string) (err error) {
	request := objects.UndoRequest{EditRequest: e.Request, Others: e.editsOfOverrides()}
	for _, o := range group.Where(outcomes, func(o objecthistory.Outcome) bool { return o.IsLeft || o.Obstacle != "" }) {
		request.Apps = append(request.Apps, o.AppChange)
	}
	repo := e.repo
	if revert.Commit != "" {
		revert.Apps = e.change.objects.Names()
		repo, request.Revert, err = e.repo.AfterRevert(ctx, revert)
		if err != nil {
			return err
		}
		e.closers = append(e.closers, repo.CloseApps)
	}
	e.Edits, err = objects.Undo(ctx, repo, request)
	if err != nil {
		return err
	}
	e.Refusal = causeOf(e.Edits)
	if e.Refusal != "" {
		e.NeedsAllApps = true
		e.Next = []finding.Advice{"preview an undo of the whole commit, in all apps: " + e.forAllApps()}
		return nil
	}
	staying := group.Where(shared, func(file string) bool { return !e.Writes(file) })
	if len(staying) > 0 && e.repo.File == "" {
		e.caution("The commit's changes to " + phrase.List(staying, few) + " are left out of the undo, because other apps use them.")
	}
	return nil
}

// cautionOfLaterValues names the apps in which later commits keep a revert from restoring a field.
func (e editor) cautionOfLaterValues(outcomes []objecthistory.Outcome) {
	var apps []string
	for _, o := range group.Where(outcomes, func(o objecthistory.Outcome) bool { return o.HasConflict || o.HasNewValue }) {
		apps = append(apps, o.App)
	}
	if apps != nil {
		e.caution("In " + phrase.List(apps, few) + ", a field keeps the value from a later commit, and is not reverted.")
	}
}

// stopAtConflict refuses the undo for a conflict in a file, unless the apps have their earlier objects. It names a field in place
// of the file if it can.
func (e editor) stopAtConflict(ctx context.Context, file string) error {
	undo := e.change.objects
	outcomes, err := undo.Outcomes(ctx, "")
	if err != nil {
		return err
	}
	if !slices.ContainsFunc(outcomes, func(o objecthistory.Outcome) bool { return !o.WasDone }) {
		return e.revert(ctx, appedit.Revert{})
	}
	if i := slices.IndexFunc(outcomes, hasConflict); i >= 0 && undo.IsOfNamedApps {
		return e.stopAtField(ctx, outcomes[i])
	}
	later, err := undo.LaterChangeOfFile(ctx, file)
	if err != nil {
		return err
	}
	return e.refuseConflict(ctx, conflict{MissedField: appedit.MissedField{App: undo.Apps[0].App, Field: file}, commit: later})
}

func (e editor) stopAtField(ctx context.Context, o objecthistory.Outcome) error {
	later, err := e.change.objects.LaterChangeOf(ctx, o)
	if err != nil {
		return err
	}
	return e.refuseConflict(ctx, conflict{MissedField: appedit.MissedField{App: o.App, Object: later.Object, Field: later.Field}, commit: later.Commit})
}

// needsGit reports whether no edit writes a file of a revert, as with a symbolic link or a file that configures git.
func needsGit(f gitlog.RevertedFile) bool {
	return !f.IsPlain() || slices.Contains([]string{".gitattributes", ".gitignore", ".gitmodules"}, path.Base(f.Path))
}

// leaveToGit refuses the undo for a file that no edit writes.
func (e editor) leaveToGit(ctx context.Context, file string) error {
	undo := e.change.objects
	revert := finding.Git(e.dir, "revert", "--no-edit")
	if undo.Step.IsMerge() {
		revert = revert.With("-m", "1")
	}
	missed := appedit.MissedField{App: undo.Apps[0].App, Field: file, Reason: "only git revert can restore a symbolic link, a submodule, a file mode or git's own settings"}
	return e.refuse(ctx, missed,
		"revert the whole commit: "+revert.With(fmt.Sprintf("%.10s", e.Commit)),
		"check the revert before you push: "+finding.Command("kubectl apl diff", "--base", "HEAD~1", "--fail-on", "harm"))
}
