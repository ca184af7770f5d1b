package appedit

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/ideschema"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/preview"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// argoSource is the Source of an Argo CD repository that is no values repo. Its apps come from the preview's map.
type argoSource struct {
	index *argoapps.Index
	// chosen holds the apps of --app. It is nil without that flag.
	chosen []*argoapps.App
}

// NewArgoSource returns the Source of any Argo CD repository. It takes over the index, which Repo.Close closes.
func NewArgoSource(index *argoapps.Index) Source { return argoSource{index: index} }

// apps returns the chosen apps, or else the known ones.
func (s argoSource) apps() []*argoapps.App {
	if s.chosen != nil {
		return s.chosen
	}
	return s.index.Apps
}

// appsFor returns the apps among which a name or a pattern chooses.
func (s argoSource) appsFor(name string) []*argoapps.App {
	if s.chosen != nil {
		return s.chosen
	}
	return s.index.AppsFor(name)
}

// ListSources describes the apps that some names fit, or all, in a repository with the Source of NewArgoSource.
func ListSources(r Repo, names []string, namespace string) (*argoapps.List, error) {
	s, _ := r.Source.(argoSource)
	apps, err := s.list(names, namespace)
	list := argoapps.ListApps(apps)
	var named []*argoapps.App
	for _, name := range names {
		named = append(named, argoapps.Matching(s.apps(), name)...)
	}
	list.AddSets(inNamespace(byName(named), namespace))
	if len(names) == 0 && s.chosen == nil {
		isInNamespace := func(item argoapps.Listed) bool { return namespace == "" || item.Namespace == namespace }
		list.Assumed = group.Where(s.index.ListOthers(), isInNamespace)
		list.Unparsed = s.index.Unparsed()
	}
	return list, err
}

// List implements Source. A set without known apps gives way to those that are assumed for it.
func (s argoSource) List(names []string, namespace string) ([]Ref, error) {
	if len(names) == 0 {
		names = []string{"*"}
	}
	apps, err := s.list(names, namespace)
	return refsOfApps(apps), err
}

func (s argoSource) list(names []string, namespace string) (apps []*argoapps.App, err error) {
	if len(names) == 0 {
		apps = s.apps()
	}
	for _, name := range names {
		named, err := argoapps.Named(s.appsFor(name), name)
		if err != nil {
			return nil, err
		}
		apps = append(apps, named...)
	}
	return inNamespace(byName(apps), namespace), nil
}

// inNamespace returns the apps whose destination is a namespace, or all if that is "".
func inNamespace(apps []*argoapps.App, namespace string) []*argoapps.App {
	return group.Where(apps, func(a *argoapps.App) bool { return namespace == "" || a.Namespace() == namespace })
}

// byName returns some apps sorted by their names, each once.
func byName(apps []*argoapps.App) []*argoapps.App {
	return slices.SortedStableFunc(slices.Values(group.Once(apps)), func(a, b *argoapps.App) int { return strings.Compare(a.Name, b.Name) })
}

func refOfApp(a *argoapps.App) Ref {
	return Ref{Name: a.Name, Application: a.Pair.Name(), Namespace: a.Namespace(), argo: a}
}

func refsOfApps(apps []*argoapps.App) (refs []Ref) {
	for _, a := range apps {
		refs = append(refs, refOfApp(a))
	}
	return refs
}

// Deployed implements Source.
func (s argoSource) Deployed() []Ref { return refsOfApps(s.apps()) }

// Others implements Source.
func (s argoSource) Others(object string) []Ref {
	if s.chosen != nil {
		return nil
	}
	return refsOfApps(s.index.Others(object))
}

// Readers implements Source.
func (s argoSource) Readers(file string) []Ref { return refsOfApps(s.index.ReadersOf(file)) }

// IsApp implements Source. The name of an assumed app counts only if it is a path, since a folder often has the name of a workload.
func (s argoSource) IsApp(name string) bool {
	if len(argoapps.Matching(s.apps(), name)) > 0 {
		return true
	}
	mayBeAssumed := strings.ContainsAny(name, "/@") && !workload.ParseName(name).HasBuiltInKind()
	return mayBeAssumed && len(argoapps.Matching(s.appsFor(name), name)) > 0
}

// Named implements Source.
func (s argoSource) Named(name, _ string) ([]Ref, error) {
	selected, err := argoapps.Select(s.appsFor(name), name)
	return refsOfApps(selected), err
}

func (s argoSource) charts(name string) ([]Ref, error) {
	charts, err := argoapps.Charts(s.appsFor(name), name)
	return refsOfApps(charts), err
}

func (s argoSource) only(refs []Ref) Source {
	var chosen []*argoapps.App
	for _, ref := range refs {
		chosen = append(chosen, ref.argo)
	}
	s.chosen = byName(chosen)
	return s
}

// Similar implements Source.
func (s argoSource) Similar(name string) string {
	return phrase.Suggest(name, argoapps.ApplicationNames(s.apps()))
}

// Likeliest implements Source. No app is likelier, because each environment can have the object under any release name, and
// the first that is found need not be the one that is meant.
func (argoSource) Likeliest(_, _ string) [][]Ref { return nil }

// Export implements Source.
func (argoSource) Export(ctx context.Context, _ Repo, a App, ids []manifest.ID) ([]output.App, error) {
	return a.Argo.Export(ctx, ids)
}

// searchKeys takes the merged values of an app's layers for its custom ones.
func (s argoSource) searchKeys(ctx context.Context, r Repo, query ideschema.Query) (*ideschema.KeyList, error) {
	apps, err := s.list(query.Apps, "")
	if err != nil {
		return nil, err
	}
	charts := group.Where(argoapps.ChartsAmong(apps...), func(a *argoapps.App) bool { return len(query.Apps) == 0 || slices.Contains(query.Apps, a.Name) })
	result := ideschema.NewKeyList(query)
	result.NotSearched, err = s.notSearched(query.Names)
	if err != nil {
		return nil, err
	}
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
		result.Add(ctx, ideschema.Loaded{Name: a.Name, App: inventory.App{Custom: searched.Custom}, Searched: searched, Release: a.Release().Input}, query)
	}
	result.Sort()
	return result, nil
}

// notSearched returns the apps that some names fit, or all, whose keys searchKeys does not look at.
func (s argoSource) notSearched(names []string) (leftOut []ideschema.LeftOut, _ error) {
	apps, err := s.list(names, "")
	if err != nil {
		return nil, err
	}
	for _, a := range apps {
		switch {
		case len(argoapps.ChartsAmong(a)) > 0:
		case a.Err() != nil:
			leftOut = append(leftOut, ideschema.LeftOut{App: a.Name, Reason: ideschema.NotLoaded})
		default:
			leftOut = append(leftOut, ideschema.LeftOut{App: a.Name, Reason: ideschema.NoChart})
		}
	}
	if len(names) > 0 {
		return leftOut, nil
	}
	for _, item := range s.index.ListOthers() {
		leftOut = append(leftOut, ideschema.LeftOut{App: item.App, Reason: ideschema.Assumed})
	}
	return leftOut, nil
}

// preview also has the objects of each edited app recorded, because a generator or a parent chart can read an edited file too.
func (s argoSource) preview(ctx context.Context, _ Repo, edits []*EditResult, _ bool) (source.Options, preview.Request) {
	request := s.index.Request
	edits = group.Where(edits, func(edited *EditResult) bool { return !edited.isRevert })
	for _, edited := range edits {
		if a := edited.before.Argo; a.Pair.IsOnDemand() {
			request.Assumed = append(request.Assumed, a.Pair.Name())
		}
	}
	request.Inspect = func(pairs []*graph.Pair) {
		for _, edited := range edits {
			edited.owned = edited.before.Argo.WithOwnedAmong(pairs)
			if texts, isRendered := edited.before.Argo.ObjectsAmong(ctx, pairs); isRendered && edited.Previewed == nil {
				edited.Previewed = texts
			}
		}
	}
	return s.index.Options, request
}

func (s argoSource) previewOptions(Repo) source.Options { return s.index.Options }

func (s argoSource) reopen(ctx context.Context, r Repo, sides *source.Repo) (Source, error) {
	index, err := s.reopenIndex(ctx, r, sides)
	return NewArgoSource(index), err
}

func (s argoSource) reopenIndex(ctx context.Context, r Repo, sides *source.Repo) (*argoapps.Index, error) {
	request := s.index.Request
	request.Workers = nil // An index ends its workers when it is closed.
	return argoapps.Open(ctx, argoapps.Input{Repo: sides, Request: request, Read: r.Tree.Read, File: r.File})
}

// isListedAs tells a set from what stands for its apps, which can have the same name.
func (argoSource) isListedAs(a App, entry result.App) bool {
	if a.Argo == nil { // An undo brings the app back.
		return entry.Name == a.Name
	}
	return entry.Name == a.Argo.Pair.Name() && entry.IsAssumed == a.Argo.Pair.After.IsOnDemand
}

func (argoSource) uncommitted(a App) []string {
	if a.Argo == nil { // An undo brings the app back.
		return nil
	}
	return a.Argo.Uncommitted()
}

func (s argoSource) uncommittedOfAll(context.Context, move.WorkTree) (files []string, _ error) {
	for _, a := range s.index.Apps {
		files = append(files, a.Uncommitted()...)
	}
	slices.Sort(files)
	return slices.Compact(files), nil
}

func (s argoSource) close() { s.index.Close() }
