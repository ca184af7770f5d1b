// Package overrides has the work of the commands values, edit and get --overrides: it reads the values of an app, checks
// and previews an edit of its custom file, and writes that. It is apart from package workflow, so that apl-controller
// does not link the preview.
package overrides

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/assess/blame"
	"github.com/kubectl-apl/kubectl-apl/internal/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repofiles"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/config"
	"github.com/kubectl-apl/kubectl-apl/pkg/gitrepo"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxListed limits the size of a value file, in bytes. Tracing every key takes about 100 times that in memory.
const maxListed = 16 << 20

// ValuesRequest is the input of ReadValues.
type ValuesRequest struct {
	Tree *repotree.Tree
	// App is any of the app's names.
	App     string
	Helm    helm.Major
	Schemas *schema.Cache
	// Cluster is what is known of the cluster that an edit is checked for.
	Cluster facts.Cluster
	// Charts loads the app's chart. If it is nil, the values are those of the value files.
	Charts check.Charts
	// LocalCharts loads the charts of other apps. They only have CRDs to add, which is not worth a question.
	LocalCharts check.Charts
	// ChartsDir and ChartsCache are the folders in which the preview looks for charts.
	ChartsDir, ChartsCache string
	// History returns the history of the tree, or nil.
	History func() *filelog.Log
	// ChartOptional makes a chart that cannot be loaded a warning.
	ChartOptional bool
	// Writes is true if the custom file is going to be written.
	Writes bool
	// Head is the clone to which an edit is going to be committed, or nil.
	Head *gitrepo.Repo
}

// AppValues holds the values of one app, with its chart and rules. An edit uses it up.
type AppValues struct {
	// allowsImmutable is AllowImmutable of the edit that is judged.
	allowsImmutable bool

	App inventory.App

	deps     workflow.Deps
	request  ValuesRequest
	custom   []byte // the text of the app's custom file
	choices  []byte // the text of its overrides.yaml, once it is edited
	managed  []byte // the text of its managed file, once it is edited
	source   argocd.Source
	chart    *chart.Chart // nil if charts are skipped
	rules    *check.Custom
	repo     *blame.Repo // finds CRDs
	config   *config.Config
	valid    *validEdit // set once an edit has passed the checks that need no render
	detector *secret.Detector
	hidden   secret.Texts    // secrets to hide in addition to those in the parsed files
	written  map[string]bool // the values that look generated, and that the app had before an edit
}

// ReadValues reads an app's files from the work tree, and loads its chart.
func ReadValues(ctx context.Context, deps workflow.Deps, request ValuesRequest) (*AppValues, error) {
	tree := request.Tree
	files, err := tree.Files(ctx)
	if err != nil {
		return nil, err
	}
	settings, err := tree.Config()
	if err != nil {
		return nil, err
	}
	settings.Helm = request.Helm
	repo := inventory.Repo{Read: tree.Read, Helm: request.Helm}
	for _, file := range files {
		if !file.Irregular {
			repo.Files = append(repo.Files, file.Path)
		}
	}
	ids, err := repo.Select([]string{request.App})
	if err != nil {
		return nil, err
	}
	s := &AppValues{deps: deps, request: request, config: settings, detector: secret.New()}
	s.repo = &blame.Repo{Files: repo, Charts: request.LocalCharts, KubeVersion: request.Cluster.KubeVersion, APIVersions: request.Cluster.APIVersions}
	s.rules = check.NewCustom(settings, s.detector, request.Schemas)
	read := request.reader(ids[0])
	s.repo.Files.Read = read
	repo.Read = func(file string) ([]byte, error) {
		text, err := read(file)
		if len(text) > maxListed {
			return nil, fmt.Errorf("larger than %d MiB, too large to list; validate still checks it", maxListed>>20)
		}
		return text, err
	}
	if s.App, err = repo.App(ids[0]); err != nil {
		return nil, err
	}
	if s.custom, err = customText(read, layout.CustomFile(ids[0])); err != nil {
		return nil, err
	}
	if err := s.checkValueFiles(repo.Files); err != nil {
		return nil, err
	}
	err = s.loadChart(ctx)
	if err != nil && ctx.Err() == nil && request.ChartOptional {
		s.deps.Warn("without --charts or --fetch: the chart's defaults are not shown")
		return s, nil
	}
	return s, err
}

// checkValueFiles warns about a missing value file. It returns an error if --write would create a custom file that may
// already exist under another name: Argo CD would then sync the app without its overrides.
func (s *AppValues) checkValueFiles(files []string) error {
	a := s.App
	docs := []*values.Document{a.Managed, a.Custom}
	for i, file := range []string{layout.ManagedFile(a.ID), layout.CustomFile(a.ID)} {
		if docs[i] != nil {
			continue
		}
		switch other := repofiles.RenamedValueFile(file, files); {
		case other == "":
			s.deps.Warn("%s is missing, so Argo CD cannot render the app; run kubectl apl validate", file)
		case s.request.Writes && file == layout.CustomFile(a.ID):
			return fmt.Errorf("%s is missing, and %s may hold its overrides; rename that file, or remove it", file, other)
		default:
			s.deps.Warn("%s is missing, so Argo CD cannot render the app; %s is not read: rename it", file, other)
		}
	}
	return nil
}

// loadChart loads the app's chart. Its defaults are part of the values that templates see.
func (s *AppValues) loadChart(ctx context.Context) (err error) {
	const without = "--skip-charts shows only the value files"
	if s.request.Charts == nil {
		s.deps.Warn("--skip-charts: the chart's defaults are not shown")
		return nil
	}
	if s.App.Application == nil {
		return fmt.Errorf("%s has no Application file, so its chart is unknown; %s", s.App.ID, without)
	}
	if s.source, err = s.App.Application.ChartSource(); err != nil {
		return fmt.Errorf("%s: %w; %s", s.App.ID, err, without)
	}
	for _, key := range s.inlineValues() {
		s.deps.Warn("helm.%s in the Application wins over these values; run kubectl apl validate", key)
	}
	s.chart, err = s.request.Charts.Chart(ctx, live.ChartSource(s.source))
	if err != nil {
		return fmt.Errorf("the chart of %s: %w: %s; %s", s.App.ID, err, workflow.NextForChart(err), without)
	}
	if err := s.chart.Incomplete(); err != nil {
		s.deps.Warn("the defaults of subcharts are not shown: %v", err)
	}
	return nil
}

// inlineValues returns the fields of the Application's helm section that hold values.
func (s *AppValues) inlineValues() []string {
	return slices.DeleteFunc(s.source.Inline(), func(key string) bool {
		return !slices.Contains([]string{"values", "valuesObject", "parameters", "fileParameters"}, key)
	})
}

// customText returns the text of the app's custom file, or the header of a new file if it does not exist.
func customText(read func(file string) ([]byte, error), file string) ([]byte, error) {
	text, err := read(file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return valuefile.Custom(nil), nil
	case err != nil:
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	return text, nil
}

// CustomSize returns the size of the custom file in bytes.
func (s *AppValues) CustomSize() int { return len(s.custom) }

// Effective returns the values that the app's templates see.
func (s *AppValues) Effective() (map[string]any, error) {
	if s.chart == nil {
		return s.App.User(), nil
	}
	return s.chart.Effective(s.App.User())
}

// Paths returns the paths of the effective values, which also lead into lists. It leaves out those that have a secret.
func (s *AppValues) Paths() (paths []merge.Path, err error) {
	tree, err := s.Effective()
	if err != nil {
		return nil, err
	}
	for _, leaf := range itempath.Leaves(tree, nil) {
		if itempath.String(itempath.Mask(leaf.Path, s.detector.MaskPath)) == itempath.String(leaf.Path) {
			paths = append(paths, leaf.Path)
		}
	}
	return paths, nil
}
