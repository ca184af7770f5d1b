package move

import (
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// appFiles is the content of an app's three files. A file that is missing or invalid is empty.
type appFiles struct {
	application     *argocd.Application // nil if empty
	source          argocd.Source
	managed, custom *values.Document
}

func (r *run) workTreeFile(path string) ([]byte, bool, error) {
	return inventory.ReadOrFollow(r.repo, path)
}

// readApp returns an app's files, with changes applied.
func (r *reviewer) readApp(id app.ID, from readFile, changes []gitrepo.Change) (files appFiles) {
	read := func(path string) *values.Document {
		text, _, _ := from.after(changes)(path) // The plan reports a file that cannot be read.
		if doc, err := r.helm.Parse(path, text); err == nil {
			return doc
		}
		return &values.Document{Name: path}
	}
	files.managed = read(layout.ManagedFile(id))
	files.custom = read(layout.CustomFile(id))
	if application, err := argocd.New(read(layout.ApplicationFile(id)).Values); err == nil {
		files.setApplication(application)
	}
	return files
}

// setApplication does nothing unless the Application names exactly one chart.
func (f *appFiles) setApplication(application *argocd.Application) {
	source, err := application.ChartSource()
	if err != nil {
		return
	}
	f.application = application
	f.source = source
}

func (f appFiles) hasOverrides() bool {
	return len(f.custom.Values)+len(valuefile.Omitted(f.managed.Text())) > 0
}
