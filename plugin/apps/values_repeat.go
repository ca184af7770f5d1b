package apps

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/appedit"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// head returns the git repository that this run is going to commit to, and opens it on first use. It returns nil if
// the run makes no commit.
func (o *valuesOptions) head() *gitrepo.Repo {
	if o.clone == nil && o.apply && !o.Repo.NoCommit {
		o.clone, _ = o.OpenRepo() // The write reports the error.
	}
	return o.clone
}

// finishEarlier resumes an edit of apps that is already committed. It changes no file, but checks the edit again, and
// pushes and waits as the flags say.
func (o *valuesOptions) finishEarlier(ctx context.Context, apps []string) error {
	o.clone = nil // The branch may have moved.
	repo, err := o.openToRender(ctx, o.forEdit(), apps...)
	if err != nil {
		return err
	}
	defer repo.Close()
	o.Streams.Busy(ctx, "checking the edit")
	request := o.editRequest()
	if o.prepared != nil {
		request = *o.prepared
	}
	edits, err := appedit.FinishEdit(ctx, repo, apps, request)
	if err != nil {
		return err
	}
	return o.finishEdit(ctx, edits)
}

// pushRebased continues after a push has rebased the branch onto the remote. It checks the edit again on the rebased
// files, and then pushes. It returns errFindings if the edit does not set all the requested fields of the objects.
func (o *valuesOptions) pushRebased(ctx context.Context, edits *appedit.Edits) error {
	o.Warn("the remote has changed a managed file, so the branch was rebased, and the edit is checked again")
	o.isRebased = true
	if err := o.finishEarlier(ctx, edits.Names()); err != nil {
		return err
	}
	if edits.MissesFields() {
		return cli.ErrFindings
	}
	return nil
}
