package undo

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/urlmask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file chooses the commit to take back. In a values repo, that commit can change overrides, add-ons, or both.

// change is what the chosen commit has done. At least one of its two parts is set.
type change struct {
	objects   *objecthistory.Undo
	overrides *valuehistory.Undo
	clone     *gitlog.Repo
	// whyNotMeant is that of appedit.EditRequest. It is nil if the user has named the commit.
	whyNotMeant func(ctx context.Context, parent string) (string, error)
}

func (c change) commit() valuehistory.Commit {
	if c.objects == nil {
		return c.overrides.Commit
	}
	commit := c.objects.Commit
	if c.overrides != nil && c.overrides.Commit.Subject != commit.Subject { // One of the two has masked a secret.
		commit.Subject = urlmask.Mask
	}
	return commit
}

func (c change) doneBy() string {
	if c.objects == nil {
		return c.overrides.DoneBy
	}
	return c.objects.DoneBy
}

func (c change) bringsBack() string {
	if c.objects == nil {
		return c.overrides.BringsBack
	}
	return c.objects.BringsBack
}

func (c change) apps() (names []string) {
	if c.overrides != nil {
		names = c.overrides.Apps()
	}
	if c.objects != nil {
		names = append(names, c.objects.Names()...)
	}
	return names
}

// command returns the command that takes a commit back in the same apps.
func (c change) command(commit string) finding.Advice {
	switch {
	case c.objects == nil:
		return valuehistory.UndoCommand(commit, c.apps())
	case !c.objects.IsOfNamedApps:
		return valuehistory.UndoCommand(commit, nil)
	}
	return finding.Command("kubectl apl undo", c.objects.Names()...).With("--commit", fmt.Sprintf("%.10s", commit))
}

// choose returns the change that the request selects.
func (r Request) choose(ctx context.Context) (change, error) {
	objects, err := r.chooseInObjects(ctx)
	if err != nil {
		return change{}, err
	}
	if objects == nil && !r.selectsOverrides() {
		return change{}, r.errNoChange("objects", r.Apps)
	}
	if r.Overrides == nil {
		return change{objects: objects}, nil
	}
	request := r.ofOverrides()
	if objects != nil { // The commit is taken back whole.
		request.Commit = objects.Commit.ID
		request.Of = nil
	}
	overrides, err := r.valuesRepo().Undo(ctx, request)
	switch {
	case errors.Is(err, valuehistory.ErrNoChange) && objects != nil:
		return change{objects: objects}, nil
	case errors.Is(err, valuehistory.ErrNoChange):
		return change{}, r.errNoChange("overrides", phrase.Strings(request.Of))
	case err != nil:
		return change{}, err
	case overrides.DoneBy != "":
		return change{overrides: overrides}, nil
	}
	return change{objects: objects, overrides: overrides}, nil
}

// selectsOverrides reports whether a change of the platform's own apps can be the last change.
func (r Request) selectsOverrides() bool {
	return r.Overrides != nil && (len(r.Apps) == 0 || len(r.Overrides.Of) > 0)
}

// selectsObjects reports whether a change of the other apps can be the last change.
func (r Request) selectsObjects() bool {
	return r.Past != nil && (!r.selectsOverrides() || len(r.Overrides.Of) == 0)
}

func (r Request) valuesRepo() *valuehistory.Repo { return &valuehistory.Repo{Repo: r.Clone} }

func (r Request) ofOverrides() valuehistory.UndoRequest {
	request := *r.Overrides
	request.Commit = r.Commit
	request.HasFailed = r.HasFailed
	return request
}

// selection returns the named apps, with the commit of the request.
func (r Request) selection() (objecthistory.Selection, error) {
	s := objecthistory.Selection{Commit: r.Commit, OnlyAddOns: r.Overrides != nil, HasFailed: r.HasFailed}
	for _, name := range r.Apps {
		apps, err := r.Past.Apps.Each(name)
		if err != nil {
			return s, err
		}
		s.Apps = group.Once(slices.Concat(s.Apps, apps))
	}
	return s, nil
}

// chooseInObjects returns what the selected commit has done to the apps that App Platform does not compute, or nil.
func (r Request) chooseInObjects(ctx context.Context) (*objecthistory.Undo, error) {
	if r.Past == nil {
		return nil, nil
	}
	if r.selectsOverrides() {
		return r.chooseInAddOns(ctx)
	}
	s, err := r.selection()
	if err != nil {
		return nil, err
	}
	return objecthistory.FindUndo(ctx, *r.Past, s)
}

// chooseInAddOns is chooseInObjects for a request that can also select a change of overrides.
func (r Request) chooseInAddOns(ctx context.Context) (*objecthistory.Undo, error) {
	edit, undone, err := r.valuesRepo().EditOf(ctx, r.ofOverrides(), "HEAD")
	if err != nil {
		return nil, err
	}
	if r.selectsObjects() && (r.Commit == "" || edit == "") {
		later, err := objecthistory.FindUndo(ctx, *r.Past, objecthistory.Selection{OnlyAddOns: true, Commit: r.Commit, After: edit, HasFailed: r.HasFailed})
		if err != nil || (later != nil && !later.Merges(ctx, edit)) {
			return later, err
		}
		if later != nil {
			const format = "commit %.10s merges changes to both overrides and add-ons; choose a commit with --commit (%s lists them)"
			return nil, finding.Errorf(format, later.Commit.ID, finding.Command("kubectl apl history"))
		}
	}
	if edit == "" {
		return nil, nil
	}
	isUnfinished := undone != "" && (r.Clone.IsUnpushed(ctx, edit) || r.HasFailed(gitlog.UndoMark(undone)))
	if isUnfinished && r.Commit == "" {
		return nil, nil
	}
	return objecthistory.FindUndo(ctx, *r.Past, objecthistory.Selection{OnlyAddOns: true, Commit: edit})
}

// errNoChange returns the error for a selection of apps and a commit that has no change of something, such as "overrides".
func (r Request) errNoChange(what string, names []string) error {
	subject := phrase.Join(" of ", what, strings.Join(names, " and "))
	noCommit := phrase.Join(" ", "no commit", r.Commit)
	return finding.Errorf("%s in this clone has changed any %s; to list the commits, run %s", noCommit, subject, finding.Command("kubectl apl history"))
}

// whyNotLast returns a function that chooses the last change again in a later commit. The function returns a clause if that is no
// longer the chosen commit, and otherwise "".
func (r Request) whyNotLast(chosen string) func(context.Context, string) (string, error) {
	return func(ctx context.Context, parent string) (string, error) {
		newer, err := r.changeAfter(ctx, chosen, parent)
		if err != nil || newer == "" {
			return "", err
		}
		return fmt.Sprintf("the app has a newer change (commit %.10s)", newer), nil
	}
}

// changeAfter returns a change of the selected apps that a later commit has and an earlier one lacks, or "".
func (r Request) changeAfter(ctx context.Context, earlier, later string) (string, error) {
	if r.selectsObjects() {
		s, err := r.selection()
		if err != nil {
			return "", err
		}
		s.After = earlier
		newer, err := s.LastIn(ctx, *r.Past, later)
		if err != nil || newer != "" {
			return newer, err
		}
	}
	if !r.selectsOverrides() {
		return "", nil
	}
	newer, _, err := r.valuesRepo().EditOf(ctx, r.ofOverrides(), earlier+".."+later)
	return newer, err
}
