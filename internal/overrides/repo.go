package overrides

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/assess/blame"
	"github.com/kubectl-apl/kubectl-apl/internal/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/history"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repofiles"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
)

// maxListed limits the size of a value file, in bytes. Tracing every key takes about 100 times that in memory.
const maxListed = 16 << 20

// largeFile is the size, in bytes, above which an edit calls Repo.BeforeLargeEdit.
const largeFile = 3 << 20

// Repo is a values repo or another Argo CD repository, with all that a command needs to read and check its apps.
type Repo struct {
	Deps    workflow.Deps
	Tree    *repotree.Tree
	Helm    helm.Major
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

	// Argo is nil for a values repo. For another repository, it takes the place of the charts and of the history.
	Argo *argoapps.Index
	// Selected holds the apps of Argo that --app names, or nil. File is the value file that --file names, or "".
	Selected []*argoapps.App
	File     string
}

// Close closes the files of the repo.
func (r Repo) Close() {
	r.Argo.Close()
	r.Tree.Close()
}

// App reads the app of a name from the work tree, and loads its chart.
func (r Repo) App(ctx context.Context, name string) (App, error) {
	if r.Argo != nil {
		return r.chartNamed(name)
	}
	files, err := r.regularFiles(ctx)
	if err != nil {
		return App{}, err
	}
	settings, err := r.Tree.Config()
	if err != nil {
		return App{}, err
	}
	settings.Helm = r.Helm
	ids, err := files.Select([]string{name})
	if err != nil {
		return App{}, err
	}
	files.Read = r.reader(ids[0])
	parsed, err := withSizeLimit(files).App(ids[0])
	if err != nil {
		return App{}, err
	}
	a, err := newPlatformApp(parsed, files, r.History)
	if err != nil {
		return App{}, err
	}
	a.Cluster = r.Cluster
	a.Rules = NewRules(settings, r.Schemas, &blame.Repo{Files: files, Charts: r.LocalCharts, Cluster: r.Cluster})
	if err := r.checkValueFiles(a, files.Files); err != nil {
		return App{}, err
	}
	a.Source, a.Chart, err = r.loadChart(ctx, a)
	if err != nil && ctx.Err() == nil && r.ChartOptional {
		r.Deps.Warn("without --charts or --fetch: the chart's defaults are not shown")
		return a, nil
	}
	return a, err
}

// appToEdit reads an app as App does. To save memory, it drops the line and column numbers of the file to edit.
// If that file is large, it also calls the hook r.BeforeLargeEdit.
func (r Repo) appToEdit(ctx context.Context, name string) (App, error) {
	a, err := r.App(ctx, name)
	if err != nil {
		return App{}, err
	}
	if len(a.editable().Text) > largeFile && r.BeforeLargeEdit != nil {
		r.BeforeLargeEdit()
	}
	return a.withoutPositions(), nil
}

// regularFiles returns the files of the work tree that Argo CD can read.
func (r Repo) regularFiles(ctx context.Context) (inventory.Repo, error) {
	all, err := r.Tree.Files(ctx)
	if err != nil {
		return inventory.Repo{}, err
	}
	files := inventory.Repo{Read: r.Tree.Read, Helm: r.Helm}
	for _, file := range all {
		if !file.Irregular {
			files.Files = append(files.Files, file.Path)
		}
	}
	return files, nil
}

// withSizeLimit returns a repo that refuses to read a file above maxListed.
func withSizeLimit(files inventory.Repo) inventory.Repo {
	read := files.Read
	files.Read = func(file string) ([]byte, error) {
		text, err := read(file)
		if len(text) > maxListed {
			return nil, fmt.Errorf("larger than %d MiB, too large to list; validate still checks it", maxListed>>20)
		}
		return text, err
	}
	return files
}

// checkValueFiles warns about a missing value file. It returns an error if --write would create a file that may
// already exist under another name: Argo CD would then sync the app without its overrides.
func (r Repo) checkValueFiles(a App, files []string) error {
	for i, layer := range a.Layers {
		if layer.Document != nil {
			continue
		}
		renamed := repofiles.RenamedValueFile(layer.File, files)
		switch {
		case renamed == "":
			r.Deps.Warn("%s is missing, so Argo CD cannot render the app; run kubectl apl validate", layer.File)
		case r.Writes && i == a.Editable:
			return fmt.Errorf("%s is missing, and %s may hold its overrides; rename that file, or remove it", layer.File, renamed)
		default:
			r.Deps.Warn("%s is missing, so Argo CD cannot render the app; %s is not read: rename it", layer.File, renamed)
		}
	}
	return nil
}

// loadChart returns the source of an app's chart, and the chart. With --skip-charts, it warns and returns a nil chart.
func (r Repo) loadChart(ctx context.Context, a App) (argocd.Source, *chart.Chart, error) {
	const without = "--skip-charts shows only the value files"
	if r.Charts == nil {
		r.Deps.Warn("--skip-charts: the chart's defaults are not shown")
		return argocd.Source{}, nil, nil
	}
	if a.Application == nil {
		return argocd.Source{}, nil, fmt.Errorf("%s has no Application file, so its chart is unknown; %s", a.Name, without)
	}
	source, err := a.Application.ChartSource()
	if err != nil {
		return source, nil, fmt.Errorf("%s: %w; %s", a.Name, err, without)
	}
	for _, field := range inlineValues(source) {
		r.Deps.Warn("helm.%s in the Application wins over these values; run kubectl apl validate", field)
	}
	loaded, err := r.Charts.Chart(ctx, live.ChartSource(source))
	if err != nil {
		return source, nil, fmt.Errorf("the chart of %s: %w: %s; %s", a.Name, err, workflow.NextForChart(err), without)
	}
	if err := loaded.Incomplete(); err != nil {
		r.Deps.Warn("the defaults of subcharts are not shown: %v", err)
	}
	return source, loaded, nil
}

// inlineValues returns the fields of a source's helm section that hold values.
func inlineValues(source argocd.Source) []string {
	holdValues := []string{"values", "valuesObject", "parameters", "fileParameters"}
	return slices.DeleteFunc(source.Inline(), func(field string) bool { return !slices.Contains(holdValues, field) })
}

// readHistory reads the commits that have changed an app.
func (r Repo) readHistory(ctx context.Context, a App) (*history.History, error) {
	clone, err := history.Open(ctx, r.Tree.Dir)
	if err != nil {
		return nil, err
	}
	return clone.Read(ctx, history.RequestFor(a.ID, a.Application, r.Helm))
}
