package gitrepo

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
)

// LastChange returns the ID of the newest commit of HEAD that adds, changes or deletes one of the files, or "" if no
// commit has ever had one. It follows first parents. Where the clone's history ends early, as in a shallow clone, it
// returns the oldest commit that it can read.
func (r *Repo) LastChange(ctx context.Context, files ...string) (commit string, err error) {
	head, err := r.Head()
	if err != nil || head.Commit == "" {
		return "", err
	}
	found, err := filelog.New(head.Commit, r.objects.decode).LastChangeBelow(ctx, head.Commit, files...)
	return found.ID, err
}

// FileLog returns a reader of the history of HEAD, or nil if r is nil or HEAD cannot be read.
func (r *Repo) FileLog() *filelog.Log {
	if r == nil {
		return nil
	}
	head, err := r.Head()
	if err != nil {
		return nil
	}
	return filelog.New(head.Commit, r.objects.decode)
}
