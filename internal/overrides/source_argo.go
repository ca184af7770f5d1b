package overrides

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/editor"
	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/export"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// argoSource is the Source of an Argo CD repository that is no values repo. Its apps come from the preview's graph.
type argoSource struct {
	index *argoapps.Index
	// apps holds the apps that --app leaves to choose from.
	apps  []*argoapps.App
	byRef map[Ref]*argoapps.App
}

// NewArgoSource returns the Source of any Argo CD repository. It takes over the index, which Repo.Close closes.
func NewArgoSource(index *argoapps.Index) Source {
	s := argoSource{index: index, apps: index.Apps, byRef: map[Ref]*argoapps.App{}}
	for _, a := range slices.Concat(index.Apps, argoapps.ChartsAmong(index.Apps...)) {
		s.byRef[refOfApp(a)] = a
	}
	return s
}

// ListSources describes the apps that some names fit, or all, in a repository with the Source of NewArgoSource.
func ListSources(r Repo, names []string, namespace string) (*argoapps.List, error) {
	s, _ := r.Source.(argoSource)
	apps, err := s.list(names, namespace)
	return argoapps.ListApps(apps), err
}

// List implements Source.
func (s argoSource) List(names []string, namespace string) ([]Ref, error) {
	apps, err := s.list(names, namespace)
	return refsOfApps(apps), err
}

func (s argoSource) list(names []string, namespace string) ([]*argoapps.App, error) {
	apps, err := argoapps.Named(s.apps, names)
	if err != nil || namespace == "" {
		return apps, err
	}
	return group.Where(apps, func(a *argoapps.App) bool { return a.Namespace() == namespace }), nil
}

func refOfApp(a *argoapps.App) Ref {
	return Ref{Name: a.Name, Application: a.Pair.Name(), Namespace: a.Namespace(), isChart: a.IsChart()}
}

func refsOfApps(apps []*argoapps.App) (refs []Ref) {
	for _, a := range apps {
		refs = append(refs, refOfApp(a))
	}
	return refs
}

// Deployed implements Source.
func (s argoSource) Deployed() []Ref { return refsOfApps(s.apps) }

// IsApp implements Source.
func (s argoSource) IsApp(name string) bool { return len(argoapps.Matching(s.apps, name)) > 0 }

// Named implements Source.
func (s argoSource) Named(name, _ string) ([]Ref, error) {
	selected, err := argoapps.Select(s.apps, []string{name})
	return refsOfApps(selected), err
}

func (s argoSource) charts(name string) ([]Ref, error) {
	charts, err := argoapps.Charts(s.apps, name)
	return refsOfApps(charts), err
}

func (s argoSource) only(refs []Ref) Source {
	s.apps = group.Where(s.apps, func(a *argoapps.App) bool { return slices.Contains(refs, refOfApp(a)) })
	return s
}

// Similar implements Source.
func (s argoSource) Similar(name string) string {
	return phrase.Suggest(name, argoapps.ApplicationNames(s.apps))
}

// Likeliest implements Source. No app is likelier, because each environment can have the object under any release name, and
// the first that is found need not be the one that is meant.
func (argoSource) Likeliest(_, _ string) [][]Ref { return nil }

// Export implements Source.
func (argoSource) Export(ctx context.Context, _ Repo, a App, id manifest.ID) ([]export.App, error) {
	return a.Argo.Export(ctx, id)
}

// searchKeys takes the merged values of an app's layers for its custom ones.
func (s argoSource) searchKeys(ctx context.Context, r Repo, query editor.Query) (*editor.KeyList, error) {
	charts := argoapps.ChartsAmong(s.apps...)
	if len(query.Apps) > 0 {
		charts = group.Where(charts, func(a *argoapps.App) bool { return slices.Contains(query.Apps, a.Name) })
	}
	result := editor.NewKeyList(query)
	for _, source := range charts {
		a, err := r.loadArgoApp(source)
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		if err != nil {
			cause := strings.TrimPrefix(err.Error(), source.Name+": ")
			result.Findings = append(result.Findings, finding.Finding{Rule: check.RuleChart, Severity: finding.Error, App: source.Name, Message: cause})
			continue
		}
		searched := a.searchedForSecrets()
		result.Add(ctx, editor.Loaded{Name: a.Name, App: inventory.App{Custom: searched.Custom}, Searched: searched, Release: a.Release().Input}, query)
	}
	result.Sort()
	return result, nil
}

// preview also has the objects of each edited app recorded, because a generator or a parent chart can read an edited file too.
func (s argoSource) preview(ctx context.Context, _ Repo, edits []*EditResult, _ bool) (source.Options, preview.Request) {
	request := s.index.Request
	request.LongNames = true
	request.Inspect = func(pairs []*graph.Pair) {
		for _, edited := range edits {
			if texts, isRendered := edited.before.Argo.ObjectsAmong(ctx, pairs); isRendered && edited.Previewed == nil {
				edited.Previewed = texts
			}
		}
	}
	return s.index.Options, request
}

func (argoSource) isListedAs(a App, entry result.App) bool { return entry.Name == a.Argo.Pair.Name() }

func (argoSource) uncommitted(a App) []string { return a.Argo.Uncommitted() }

func (s argoSource) uncommittedOfAll(context.Context, workflow.WorkTree) (files []string, _ error) {
	for _, a := range s.index.Apps {
		files = append(files, a.Uncommitted()...)
	}
	slices.Sort(files)
	return slices.Compact(files), nil
}

func (s argoSource) close() { s.index.Close() }
