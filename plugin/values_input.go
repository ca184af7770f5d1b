package plugin

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/gate"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repofiles"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxListed limits the size of a value file, in bytes. Tracing every key takes about 100 times that in memory.
const maxListed = 16 << 20

// valuesSubject is the app that the values command works on, with its chart and rules.
type valuesSubject struct {
	dir      string // the values repo
	app      inventory.App
	custom   []byte // the text of the app's custom file
	source   argocd.Source
	chart    *chart.Chart // nil if charts are skipped
	rules    *check.Custom
	repo     *gate.Repo // finds CRDs
	detector *secret.Detector
	hidden   secret.Texts // secrets to hide in addition to those in the parsed files
}

func (o *valuesOptions) read(ctx context.Context, tree *repotree.Tree, name string) (*valuesSubject, error) {
	files, err := tree.Files(ctx)
	if err != nil {
		return nil, err
	}
	config, err := tree.Config()
	if err != nil {
		return nil, err
	}
	config.Helm = o.helm
	repo := inventory.Repo{Read: tree.Read, Helm: o.helm}
	for _, file := range files {
		if !file.Irregular {
			repo.Files = append(repo.Files, file.Path)
		}
	}
	ids, err := repo.Select([]string{name})
	if err != nil {
		return nil, err
	}
	schemas, err := schemaCache(o.schemaDir)
	if err != nil {
		return nil, err
	}
	s := &valuesSubject{dir: tree.Dir, detector: secret.New(), repo: &gate.Repo{Files: repo}}
	s.rules = check.NewCustom(config, s.detector, schemas)
	repo.Read = func(file string) ([]byte, error) {
		text, err := tree.Read(file)
		if len(text) > maxListed {
			return nil, fmt.Errorf("larger than %d MiB, too large to list; validate still checks it", maxListed>>20)
		}
		return text, err
	}
	if s.app, err = repo.App(ids[0]); err != nil {
		return nil, err
	}
	if s.custom, err = customText(tree, layout.CustomFile(ids[0])); err != nil {
		return nil, err
	}
	if err := o.checkValueFiles(s.app, repo.Files); err != nil {
		return nil, err
	}
	err = o.chart(ctx, s)
	// --unset only restores the platform's own value, so it needs a chart only if a flag says where to get one.
	if err != nil && ctx.Err() == nil && o.edits() && !o.sets() && !o.has("charts") && !o.has("fetch") {
		o.warn("without --charts or --fetch: the chart's defaults are not shown")
		return s, nil
	}
	return s, err
}

// checkValueFiles warns about a missing value file. It returns an error if --write would create a custom file that may
// already exist under another name: Argo CD would then sync the app without its overrides.
func (o *valuesOptions) checkValueFiles(a inventory.App, files []string) error {
	docs := []*values.Document{a.Managed, a.Custom}
	for i, file := range []string{layout.ManagedFile(a.ID), layout.CustomFile(a.ID)} {
		if docs[i] != nil {
			continue
		}
		switch other := repofiles.RenamedValueFile(file, files); {
		case other == "":
			o.warn("%s is missing, so Argo CD cannot render the app; run kubectl apl validate", file)
		case o.apply && file == layout.CustomFile(a.ID):
			return fmt.Errorf("%s is missing, and %s may hold its overrides; rename that file, or remove it", file, other)
		default:
			o.warn("%s is missing, so Argo CD cannot render the app; %s is not read: rename it", file, other)
		}
	}
	return nil
}

// chart loads the app's chart. Its defaults are part of the values that templates see.
func (o *valuesOptions) chart(ctx context.Context, s *valuesSubject) (err error) {
	const without = "--skip-charts shows only the value files"
	if o.skipCharts {
		o.warn("--skip-charts: the chart's defaults are not shown")
		return nil
	}
	if s.app.Application == nil {
		return fmt.Errorf("%s has no Application file, so its chart is unknown; %s", s.app.ID, without)
	}
	if s.source, err = s.app.Application.ChartSource(); err != nil {
		return fmt.Errorf("%s: %w; %s", s.app.ID, err, without)
	}
	for _, key := range s.source.Inline() {
		if slices.Contains([]string{"values", "valuesObject", "parameters", "fileParameters"}, key) {
			o.warn("helm.%s in the Application wins over these values; run kubectl apl validate", key)
		}
	}
	charts, err := o.charts.withOffer()
	if err != nil {
		return err
	}
	s.chart, err = charts.Chart(ctx, live.ChartSource(s.source))
	s.repo.Charts = charts.cache // The charts of other apps only have CRDs to add, which is not worth a question.
	if err != nil {
		return fmt.Errorf("the chart of %s: %w: %s; %s", s.app.ID, err, workflow.NextForChart(err), without)
	}
	if err := s.chart.Incomplete(); err != nil {
		o.warn("the defaults of subcharts are not shown: %v", err)
	}
	return nil
}
