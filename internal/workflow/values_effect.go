package workflow

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/platform"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// maxPreviewed is the largest custom file, in bytes, whose edit is previewed. The preview holds both sides in memory.
const maxPreviewed = 1 << 20

// previewBase returns the upstream branch if --push would publish earlier commits too, so that the preview covers them.
// Otherwise it returns "". It fails if the checks have read uncommitted changes, which the push would leave out.
func (s *AppValues) previewBase(ctx context.Context, write Write) (string, error) {
	if !write.Push {
		return "", nil
	}
	repo, err := s.deps.Repo()
	if err != nil {
		return "", err
	}
	branch, err := ReadBranch(ctx, repo)
	if err != nil {
		return "", err
	}
	if err := s.checkCommitted(ctx, WorkTree{repo}, branch.Ahead > 0); err != nil || branch.Ahead == 0 {
		return "", err
	}
	s.deps.Warn("the push also publishes %s of this branch, which the effect includes", finding.Count(branch.Ahead, "earlier commit"))
	return "refs/remotes/" + branch.Upstream.Remote + "/" + branch.Upstream.Branch, nil
}

// checkCommitted checks the files that an edit is judged by: those of its app, or of all apps, and the exceptions for
// secrets. Override checks the two files that it writes.
func (s *AppValues) checkCommitted(ctx context.Context, tree WorkTree, allApps bool) error {
	files := []string{layout.ManagedFile(s.App.ID), layout.ApplicationFile(s.App.ID)}
	if allApps {
		all, err := tree.yamlFiles(ctx, "env")
		if err != nil {
			return err
		}
		written := []string{layout.CustomFile(s.App.ID), platform.OverridesFile(s.App.ID)}
		files = slices.DeleteFunc(all, func(file string) bool { return slices.Contains(written, file) })
	}
	now, err := ReadConfig(tree.Repo)
	if err != nil {
		return err
	}
	if len(now.Secrets) > 0 {
		files = append(files, layout.ConfigFile)
	}
	return tree.checkCommitted(files)
}

// effect previews the work tree with a new text of the custom file. If it cannot, the app counts as not compared.
func (s *AppValues) effect(ctx context.Context, request EditRequest, text []byte, base string) (*result.Report, error) {
	unknown := result.App{Name: s.App.ID.String(), File: layout.ApplicationFile(s.App.ID)}
	switch {
	case s.chart == nil:
		return result.Unknown(unknown, result.CauseUnavailable, "its chart was not loaded; pass --charts DIR, or --fetch"), nil
	case max(len(text), len(s.custom)) > maxPreviewed:
		const format = "its custom file is larger than %d MiB; use --write --no-commit, and then kubectl apl diff --base HEAD"
		return result.Unknown(unknown, result.CauseLimit, fmt.Sprintf(format, maxPreviewed>>20)), nil
	}
	report, err := s.previewEdit(ctx, request, text, base)
	if err != nil {
		return result.Unknown(unknown, result.CauseOther, err.Error()), ctx.Err()
	}
	report.Apps = slices.DeleteFunc(report.Apps, func(a result.App) bool { return a.Untouched })
	return report, nil
}

// previewEdit compares all apps, because another one can read the same file.
func (s *AppValues) previewEdit(ctx context.Context, request EditRequest, text []byte, base string) (*result.Report, error) {
	// The app's chart is in the cache by now, so nothing is fetched.
	options := source.Options{Dir: s.request.Tree.Dir, Base: base, MergeBase: base != "", Charts: request.ChartsDir, Cache: request.ChartsCache, Helm: request.Helm}
	file := layout.CustomFile(s.App.ID)
	repo, err := source.OpenEdit(ctx, options, map[string][]byte{file: s.custom}, map[string][]byte{file: text})
	if err != nil {
		return nil, err
	}
	defer repo.Close()
	return preview.Run(ctx, repo, preview.Request{
		Helm: request.Helm, Schemas: s.request.Schemas, Detector: s.detector,
		KubeVersion: cmp.Or(s.request.Target.KubeVersion, BuiltInKubernetes), ClusterVersion: s.request.Target.KubeVersion, APIVersions: s.request.Target.APIVersions,
		Server: &apicheck.Server{}, Manifests: request.Manifests, Worker: s.deps.Worker, KeysChecked: true,
	})
}
