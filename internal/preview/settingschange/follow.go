package settingschange

import (
	"context"
	"io/fs"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// follow makes the followed edits of an app on its new managed values, as apl-controller does. It leaves a
// conflict, and files that cannot be read, to the comparison, which reports them.
func (a *applier) follow(id app.ID) {
	choices, err := overridestate.Read(id, func(name string) ([]byte, error) { return fs.ReadFile(a.after.fs, name) })
	if err != nil || len(choices.Followed()) == 0 {
		return
	}
	name := layout.CustomFile(id)
	text, isEdited := a.Work.Files[name]
	if !isEdited {
		text, _ = fs.ReadFile(a.after.fs, name) // A missing file has no overrides.
	}
	custom, err := values.Parse(name, text)
	if err != nil {
		return
	}
	managed := &values.Document{Values: a.after.valuesIn(layout.ManagedFile(id))}
	past := overridestate.Change{ManagedBefore: a.before.valuesIn(layout.ManagedFile(id)), CustomBefore: a.before.valuesIn(name), Managed: managed.Values}
	followed := overridestate.App{ID: id, Managed: managed, Custom: custom, Choices: choices, Past: past}
	updates, choices := followed.Follow(context.Background(), a.after.releases[id].values) // This past reads nothing.
	if recorded, err := choices.Text(); err == nil && recorded != nil {
		a.Work.Files[settings.OverridesFile(id)] = recorded
	}
	for _, update := range updates {
		if edited, err := overridestate.Rewrite(name, text, update); err == nil {
			text = edited
			a.Work.Files[name] = text
		}
	}
}

// valuesIn returns nil for a file that is missing or invalid.
func (r *round) valuesIn(name string) map[string]any {
	text, _ := fs.ReadFile(r.fs, name)
	tree, _ := values.DecodeObject(name, text)
	return tree
}

// managedText returns the computed values of an app without its removed keys, as apl-controller writes them.
func (r *round) managedText(id app.ID) []byte {
	computed := r.releases[id].text
	choices, _ := overridestate.Read(id, func(name string) ([]byte, error) { return fs.ReadFile(r.fs, name) }) // The comparison reports it.
	text, err := choices.ManagedBody(computed)
	if err != nil {
		return computed
	}
	return text
}
