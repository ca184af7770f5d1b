// Package inventory owns what a values repo says of its apps: which there are, and of each its Application and its two value files. It
// reads through the functions that it is given, and judges nothing: pkg/check does.
package inventory

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repofiles"
	"github.com/kubectl-apl/kubectl-apl/internal/text/suggest"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// ErrNoApp is wrapped where a name fits no app of the repo.
var ErrNoApp = errors.New("no such app in the values repo")

// Repo is a values repo, as far as it is looked at.
type Repo struct {
	// Files are the paths of its files, relative to the root.
	Files []string
	// Read returns the text of one; the error wraps fs.ErrNotExist where there is none.
	Read func(path string) ([]byte, error)
	// Helm is the major version that reads value files; "" is 3.
	Helm helm.Major
}

// App is an app as the repo has it.
type App struct {
	ID app.ID
	// Application is what its Application file holds; nil where there is no such file.
	Application *argocd.Application
	// Managed and Custom are the value files, named by their paths; nil where there is no such file.
	Managed, Custom *values.Document
}

// User returns the user-supplied values of the app, as helm -f managed -f custom has them. A file that is missing brings none.
func (a App) User() map[string]any {
	var layers []*values.Document
	for _, layer := range []*values.Document{a.Managed, a.Custom} {
		if layer != nil {
			layers = append(layers, layer)
		}
	}
	return values.Overlay(a.ID.String(), layers...).Values
}

// Apps returns the identities of all apps that have value files, sorted. It reads none of them. Apps of teams are left out.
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

// Select returns the apps that names stand for, each an identity or an app name; all of them for no name. The error wraps ErrNoApp, and
// says which apps are near.
func (r Repo) Select(names []string) ([]app.ID, error) {
	all := r.Apps()
	if len(names) == 0 {
		return all, nil
	}
	var out []app.ID
	for _, name := range names {
		i := slices.IndexFunc(all, func(id app.ID) bool { return id.String() == name || id.Name() == name })
		if i < 0 {
			return nil, fmt.Errorf("%w: %s%s", ErrNoApp, name, cmp.Or(suggest.App(name, all), "; use namespace/releaseName"))
		}
		out = append(out, all[i])
	}
	slices.SortFunc(out, app.Compare)
	return slices.Compact(out), nil
}

// App reads an app. The error names the file that cannot be read, and quotes no value; see values.Error.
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
	return fmt.Errorf("%s: no Application found for app %s; run kubectl apl validate", file, a.ID)
}

// renamed returns the Applications of the files that have an app's release in their names. Argo CD reads the whole
// folder, so a renamed file still counts.
func (r Repo) renamed(id app.ID) (all []*argocd.Application) {
	for _, file := range r.Files {
		if name, ok := strings.CutPrefix(file, layout.ApplicationsDir+"/"); ok && strings.Contains(name, id.Release) && repofiles.IsManifest(file) {
			found, _ := r.Applications(file) // it may be another app's, and validate reports it
			all = append(all, found...)
		}
	}
	return all
}

// Applications returns the Applications that a file holds; it should be one. With an error, a *values.Error where the text is at fault, it
// returns those before.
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
