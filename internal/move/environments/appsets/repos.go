package appsets

import (
	"context"
	"os"
	"path"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/kustomize"
)

// fetched gives the renderer and the git generators the repos and charts of a store. The caller must call close.
type fetched struct {
	store  *chart.Store
	charts check.Charts
	roots  map[string]*os.Root // by folder; no symbolic link leads out of a root
}

// Source implements render.Repos.
func (f *fetched) Source(ctx context.Context, source chart.Source) (render.Checkout, error) {
	var checkout render.Checkout
	var err error
	if source.Chart != "" && !strings.HasPrefix(source.RepoURL, "oci://") {
		checkout, err = f.archive(ctx, source)
	} else {
		checkout, err = f.Repo(ctx, source.RepoURL, source.Revision)
		checkout.Dir = path.Clean(source.Path)
	}
	if err != nil {
		return render.Checkout{}, err
	}
	found := render.Chart{Key: source.String(), Files: checkout.Files, Folders: []string{checkout.Dir}}
	found.Load = func() (*chart.Chart, string, error) {
		loaded, err := f.charts.Chart(ctx, source)
		return loaded, "", err
	}
	checkout.Chart = func() render.Chart { return found }
	return checkout, nil
}

// Repo implements render.Repos.
func (f *fetched) Repo(ctx context.Context, url, revision string) (render.Checkout, error) {
	located, err := f.store.Repo(ctx, chart.Source{RepoURL: url, Revision: revision})
	if err != nil {
		return render.Checkout{}, err
	}
	// The origin ends with the start of the commit or the digest.
	origin := located.Origin()
	return f.open(located, origin[strings.LastIndex(origin, " ")+1:])
}

// BuildOptions implements render.Repos. The options of the environments' Argo CD are not known.
func (*fetched) BuildOptions() kustomize.Flags { return kustomize.Flags{} }

// Download implements render.Repos.
func (*fetched) Download(context.Context, string) ([]byte, error) {
	return nil, render.Unsupported("a file at a URL is not supported in a kustomization")
}

func (f *fetched) archive(ctx context.Context, source chart.Source) (render.Checkout, error) {
	located, err := f.store.Locate(ctx, source)
	if err != nil {
		return render.Checkout{}, err
	}
	return f.open(located, source.Revision)
}

func (f *fetched) open(located *chart.Located, revision string) (render.Checkout, error) {
	dir := located.Dir()
	if f.roots[dir] == nil {
		root, err := os.OpenRoot(dir)
		if err != nil {
			return render.Checkout{}, err
		}
		f.roots[dir] = root
	}
	return render.Checkout{Files: f.roots[dir].FS(), Dir: ".", Revision: revision}, nil
}

func (f *fetched) close() {
	for _, root := range f.roots {
		_ = root.Close() // It was only read.
	}
}
