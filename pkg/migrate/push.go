package migrate

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/git"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Pushed is where the commit went.
type Pushed struct {
	// Remote and Branch are the upstream; URL is without credentials.
	Remote string `json:"remote"`
	Branch string `json:"branch"`
	URL    string `json:"url"`
	// Commit is what the branch has there now.
	Commit string `json:"commit"`
	// Onto is the remote's commit on top of which ours was made anew; "" when the remote had not moved on.
	Onto string `json:"onto,omitempty"`
	// Already tells that the remote had the commit before.
	Already bool `json:"already,omitempty"`
}

// NewPushed returns what gitrepo says of a push, as a plan shows it.
func NewPushed(p gitrepo.Pushed) *Pushed {
	return &Pushed{Remote: p.Remote, Branch: p.Branch, URL: p.URL, Commit: p.Commit, Onto: p.Onto, Already: p.Already}
}

// Push pushes the commit that Carry has made, or, when there was nothing to write, what the branch has: a run that could not
// push is completed so. It returns gitrepo's errors; gitrepo.ErrNotPushed says that the commit stands here.
//
// Deprecated: Use gitrepo.Repo.Push.
func (p *Plan) Push(ctx context.Context, repo Repo) error {
	if p.Held() {
		return ErrHeld
	}
	r := git.Result{Commit: p.Commit}
	err := r.Push(ctx, repo, layout.SettingsFile)
	if r.Pushed != nil {
		p.Commit, p.Pushed = r.Commit, NewPushed(*r.Pushed)
	}
	return err
}
