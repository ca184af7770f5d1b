package plugin

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// maxPreviewed is the largest custom file, in bytes, whose edit is previewed. The preview holds both sides in memory.
const maxPreviewed = 1 << 20

// previewBase returns the upstream branch if --push would publish earlier commits too, so that the preview covers them.
// Otherwise it returns "".
func (o *valuesOptions) previewBase(ctx context.Context) (string, error) {
	if !o.push {
		return "", nil
	}
	repo, err := o.openRepo()
	if err != nil {
		return "", err
	}
	branch, err := workflow.ReadBranch(ctx, repo)
	if err != nil || branch.Ahead == 0 {
		return "", err
	}
	o.warn("the push also publishes %s of this branch, which the effect includes", finding.Count(branch.Ahead, "earlier commit"))
	return "refs/remotes/" + branch.Upstream.Remote + "/" + branch.Upstream.Branch, nil
}

// effect previews the work tree with a new text of the custom file. If it cannot, the app counts as not compared.
func (o *valuesOptions) effect(ctx context.Context, s *valuesSubject, text []byte, base string) (*preview.Report, error) {
	unknown := preview.App{Name: s.app.ID.String(), File: layout.ApplicationFile(s.app.ID)}
	switch {
	case s.chart == nil:
		return preview.Unknown(unknown, preview.CauseUnavailable, "its chart was not loaded; pass --charts DIR, or --fetch"), nil
	case max(len(text), len(s.custom)) > maxPreviewed:
		const format = "its custom file is larger than %d MiB; use --write --no-commit, and then kubectl apl diff --base HEAD"
		return preview.Unknown(unknown, preview.CauseLimit, fmt.Sprintf(format, maxPreviewed>>20)), nil
	}
	result, err := o.previewEdit(ctx, s, text, base)
	if err != nil {
		return preview.Unknown(unknown, preview.CauseOther, err.Error()), ctx.Err()
	}
	result.Apps = slices.DeleteFunc(result.Apps, func(a preview.App) bool { return a.Untouched })
	return result, nil
}

// previewEdit compares all apps, because another one can read the same file.
func (o *valuesOptions) previewEdit(ctx context.Context, s *valuesSubject, text []byte, base string) (*preview.Report, error) {
	schemas, err := schemaCache(o.schemaDir)
	if err != nil {
		return nil, err
	}
	// The app's chart is in the cache by now, so nothing is fetched.
	options := source.Options{Dir: s.dir, Base: base, MergeBase: base != "", Charts: o.charts.dir, Cache: o.charts.cacheDir(), Helm: o.helm}
	repo, err := source.OpenEdit(ctx, options, layout.CustomFile(s.app.ID), s.custom, text)
	if err != nil {
		return nil, err
	}
	defer repo.Close()
	return preview.Run(ctx, repo, preview.Request{
		Helm: o.helm, Schemas: schemas, Detector: s.detector, KubeVersion: workflow.BuiltInKubernetes,
		Server: &apicheck.Server{}, Manifests: o.view().Wide,
	})
}
