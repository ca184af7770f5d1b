package migrate

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/git/commit"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Pushed describes a completed push.
type Pushed struct {
	// Remote and Branch name the upstream. URL contains no credentials.
	Remote string `json:"remote"`
	Branch string `json:"branch"`
	URL    string `json:"url"`
	// Commit is the tip of the remote branch after the push.
	Commit string `json:"commit"`
	// Onto is the remote commit onto which the commit was rebased. It is empty if no rebase was needed.
	Onto string `json:"onto,omitempty"`
	// Already is true if the remote already had the commit.
	Already bool `json:"already,omitempty"`
}

// NewPushed converts the result of a push to the form that a Plan shows.
func NewPushed(p gitrepo.Pushed) *Pushed {
	return &Pushed{Remote: p.Remote, Branch: p.Branch, URL: p.URL, Commit: p.Commit, Onto: p.Onto, Already: p.Already}
}

// Push pushes the commit that Carry made. If there is none, it pushes the branch, which completes an earlier failed
// push. It returns the errors of package gitrepo. gitrepo.ErrNotPushed means that the commit exists only locally.
//
// Deprecated: Use gitrepo.Repo.Push.
func (p *Plan) Push(ctx context.Context, repo Repo) error {
	if p.Held() {
		return ErrHeld
	}
	r := commit.Result{Commit: p.Commit}
	err := r.Push(ctx, repo, layout.SettingsFile)
	if r.Pushed != nil {
		p.Commit, p.Pushed = r.Commit, NewPushed(*r.Pushed)
	}
	return err
}
