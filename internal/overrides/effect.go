package overrides

import (
	"context"
	"fmt"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/platform"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// maxPreviewed is the largest custom file, in bytes, whose edit is previewed. The preview holds both sides in memory.
const maxPreviewed = 1 << 20

// previewBase returns the upstream branch if --push would publish earlier commits too, so that the preview covers them.
// Otherwise it returns "". It fails if the checks have read uncommitted changes, which the push would leave out.
func (e *Edits) previewBase(ctx context.Context, write workflow.Write) (string, error) {
	if !write.Push {
		return "", nil
	}
	deps := e.Apps[0].of.deps
	repo, err := deps.Repo()
	if err != nil {
		return "", err
	}
	branch, err := workflow.ReadBranch(ctx, repo)
	if err != nil {
		return "", err
	}
	if err := e.checkCommitted(ctx, workflow.WorkTree{Repo: repo}, branch.Ahead > 0); err != nil || branch.Ahead == 0 {
		return "", err
	}
	deps.Warn("the push also publishes %s of this branch, which the effect includes", finding.Count(branch.Ahead, "earlier commit"))
	return "refs/remotes/" + branch.Upstream.Remote + "/" + branch.Upstream.Branch, nil
}

// checkCommitted checks the files that an edit is judged by: those of its apps, or of all apps, and the exceptions for
// secrets. Override checks the files that it writes.
func (e *Edits) checkCommitted(ctx context.Context, tree workflow.WorkTree, allApps bool) error {
	var files, written []string
	for _, a := range e.Override.Apps {
		files = append(files, layout.ApplicationFile(a.App))
		written = append(written, layout.CustomFile(a.App), platform.OverridesFile(a.App))
		if a.Managed.differ() {
			written = append(written, layout.ManagedFile(a.App))
		} else {
			files = append(files, layout.ManagedFile(a.App))
		}
	}
	if allApps {
		all, err := tree.YAMLFiles(ctx, "env")
		if err != nil {
			return err
		}
		files = slices.DeleteFunc(all, func(file string) bool { return slices.Contains(written, file) })
	}
	now, err := workflow.ReadConfig(tree.Repo)
	if err != nil {
		return err
	}
	if len(now.Secrets) > 0 {
		files = append(files, layout.ConfigFile)
	}
	return tree.CheckCommitted(files)
}

// effect previews the work tree with the new texts of the custom files. If it cannot, an app counts as not compared.
func (e *Edits) effect(ctx context.Context, request EditRequest, base string) (*result.Report, error) {
	unknown := func(a *EditResult, cause result.Cause, reason string) *result.Report {
		return result.Unknown(result.App{Name: a.App, File: layout.ApplicationFile(a.files.App)}, cause, reason)
	}
	for _, a := range e.Apps {
		switch {
		case a.of.chart == nil:
			return unknown(a, result.CauseUnavailable, "its chart was not loaded; pass --charts DIR, or --fetch"), nil
		case max(len(a.files.Custom.Before), len(a.files.Custom.After)) > maxPreviewed:
			const format = "its custom file is larger than %d MiB; use --write --no-commit, and then kubectl apl diff --base HEAD"
			return unknown(a, result.CauseLimit, fmt.Sprintf(format, maxPreviewed>>20)), nil
		}
	}
	report, err := e.compare(ctx, request, base)
	if err != nil {
		return unknown(e.Apps[0], result.CauseOther, err.Error()), ctx.Err()
	}
	report.Apps = slices.DeleteFunc(report.Apps, func(a result.App) bool { return a.Untouched })
	return report, nil
}

// compare compares all apps, because another one can read the same file.
func (e *Edits) compare(ctx context.Context, request EditRequest, base string) (*result.Report, error) {
	before, after := map[string][]byte{}, map[string][]byte{}
	for _, a := range e.Override.Apps {
		before[layout.CustomFile(a.App)] = a.Custom.Before
		after[layout.CustomFile(a.App)] = a.Custom.After
		for file, texts := range map[string]Texts{platform.OverridesFile(a.App): a.Choices, layout.ManagedFile(a.App): a.Managed} {
			if texts.differ() {
				before[file] = texts.Before
				after[file] = texts.After
			}
		}
	}
	s := e.Apps[0].of
	// The charts of the apps are in the cache by now, so nothing is fetched.
	options := source.Options{Dir: s.request.Tree.Dir, Base: base, MergeBase: base != "", Charts: s.request.ChartsDir, Cache: s.request.ChartsCache}
	repo, err := source.OpenEdit(ctx, options, before, after)
	if err != nil {
		return nil, err
	}
	defer repo.Close()
	return preview.Run(ctx, repo, preview.Request{
		Cluster: s.request.Cluster, Helm: request.Helm, Schemas: s.request.Schemas, Detector: s.detector,
		Server: &apicheck.Server{}, Manifests: request.Manifests, Worker: s.deps.Worker, KeysChecked: true,
		History:    sync.OnceValue(s.request.History),
		MayDeclare: func(a *argocd.Application) bool { return base != "" || e.names(a) },
	})
}

// names reports whether an Application is one of the edited apps. What the chart of another owns reads no custom file.
func (e *Edits) names(a *argocd.Application) bool {
	return slices.ContainsFunc(e.Override.Apps, func(edited AppFiles) bool { return edited.App.Name() == a.Name() })
}
