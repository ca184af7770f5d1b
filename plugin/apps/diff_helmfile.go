package apps

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/check/repotree"
	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/plugin/cli"
)

// addHelmfile adds --helmfile. It starts a program, so it has no default in .apl.yaml, which a change can edit.
func (b *baseFlags) addHelmfile(f cli.Flags) {
	f.Dir(&b.helmfile, "helmfile", "with --base, compute the platform's values in this clone of apl-core")
}

// runPreview runs a preview, with the clone of --helmfile if that is set.
func (o *diffOptions) runPreview(ctx context.Context, repo *source.Repo, request preview.Request) (*result.Report, error) {
	if o.base.helmfile == "" {
		return preview.Run(ctx, repo, request)
	}
	core, err := source.OpenCore(ctx, o.base.helmfile, request.Cluster.APIServer, release.WithStage(o.Streams.During))
	if err != nil {
		return nil, err
	}
	defer core.Close()
	request.Core = core
	return preview.Run(ctx, repo, request)
}

// previewCharts returns the folder of the platform's charts: that of --charts, or else the clone of --helmfile.
func (o *diffOptions) previewCharts() (string, error) {
	if o.base.helmfile != "" {
		if err := repotree.CheckFolder("helmfile", o.base.helmfile); err != nil {
			return "", err
		}
	}
	if o.charts.Dir == "" {
		return o.base.helmfile, nil
	}
	return o.charts.Dir, repotree.CheckFolder("charts", o.charts.Dir)
}
