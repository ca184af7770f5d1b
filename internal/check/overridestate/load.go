package overridestate

import (
	"cmp"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/rawvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/settings"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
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
	history := NewHistory(log, a.ID, repo.Helm, loaded.Managed.Values)
	loaded.Past = history
	if custom := loaded.Custom.Values; len(custom) > 0 {
		loaded.isUncommitted = sync.OnceValue(func() bool { return history.isUncommitted(custom) })
		loaded.raw = rawvalues.InManaged(a.ID, loaded.Managed.Values, repo.Read)
	}
	var err error
	loaded.Choices, err = Read(a.ID, repo.Read)
	return loaded, err
}

// InversionOf reads an app around a commit with a parent, and at the head of the log. It is empty if none of these has an
// overrides.yaml.
func InversionOf(log *filelog.Log, id app.ID, major helmversion.Major, parent, commit string) (Inversion, error) {
	commits := []string{parent, commit, log.Head}
	hasChoices := func(commit string) bool {
		version, err := log.Version(commit, settings.OverridesFile(id))
		return err != nil || version != ""
	}
	if !slices.ContainsFunc(commits, hasChoices) {
		return Inversion{}, nil
	}
	var apps []App
	for _, at := range commits {
		a, err := loadAt(log, at, id, major)
		if err != nil {
			return Inversion{}, err
		}
		apps = append(apps, a)
	}
	return Inversion{Before: apps[0], After: apps[1], Today: apps[2]}, nil
}

// loadAt reads an app as a commit has it.
func loadAt(log *filelog.Log, commit string, id app.ID, major helmversion.Major) (a App, err error) {
	read := func(file string) ([]byte, error) {
		text, _, err := readAt(log, commit, file)
		return text, err
	}
	parse := func(file string) (*values.Document, error) {
		text, err := read(file)
		if err != nil {
			return nil, err
		}
		return valuesinput.For(major).Parse(file, text)
	}
	a.ID = id
	if a.Managed, err = parse(layout.ManagedFile(id)); err != nil {
		return a, err
	}
	if a.Custom, err = parse(layout.CustomFile(id)); err != nil {
		return a, err
	}
	past := NewHistory(log, id, major, a.Managed.Values)
	past.head = commit
	a.Past = past
	a.Choices, err = Read(id, read)
	return a, err
}

// readAt returns a file as a commit has it, and reports whether the commit has it.
func readAt(log *filelog.Log, commit, file string) (text []byte, found bool, err error) {
	version, err := log.Version(commit, file)
	if err != nil || version == "" {
		return nil, false, err
	}
	text, err = log.Read(version)
	return text, true, err
}
