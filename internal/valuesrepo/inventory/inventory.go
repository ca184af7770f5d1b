// Package inventory lists the apps of a values repo and reads each app's Application and two value files. It reads
// through a function that the caller supplies, and leaves validation to package check. It also finds the app that a
// name means, and files outside the standard layout.
package inventory

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// ErrNoApp is wrapped by Select when a name matches no app in the repo.
var ErrNoApp = errors.New("no such app in the values repo")

// Repo is a read-only view of a values repo.
type Repo struct {
	// Files lists the repo's files, relative to its root.
	Files []string
	// Read returns the content of a file. The error wraps fs.ErrNotExist if the file is missing.
	Read func(path string) ([]byte, error)
	// Helm is the major version whose rules are used to parse value files. It defaults to 3.
	Helm helmversion.Major
}

// App holds the parsed files of one app.
type App struct {
	ID app.ID
	// Application is nil if the app has no Application file.
	Application *argocd.Application
	// Managed and Custom are the value files, named by their paths. Each is nil if its file is missing.
	Managed, Custom *values.Document
}

// User returns the app's user-supplied values, merged as by helm -f managed -f custom. It skips missing files.
func (a App) User() map[string]any {
	var layers []*values.Document
	for _, layer := range []*values.Document{a.Managed, a.Custom} {
		if layer != nil {
			layers = append(layers, layer)
		}
	}
	return values.Overlay(a.ID.String(), layers...).Values
}

// Apps returns the sorted IDs of all apps that have value files, except team apps. It reads no file.
func (r Repo) Apps() []app.ID {
	var ids []app.ID
	for _, file := range r.Files {
		if place, ok := layout.Parse(file); ok {
			if v, is := place.(layout.Values); is && !app.IsTeam(v.ID.Namespace) {
				ids = append(ids, v.ID)
			}
		}
	}
	slices.SortFunc(ids, app.Compare)
	return slices.Compact(ids)
}

// Select returns the apps with the given names, sorted, or all apps if no name is given. A name is
// "namespace/releaseName", "namespace-releaseName", or a release name that only one app has. For an unknown name, the
// error wraps ErrNoApp and suggests similar apps.
func (r Repo) Select(names []string) ([]app.ID, error) {
	all := r.Apps()
	if len(names) == 0 {
		return all, nil
	}
	var out []app.ID
	for _, name := range names {
		id, found, err := FindApp(name, all)
		if err != nil {
			return nil, err
		}
		if !found {
			return nil, fmt.Errorf("%w: %s%s", ErrNoApp, name, NameHint(name, all))
		}
		out = append(out, id)
	}
	slices.SortFunc(out, app.Compare)
	return slices.Compact(out), nil
}

// App reads the files of an app. An error names the file and never quotes a value; see values.Error.
func (r Repo) App(id app.ID) (App, error) {
	out := App{ID: id}
	for _, layer := range []struct {
		file string
		into **values.Document
	}{{layout.ManagedFile(id), &out.Managed}, {layout.CustomFile(id), &out.Custom}} {
		text, err := r.Read(layer.file)
		switch {
		case errors.Is(err, fs.ErrNotExist):
			continue
		case err != nil:
			return App{}, fmt.Errorf("%s: %w", layer.file, err)
		}
		if *layer.into, err = valuesinput.For(r.Helm).Parse(layer.file, text); err != nil {
			return App{}, err
		}
	}
	err := r.application(&out)
	return out, err
}

func (r Repo) application(a *App) error {
	file := layout.ApplicationFile(a.ID)
	found, err := r.Applications(file)
	missing := errors.Is(err, fs.ErrNotExist)
	if missing {
		found = r.renamed(a.ID)
	} else if err != nil {
		return err
	}
	for _, one := range found {
		if id, err := one.ID(); err == nil && id == a.ID {
			a.Application = one
			return nil
		}
	}
	if missing {
		return nil
	}
	return finding.Errorf("%s does not contain a valid Application for the app %s; run %s", file, a.ID, finding.Command("kubectl apl validate"))
}

// renamed looks for an app's Application in case its file was renamed: Argo CD reads the whole folder, so any file name
// works. It returns the Applications from every file whose name contains the release name.
func (r Repo) renamed(id app.ID) (all []*argocd.Application) {
	for _, file := range r.Files {
		if name, ok := strings.CutPrefix(file, layout.ApplicationsDir+"/"); ok && strings.Contains(name, id.Release) && IsManifest(file) {
			found, _ := r.Applications(file) // ignore errors: the file may belong to another app
			all = append(all, found...)
		}
	}
	return all
}

// Applications returns the Applications in a file, normally exactly one. On error, it also returns those read so far.
// If the text is invalid, the error is a *values.Error.
func (r Repo) Applications(file string) ([]*argocd.Application, error) {
	text, err := r.Read(file)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	var out []*argocd.Application
	_, err = argocd.Read(file, bytes.NewReader(text), func(a *argocd.Application) error {
		out = append(out, a)
		return nil
	})
	return out, err
}
