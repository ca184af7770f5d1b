package migrate

import (
	"context"
	"errors"
	"io/fs"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
)

// readLive reads the live values. It returns an error only if the cluster cannot be reached.
func (d *decision) readLive(ctx context.Context) error {
	places := live.Places{Application: d.source, Other: d.warnChartNote, Beside: func(l *chart.Located) {
		d.warnChartNote(l)
		d.checkOverrides(l)
	}}
	if d.in.Charts != nil {
		places.Charts = cachedCharts{d.planner}
	}
	reader := live.Reader{
		Application: d.source, ID: d.id, Add: d.add, Releases: d.in.Releases, Chart: d.localChart, Helm: d.helm,
		File: func(ctx context.Context, f argocd.ValueFile) (data []byte, from string, err error) {
			if !d.inValuesRepo(f.Source) {
				return places.File(ctx, f)
			}
			data, found, err := d.in.Repo.HeadFile(f.Path)
			if err == nil && !found {
				err = fs.ErrNotExist
			}
			return data, "in the values repo, at HEAD", err
		},
	}
	doc, err := reader.Values(ctx)
	var unreadable live.UnreadableError
	switch {
	case errors.Is(err, live.ErrInRepo):
		d.block("values-repo-other", "the Application reads its values from another repo or revision",
			"set --values-repo-url and --values-revision to match")
		return nil
	case errors.As(err, &unreadable):
		d.unreadable(unreadable.Unwrap(), "fix the live values")
		return nil
	}
	d.live = doc
	return err
}

// cachedCharts locates each chart source once for all apps.
type cachedCharts struct{ *planner }

// Local implements live.Charts.
func (o cachedCharts) Local(source chart.Source) bool { return o.in.Charts.Local(source) }

// Locate implements live.Charts.
func (o cachedCharts) Locate(ctx context.Context, source chart.Source) (*chart.Located, error) {
	return o.locate(ctx, source)
}

// Repo implements live.Charts.
func (o cachedCharts) Repo(ctx context.Context, source chart.Source) (*chart.Located, error) {
	return o.in.Charts.Repo(ctx, source)
}

// localChart loads the app's chart if it is expected in the local charts folder, and returns nil otherwise.
func (d *decision) localChart(ctx context.Context) *chart.Chart {
	source, err := d.source.ChartSource()
	if err != nil || d.in.Charts == nil || !d.in.Charts.Local(live.ChartSource(source)) {
		return nil
	}
	return d.chart(ctx)
}

// inValuesRepo reports whether a source is the values repo, at the revision that migrated Applications refer to.
func (d *decision) inValuesRepo(s argocd.Source) bool {
	return s.Chart == "" && argocd.SameRepo(s.RepoURL, d.form.ValuesRepoURL) && argocd.SameRevision(s.TargetRevision, d.form.ValuesRevision)
}
