// Package undo takes a commit back, in any kind of repository. It chooses the commit, and turns it into one checked edit. For App
// Platform's own apps, that edit restores overrides. For any other app, it reverts the commit's lines, and searches for keys only
// where a file has to stay because other apps read it.
package undo

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// few limits the names in a sentence.
const few = 3

// Request is the input of Prepare.
type Request struct {
	// Commit is the start of the commit's ID, or "" for the last change.
	Commit string
	// Apps holds the names and patterns of the named apps that App Platform does not compute.
	Apps  []string
	Clone *gitlog.Repo
	// Past reads the earlier objects of such apps. It is nil in a values repo without add-ons.
	Past *objecthistory.Request
	// Overrides has the platform's own apps, and the named ones among them. It is nil outside a values repo.
	Overrides *valuehistory.UndoRequest
	// HasFailed reports whether the last edit in this clone was the undo that has a mark of gitlog.UndoMark, and has failed.
	HasFailed func(mark string) bool
	// Confirm asks the user a question before an undo is taken back that the user has not named. It can be nil.
	Confirm func(ctx context.Context, question string) error
	Options
}

// Options says how the edit of an undo is made.
type Options struct {
	// Open returns the repo in which some apps are edited, with a request that has no edits. Result.Close closes the repo.
	Open func(ctx context.Context, apps []string) (appedit.Repo, appedit.EditRequest, error)
	// Dir is the folder in which a suggested git command runs, or "".
	Dir string
}

// Result describes the edit that reverts a commit, or says why no edit can revert it.
//
// The undo is checked, and not written yet. The caller must call Close.
type Result struct {
	*appedit.Edits
	// Later is a later commit that has changed one of the same fields or lines.
	Later string `json:"laterCommit,omitempty"`
	// Next lists what you can do if no edit can revert the commit.
	Next []finding.Advice `json:"next,omitempty"`

	// Commit is the ID of the commit that is taken back. It has only the start of that ID if DoneBy is set.
	Commit string `json:"-"`
	// DoneBy is the commit with which an earlier run has made the undo, or "". The edit then changes no file, and can be pushed.
	DoneBy string `json:"-"`
	// Refusal says why there is no edit, or is "". An edit that fails its checks has none, and is Refused itself.
	Refusal string `json:"-"`
	// NeedsAllApps is true after a Refusal if only an undo without names takes the commit back.
	NeedsAllApps bool `json:"-"`
	// Preface says which commit is taken back, and Caution what may surprise the user. Unchanged is the text for an edit that
	// changes no file. Each holds whole sentences, or is "".
	Preface, Caution, Unchanged string `json:"-"`
	// Retry is the command that makes the same undo, without the flags that write it.
	Retry finding.Advice `json:"-"`
	// Redo is the command that takes back DoneBy, in the same form.
	Redo finding.Advice `json:"-"`
	// Request is that of the edit, without its changes.
	Request appedit.EditRequest `json:"-"`

	closers []func()
}

// Close closes the repos that the edit needs until it is written.
func (r *Result) Close() {
	for _, closeRepo := range slices.Backward(r.closers) {
		closeRepo()
	}
}

// Prepare chooses the commit of a request, and checks the edit that takes it back.
func Prepare(ctx context.Context, request Request) (*Result, error) {
	c, err := request.choose(ctx)
	if err != nil {
		return nil, err
	}
	c.clone = request.Clone
	if request.Commit == "" {
		c.whyNotMeant = request.whyNotLast(c.commit().ID)
	}
	revertsAnUndo := c.overrides != nil && c.overrides.BringsBack != ""
	asksFirst := revertsAnUndo && request.Commit == "" && request.Confirm != nil
	if asksFirst {
		if err := request.Confirm(ctx, "The last change reverted commit "+c.overrides.BringsBack+". Apply "+c.overrides.BringsBack+" again? [y/N]"); err != nil {
			return nil, fmt.Errorf("%w; nothing was written", err)
		}
	}
	return c.prepare(ctx, request.Options)
}

func (c change) prepare(ctx context.Context, options Options) (*Result, error) {
	repo, request, err := options.Open(ctx, c.apps())
	if err != nil {
		return nil, err
	}
	result := c.describe(request)
	result.closers = []func(){repo.Close}
	e := editor{change: c, Result: result, repo: repo, dir: options.Dir}
	if err := e.edit(ctx); err != nil {
		result.Close()
		return nil, err
	}
	return result, nil
}

// describe returns a result with the texts of the undo, and with its request.
func (c change) describe(request appedit.EditRequest) *Result {
	commit := c.commit()
	r := &Result{Commit: commit.ID, DoneBy: c.doneBy(), Retry: c.command(commit.ID), Request: request}
	mark := gitlog.UndoMark(commit.ID)
	r.Request.Command = mark
	r.Request.IsUndo = true
	r.Request.WhyNotMeant = c.whyNotMeant
	if r.DoneBy != "" {
		r.Redo = c.command(r.DoneBy)
		r.Preface = fmt.Sprintf("Commit %.10s already reverts %s.", r.DoneBy, commit.ID)
		r.Unchanged = fmt.Sprintf("Nothing to do: commit %.10s already reverts %s.", r.DoneBy, commit.ID)
		return r
	}
	r.Request.Reason, r.Request.Mark = messageOf(request.Reason, commit.Subject, mark)
	r.Preface = fmt.Sprintf(`This reverts commit %.10s by %s, "%s".`, commit.ID, commit.Author, commit.Subject)
	if undone := c.bringsBack(); undone != "" {
		r.Caution = "This brings back the change of commit " + undone + ", which had been undone."
	}
	if c.objects != nil {
		const format = "Nothing to do: the fields that %.10s has changed in %s already have their earlier values."
		r.Unchanged = fmt.Sprintf(format, commit.ID, phrase.List(c.objects.Names(), few))
	}
	return r
}

// messageOf returns the reason and the last line of the commit message. One of the two is the mark, by which the undo is found
// again. If the undone commit has the form of Conventional Commits, a hook may demand that form of the undo too.
func messageOf(typed, undoneSubject, mark string) (reason, lastLine string) {
	switch {
	case typed != "":
		return typed, mark
	case appedit.IsConventional(undoneSubject):
		return "revert: " + undoneSubject, mark
	}
	return mark, ""
}
