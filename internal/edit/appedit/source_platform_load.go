package appedit

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// Load implements Source.
func (s platformSource) Load(ctx context.Context, r Repo, ref Ref) (App, error) {
	files, err := s.regular.Try(r.Helm, func() (inventory.Repo, error) { return r.regularFiles(ctx) })
	if err != nil {
		return App{}, err
	}
	settings, err := r.Tree.Config()
	if err != nil {
		return App{}, err
	}
	settings.Helm = r.Helm
	id, err := s.idOf(ref, files)
	if err != nil {
		return App{}, err
	}
	files.Read = r.reader(id)
	parsed, err := withSizeLimit(files).App(id)
	if err != nil {
		return App{}, err
	}
	a, err := newPlatformApp(parsed, files, r.History)
	if err != nil {
		return App{}, err
	}
	a.Cluster = r.Cluster
	a.Rules = NewRules(settings, r.Schemas, &cause.Repo{Files: files, Charts: r.LocalCharts, Cluster: r.Cluster})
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

// idOf returns the app of a name. It parses the paths of all files only if that is not the full name of an app among them.
func (s platformSource) idOf(ref Ref, files inventory.Repo) (app.ID, error) {
	if id, isKnown := s.byName[ref.Name]; isKnown && slices.Contains(files.Files, layout.CustomFile(id)) {
		return id, nil
	}
	ids, err := files.Select([]string{ref.Name})
	if err != nil {
		return app.ID{}, err
	}
	return ids[0], nil
}

// maxListed limits the size of a value file, in bytes. Tracing every key takes about 100 times that in memory.
const maxListed = 16 << 20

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
		renamed := inventory.RenamedValueFile(layer.File, files)
		switch {
		case renamed == "":
			r.Deps.Warn("%s is missing, so Argo CD cannot render the app; run %s", layer.File, finding.Command("kubectl apl validate"))
		case r.Writes && i == customLayer:
			return fmt.Errorf("%s is missing, and %s may hold its overrides; rename that file, or remove it", layer.File, renamed)
		default:
			r.Deps.Warn("%s is missing, so Argo CD cannot render the app; %s is not read: rename it", layer.File, renamed)
		}
	}
	return nil
}

// loadChart returns the source of an app's chart, and the chart. With --skip-charts, it warns and returns a nil chart.
func (r Repo) loadChart(ctx context.Context, a App) (argocd.Source, *chart.Chart, error) {
	without := "see only its value files: " + finding.Command("kubectl apl values", a.Name, "--skip-charts")
	if r.Charts == nil {
		r.Deps.Warn("--skip-charts: the chart's defaults are not shown")
		return argocd.Source{}, nil, nil
	}
	if a.Application == nil {
		return argocd.Source{}, nil, finding.Errorf("%s has no Application file, so its chart is unknown; %s", a.Name, without)
	}
	source, err := a.Application.ChartSource()
	if err != nil {
		return source, nil, finding.Errorf("%s: %w; %s", a.Name, err, without)
	}
	for _, field := range render.InlineValues(source) {
		r.Deps.Warn("helm.%s in the Application overrides these values; run %s", field, finding.Command("kubectl apl validate"))
	}
	loaded, err := r.Charts.Chart(ctx, live.ChartSource(source))
	if errors.Is(err, chart.ErrOffline) {
		return source, nil, finding.Errorf("the chart of %s is missing: it is %w, and not in --charts; %s", a.Name, chart.ErrOffline, move.FetchCharts())
	}
	if err != nil {
		return source, nil, finding.Errorf("the chart of %s: %w; %s", a.Name, err, move.NextForChart(err))
	}
	if err := loaded.Incomplete(); err != nil {
		r.Deps.Warn("the defaults of subcharts are not shown: %v", err)
	}
	return source, loaded, nil
}
