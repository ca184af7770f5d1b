package appedit

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/ideschema"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/git/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
)

// largeFile is the size, in bytes, above which an edit calls Repo.BeforeLargeEdit.
const largeFile = 3 << 20

// Repo is a values repo or another Argo CD repository, with all that a command needs to read and check its apps.
type Repo struct {
	Source
	Deps    move.Deps
	Tree    *repotree.Tree
	Helm    helmversion.Major
	Schemas *schema.Cache
	// Cluster is what is known of the cluster that the apps are rendered for.
	Cluster facts.Cluster
	// Charts loads the chart of an app. If it is nil, the values are those of the value files.
	Charts check.Charts
	// LocalCharts loads the charts of other apps. They only have CRDs to add, so it never asks whether to fetch one.
	LocalCharts check.Charts
	// ChartsDir and ChartsCache are the folders in which the preview looks for charts.
	ChartsDir, ChartsCache string
	// History returns the history of the tree, or nil.
	History func() *filelog.Log
	// ChartOptional makes a chart that cannot be loaded a warning.
	ChartOptional bool
	// Writes is true if an edit is going to be written.
	Writes bool
	// Head is the clone to which an edit is going to be committed, or nil.
	Head *gitrepo.Repo
	// BeforeLargeEdit is called before a large file is edited, so that a program can limit its memory. It can be nil.
	BeforeLargeEdit func()

	// File is the value file that --file names, or "".
	File string
	// IsNarrowed is true if Only has chosen the apps. An object is then meant in each of them.
	IsNarrowed bool

	// whole is the Source from which Only has chosen, or nil.
	whole Source
	// narrowedTo holds the names and patterns by which Only has chosen.
	narrowedTo []string
	// editedApps holds the names of all apps of an edit, while that is placed in their layers.
	editedApps []string
}

// Close closes the files of the repo.
func (r Repo) Close() {
	r.CloseApps()
	r.Tree.Close()
}

// CloseApps is like Close, but leaves the Tree open.
func (r Repo) CloseApps() { r.close() }

// Only returns the repo with only the apps of some names and patterns. Without names, it returns the repo as it is.
func (r Repo) Only(names []string) (Repo, error) {
	if len(names) == 0 {
		return r, nil
	}
	var refs []Ref
	for _, name := range names {
		named, err := r.Named(name, "")
		if err != nil {
			return Repo{}, err
		}
		refs = append(refs, named...)
	}
	r.whole = r.Whole().Source
	r.Source = r.only(refs)
	r.IsNarrowed = true
	r.narrowedTo = names
	return r, nil
}

// Whole returns the repo with all its apps, also those that Only has left out.
func (r Repo) Whole() Repo {
	if r.IsNarrowed {
		r.Source = r.whole
		r.IsNarrowed = false
		r.narrowedTo = nil
	}
	return r
}

// UncommittedOf returns the files of an app that differ from HEAD. It returns none outside a clone.
func (r Repo) UncommittedOf(a App) []string {
	files := r.uncommitted(a)
	if len(files) == 0 {
		return nil
	}
	clone, err := r.Deps.Repo()
	if err != nil {
		return nil
	}
	return group.Where(files, move.WorkTree{Repo: clone}.Uncommitted)
}

// ChartsOf returns the names of the apps with Helm values that some names and patterns mean, each once.
func (r Repo) ChartsOf(names []string) (apps []string, err error) {
	for _, name := range names {
		refs, err := r.charts(name)
		if err != nil {
			return nil, err
		}
		isNew := func(found string) bool { return !slices.Contains(apps, found) }
		apps = append(apps, group.Where(namesOf(refs), isNew)...)
	}
	return apps, nil
}

// App loads the one app with Helm values that a name means.
func (r Repo) App(ctx context.Context, name string) (App, error) {
	refs, err := r.charts(name)
	if err != nil {
		return App{}, err
	}
	if len(refs) > 1 {
		const few = 8
		return App{}, fmt.Errorf("%q matches %d apps; name one of %s", name, len(refs), phrase.List(namesOf(refs), few))
	}
	return r.Load(ctx, r, refs[0])
}

// SearchKeys finds keys in the charts and the values of some apps, or of all. The query has the names of ChartsOf.
func SearchKeys(ctx context.Context, repo Repo, query ideschema.Query) (*ideschema.KeyList, error) {
	return repo.searchKeys(ctx, repo, query)
}

// appToEdit reads an app as App does. To save memory, it drops the line and column numbers of the file to edit.
// If that file is large, it also calls the hook r.BeforeLargeEdit.
func (r Repo) appToEdit(ctx context.Context, name string) (App, error) {
	a, err := r.App(ctx, name)
	if err != nil {
		return App{}, err
	}
	if len(a.last().Text) > largeFile && r.BeforeLargeEdit != nil {
		r.BeforeLargeEdit()
	}
	return a.withoutPositions(), nil
}
