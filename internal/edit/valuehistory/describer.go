package valuehistory

import (
	"github.com/kubectl-apl/kubectl-apl/internal/edit/gitlog"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// Describer says what commits tell about an app, without replaying them.
type Describer struct{ masker *masker }

// NewDescriber returns a Describer that hides the secrets of the given Masker in messages.
func NewDescriber(secrets *mask.Masker) Describer {
	return Describer{&masker{Masker: secrets, detector: secret.New(), texts: map[string]string{}}}
}

// Describe returns the author, the cause and the message of a commit.
func (d Describer) Describe(c filelog.Commit, id app.ID) *Commit {
	logged := &commit{gitlog.Commit{ID: c.ID, Author: c.Author, Message: c.Message, Date: c.Date, IsCut: c.IsCut}}
	return new(logged.describe(id, d.masker.text))
}
