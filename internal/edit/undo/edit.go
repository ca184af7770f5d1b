package undo

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// RuleOverwrites is the rule for an undo that would take a later change back too.
const RuleOverwrites = "undo-overwrites"

// editor fills a Result with the edit of a change.
type editor struct {
	change change
	*Result
	repo appedit.Repo
	dir  string
}

func (e editor) edit(ctx context.Context) (err error) {
	if err := e.checkUnfinished(ctx); err != nil {
		return err
	}
	var conflicts []valuehistory.Conflict
	if e.change.overrides != nil {
		conflicts = e.change.overrides.Conflicts
	}
	if i := slices.IndexFunc(conflicts, func(c valuehistory.Conflict) bool { return c.Commit != "" && !c.IsOfPlatform }); i >= 0 {
		missed := appedit.MissedField{App: conflicts[i].App.String(), Field: conflicts[i].Key}
		return e.refuseConflict(ctx, conflict{MissedField: missed, commit: conflicts[i].Commit})
	}
	switch {
	case e.change.objects == nil:
		e.Edits, err = appedit.EditEach(ctx, e.repo, e.editsOfOverrides(), e.Request)
	case e.DoneBy != "":
		err = e.revert(ctx, appedit.Revert{})
	default:
		err = e.editObjects(ctx)
	}
	if err != nil {
		return err
	}
	for _, c := range conflicts { // No undo takes back a commit of the platform first, so the user is asked instead.
		message := "this also undoes a later change to the key " + c.Key + " in " + c.App.String()
		e.Warn(finding.Finding{Rule: RuleOverwrites, Severity: finding.Warning, Message: message})
	}
	return nil
}

// checkUnfinished refuses to push the commit of an earlier run, if a rebase has put a newer change below it.
func (e editor) checkUnfinished(ctx context.Context) error {
	if e.DoneBy == "" || !e.Request.Write.Push || e.Request.WhyNotMeant == nil {
		return nil
	}
	if !e.change.clone.IsUnpushed(ctx, e.DoneBy) {
		return nil
	}
	why, err := e.Request.WhyNotMeant(ctx, e.DoneBy+"^")
	if err != nil || why == "" {
		return err
	}
	const format = "your earlier undo (commit %.10s) was not pushed, because %s.\nTo cancel the undo, run %s\nTo push it anyway, run %s"
	back := finding.Git(e.dir, "revert", fmt.Sprintf("%.10s", e.DoneBy))
	return objecthistory.NotLastError{Cause: finding.Errorf(format, e.DoneBy, why, back, e.Retry.With("--push"))}
}

// editsOfOverrides returns the edits of the platform's own apps.
func (e editor) editsOfOverrides() (edits []appedit.AppEdit) {
	if e.change.overrides == nil {
		return nil
	}
	for _, edit := range e.change.overrides.Edits {
		edit.Request.Helm = e.Request.Helm
		edits = append(edits, appedit.AppEdit{App: edit.App.String(), Request: edit.Request})
	}
	return edits
}

// conflict is a field, a key or a file that a later commit has changed again. Its MissedField has no reason yet.
type conflict struct {
	appedit.MissedField
	// commit is "" if it is not known.
	commit string
}

// refuseConflict is what every kind of repository does at a later change: it writes nothing, and names that commit.
func (e editor) refuseConflict(ctx context.Context, c conflict) error {
	e.Later = c.commit
	by := "a later commit"
	if c.commit != "" {
		by = fmt.Sprintf("the later commit %.10s", c.commit)
	}
	c.Reason = "the undo would overwrite a change of " + by + " [" + RuleOverwrites + "]"
	next := "preview an undo of the later commit first: " + e.change.command(c.commit)
	if c.commit == "" {
		next = "see the later change, and the earlier value: " + finding.Command("kubectl apl history", c.App)
	}
	if err := e.refuse(ctx, c.MissedField, next); err != nil {
		return err
	}
	e.Refusal = by + " also changed " + phrase.Join(" of ", c.Field, c.Object)
	return nil
}

// refuse makes the result an edit without any app.
func (e editor) refuse(ctx context.Context, missed appedit.MissedField, next ...finding.Advice) (err error) {
	e.Edits, err = appedit.EditEach(ctx, e.repo, nil, e.Request)
	if err != nil {
		return err
	}
	e.Objects = &appedit.ObjectChange{Changed: []appedit.ObjectName{}, Missed: []appedit.MissedField{missed}, IsWhole: true}
	e.Refusal = causeOf(e.Edits)
	e.Next = next
	return nil
}

// causeOf returns the first reason why no file can take an edit, or "".
func causeOf(edits *appedit.Edits) string {
	if edits.MissesFields() {
		missed := edits.Objects.Missed[0]
		return phrase.Join(": ", phrase.Join(" ", missed.Object, missed.Field), missed.Reason)
	}
	if i := slices.IndexFunc(edits.Apps, func(a *appedit.EditResult) bool { return a.NoPlace != nil }); i >= 0 {
		return edits.Apps[i].NoPlace.Reason
	}
	return ""
}

// caution adds a sentence to the Caution.
func (e editor) caution(sentence string) { e.Caution = phrase.Join(" ", e.Caution, sentence) }

// forAllApps returns the command that takes the commit back without names.
func (e editor) forAllApps() finding.Advice { return valuehistory.UndoCommand(e.Commit, nil) }
