package migrate

import "github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"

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
