package state

import (
	"cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Load adds the choices and the history to an app of a repo. The log may be nil. After an error of Read, the app has no
// choices.
func Load(repo inventory.Repo, a inventory.App, log *filelog.Log) (App, error) {
	loaded := App{
		ID:      a.ID,
		Managed: cmp.Or(a.Managed, &values.Document{Name: layout.ManagedFile(a.ID)}),
		Custom:  cmp.Or(a.Custom, &values.Document{Name: layout.CustomFile(a.ID)}),
	}
	loaded.Past = NewHistory(log, a.ID, repo.Helm, loaded.Managed.Values)
	var err error
	loaded.Choices, err = Read(a.ID, repo.Read)
	return loaded, err
}

// LogOf returns the log of a repo that has one, such as a *gitrepo.Repo, and otherwise nil.
func LogOf(repo any) *filelog.Log {
	if withLog, ok := repo.(interface{ FileLog() *filelog.Log }); ok {
		return withLog.FileLog()
	}
	return nil
}
