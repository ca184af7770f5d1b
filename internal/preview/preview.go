// Package preview shows what a change to an Argo CD repository does, without a cluster. It finds the Applications of a
// git revision and of the work tree, renders those whose inputs differ, and compares their objects.
package preview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/appset"
	"github.com/kubectl-apl/kubectl-apl/internal/helm"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/text/suggest"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/compare"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
)

type object = map[string]any

// Request selects the apps and the options for rendering them.
type Request struct {
	// Apps holds names of Applications, ApplicationSets or releases. If it is empty, all apps are compared.
	Apps []string
	// Outside holds Applications that are not in git, by the file that has them. They count for both sides.
	Outside     map[string][]*argocd.Application
	Helm        helm.Major
	KubeVersion string
	APIVersions []string
	Schemas     *schema.Cache
	Detector    *secret.Detector
	Progress    func(done, total int) // may be nil; calls never overlap
	// Ignored reports whether the base's .apl.yaml keeps a file from being listed as unowned. The path starts at the
	// top of the work tree. It may be nil.
	Ignored func(path string) bool
	// ArgoNamespace is the namespace of Argo CD, or "" if the user did not name it.
	ArgoNamespace string
}

type run struct {
	Request
	repo   *source.Repo
	parsed map[string][]declared // by path and digest, so that a file which both sides share is parsed once
}

// Run compares the two sides of a repo. What cannot be read or rendered is part of the report, not an error.
func Run(ctx context.Context, repo *source.Repo, request Request) (*Report, error) {
	r := &run{Request: request, repo: repo, parsed: map[string][]declared{}}
	base := r.find(ctx, repo.Base) // first, because only the base decides which hosts get credentials
	pairs, err := r.selected(pairUp(base, r.find(ctx, repo.Work)))
	if err = cmp.Or(ctx.Err(), err); err != nil {
		return nil, err
	}
	report := &Report{APIVersion: compare.APIVersion, Kind: "ChangeReport", Base: repo.Commit, Helm: r.Helm.Version(), KubeVersion: r.KubeVersion, Apps: []App{}}
	report.Behind = repo.Behind
	var (
		group errgroup.Group
		lock  sync.Mutex
	)
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, p := range pairs {
		group.Go(func() error {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			app := r.compare(ctx, p)
			lock.Lock()
			defer lock.Unlock()
			if app == nil {
				report.Unchanged++
			} else {
				report.Apps = append(report.Apps, *app)
			}
			if r.Progress != nil {
				r.Progress(report.Unchanged+len(report.Apps), len(pairs))
			}
			return ctx.Err() // an interrupted render is no failure of the app
		})
	}
	err = group.Wait()
	slices.SortFunc(report.Apps, func(a, b App) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
	})
	return report, err
}

// selected returns the pairs that the request names. It returns an error for an unknown name or a repo without apps.
func (r *run) selected(pairs []pair) ([]pair, error) {
	if len(pairs) == 0 {
		return nil, fmt.Errorf("%s has no Argo CD Application or ApplicationSet; pass the clone that has them with --repo", r.repo.Root)
	}
	if len(r.Apps) == 0 {
		return pairs, nil
	}
	known := map[string]bool{}
	pairs = slices.DeleteFunc(pairs, func(p pair) bool {
		wanted := false
		for _, name := range append(p.before.names(), p.after.names()...) {
			known[name], wanted = true, wanted || slices.Contains(r.Apps, name)
		}
		return !wanted
	})
	for _, name := range r.Apps {
		if !known[name] || name == "" {
			return nil, fmt.Errorf("no Application is named %q%s", name, suggest.Word(name, slices.Sorted(maps.Keys(known))))
		}
	}
	return pairs, nil
}

// unsupportedError is the reason why we cannot render something that Argo CD can.
type unsupportedError string

func (e unsupportedError) Error() string { return string(e) }

// skipped reports whether err leaves an app not compared. After any other error, Argo CD would fail too.
func skipped(err error) bool {
	_, unsupported := errors.AsType[unsupportedError](err)
	return unsupported || errors.Is(err, source.ErrUnavailable) || errors.Is(err, appset.ErrUnsupported)
}
