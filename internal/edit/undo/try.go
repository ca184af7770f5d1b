package undo

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/check/decision"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/objecthistory"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// WayBack is what a history offers for its last change.
type WayBack struct {
	// Command is "" if the undo would be refused. Note says why, or what else to know, in whole sentences.
	Command finding.Advice
	Note    string
	// Writes is true if the command commits the undo. Otherwise it only shows it.
	Writes bool
}

// Try checks the undo of a change that a history has found, and returns the command to offer.
func Try(ctx context.Context, clone *gitlog.Repo, last *objecthistory.Undo, options Options) WayBack {
	c := change{clone: clone, objects: last}
	result, err := c.prepare(ctx, options)
	if err != nil {
		return WayBack{Command: c.command(last.Commit.ID), Note: "This command only previews the undo, which could not be checked here."}
	}
	defer result.Close()
	switch d := decision.Decide(decision.Writer{}, result.Brought()...); {
	case result.NeedsAllApps:
		return WayBack{Command: valuehistory.UndoCommand(result.Commit, nil), Note: "This command only previews the undo of the whole commit, which can change other apps too."}
	case d.Answer == decision.Refuse && decision.ClassOf(d.Causes[0]) == rules.Unchecked:
		return WayBack{Command: result.Retry, Note: "This command only previews the undo, because " + d.Causes[0].Message + "."}
	case result.Refused(), d.Answer == decision.Refuse:
		return WayBack{Note: "The newest change cannot be reverted automatically. To see why, run the undo command."}
	case d.Answer == decision.Ask:
		return WayBack{Command: result.Retry, Note: "That command only previews the undo. Writing it needs your confirmation, because " + d.Causes[0].Message + "."}
	}
	return WayBack{Command: result.Retry.With("--write"), Note: result.Caution, Writes: true}
}
