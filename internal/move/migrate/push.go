package migrate

import "github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"

// Pushed describes a completed push.
type Pushed struct {
	// Remote is the name of the git remote.
	Remote string `json:"remote"`
	// Branch is the name of the remote branch.
	Branch string `json:"branch"`
	// URL is the URL of the remote, without credentials.
	URL string `json:"url"`
	// Commit is the tip of the remote branch after the push.
	Commit string `json:"commit"`
	// Onto is the remote commit onto which the command rebased its own commit. It is omitted if no rebase was needed.
	Onto string `json:"onto,omitempty"`
	// Already is true if the remote already had the commit.
	Already bool `json:"already,omitempty"`
}

// NewPushed converts the result of a push to the form that a Plan shows.
func NewPushed(p gitrepo.Pushed) *Pushed {
	return &Pushed{Remote: p.Remote, Branch: p.Branch, URL: p.URL, Commit: p.Commit, Onto: p.Onto, Already: p.Already}
}
