package appedit

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/valuehistory"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// ListRequest is the input of ListOverrides.
type ListRequest struct {
	Repo inventory.Repo
	Apps []app.ID
	// Charts and History can be nil. The state of an override that needs them is then unknown.
	Charts  check.Charts
	History *filelog.Log
	// Cluster is what is known of the cluster that the apps are rendered for.
	Cluster facts.Cluster
	// WarningsOnly finds only which overrides need attention. It leaves out their keys, values and authors.
	WarningsOnly bool
}

// OverrideList lists the overrides of the selected apps.
//
// It has the form of a Kubernetes list, so that kubectl's printers take it. Secrets are masked.
type OverrideList struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `OverrideList`.
	Kind string `json:"kind"`
	// Items has one entry for each override.
	Items []ListedOverride `json:"items"`
	// Findings reports the files that cannot be read.
	Findings []finding.Finding `json:"findings,omitempty"`
}

// ListedOverride is a key that an app's `values.custom.yaml` sets, or that its `overrides.yaml` removes.
type ListedOverride struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `Override`.
	Kind string `json:"kind"`
	// App is the name of the app, as `namespace/releaseName`.
	App string `json:"app"`
	// Path is the key of the override.
	Path string `json:"path"`
	// Value is the value of the override.
	Value any `json:"value"`
	// Removed is true if `overrides.yaml` removes the key. In that case, `value` is null.
	Removed bool `json:"removed,omitempty"`
	// State says whether the override still has its intended effect. `kubectl apl explain STATE` describes a state.
	State overridestate.State `json:"state"`
	// NeedsAttention is true if the state of the override causes a warning.
	NeedsAttention bool `json:"needsAttention"`
	// Why explains the state of the override.
	Why string `json:"why,omitempty"`
	// Next is advice on what to do next.
	Next finding.Advice `json:"next,omitempty"`
	// LastChange is the last commit in which someone set the override. Automatic updates of an override that follows the platform
	// are ignored.
	LastChange *valuehistory.Commit `json:"lastChange,omitempty"`
}

// ListOverrides lists the overrides of apps with their states.
func ListOverrides(ctx context.Context, request ListRequest) (*OverrideList, error) {
	definitions := &cause.Repo{Files: request.Repo, Charts: request.Charts, Cluster: request.Cluster}
	l := &overrideLister{ListRequest: request, rules: NewRules(&config.Config{}, schema.NewCache(nil), definitions)}
	items, findings := make([][]ListedOverride, len(request.Apps)), make([][]finding.Finding, len(request.Apps))
	err := concurrent.Each(ctx, request.Apps, func(i int, id app.ID) { items[i], findings[i] = l.list(ctx, id) })
	if err != nil {
		return nil, err
	}
	list := &OverrideList{APIVersion: finding.APIVersion, Kind: "OverrideList", Items: []ListedOverride{}, Findings: slices.Concat(findings...)}
	list.Items = append(list.Items, slices.Concat(items...)...)
	return list, nil
}

type overrideLister struct {
	ListRequest
	rules Rules
}

// list returns the overrides of one app, or the finding about a file that cannot be read.
func (l *overrideLister) list(ctx context.Context, id app.ID) ([]ListedOverride, []finding.Finding) {
	a, err := l.read(id)
	if err != nil {
		unreadable := valuesinput.Unreadable(err, "correct the file, and run "+finding.Command("kubectl apl validate"))
		unreadable.App = id.String()
		return nil, []finding.Finding{unreadable}
	}
	loaded, err := loadState(a)
	if err != nil {
		return nil, []finding.Finding{overridestate.Unreadable(id, err)}
	}
	if len(loaded.Custom.Values)+len(loaded.Choices.Removed()) == 0 {
		return nil, nil
	}
	a.Source, a.Chart = l.loadChart(ctx, a.Application)
	a.cache = &renderCache{}
	defer a.cache.parsed.Clear() // The finder of CRDs keeps some renders, which refer to it.
	loaded.WarningsOnly = l.WarningsOnly
	loaded.Chart = chartState(ctx, a, loaded)
	loaded = withRenderedStates(ctx, loaded, a, nil)
	if l.WarningsOnly {
		return listStates(a, loaded.Overrides(ctx, a.Detector)), nil
	}
	loaded = withSecretTrace(ctx, loaded, a)
	return listInFull(ctx, a, loaded), nil
}

// read returns an app without its chart.
func (l *overrideLister) read(id app.ID) (App, error) {
	parsed, err := l.Repo.App(id)
	if err != nil {
		return App{}, err
	}
	a, err := newPlatformApp(parsed, l.Repo, func() *filelog.Log { return l.History })
	a.Cluster = l.Cluster
	a.Rules = l.rules
	return a, err
}

// loadChart returns the chart of an Application with its source. The chart is nil unless it can be loaded with all subcharts.
func (l *overrideLister) loadChart(ctx context.Context, application *argocd.Application) (argocd.Source, *chart.Chart) {
	if l.Charts == nil || application == nil {
		return argocd.Source{}, nil
	}
	source, err := application.ChartSource()
	if err != nil {
		return source, nil
	}
	loaded, err := l.Charts.Chart(ctx, live.ChartSource(source))
	if err != nil || loaded.Incomplete() != nil {
		return source, nil
	}
	return source, loaded
}

// chartState returns what the states of overrides need from the app's chart: the values without overrides, and the keys
// that the chart does not read. It returns nil if there is no chart, or those values cannot be computed.
func chartState(ctx context.Context, a App, loaded overridestate.App) *overridestate.Chart {
	if a.Chart == nil {
		return nil
	}
	withoutOverrides, _, err := a.Chart.Judged(loaded.Managed.Values)
	if err != nil {
		return nil
	}
	return &overridestate.Chart{Without: func() map[string]any { return withoutOverrides }, Unread: UnreadKeys(ctx, a, UndefinedKeys(a))}
}

// listStates returns an item with only the state for each override.
func listStates(a App, overrides []overridestate.Override) (items []ListedOverride) {
	for _, o := range overrides {
		items = append(items, ListedOverride{
			APIVersion: finding.APIVersion, Kind: "Override", App: a.Name, State: o.State, NeedsAttention: o.NeedsAttention(), Why: o.Why, Next: o.Next,
		})
	}
	return items
}

// listInFull returns the overrides of an app with their states, keys, values and last changes.
func listInFull(ctx context.Context, a App, loaded overridestate.App) []ListedOverride {
	overrides := loaded.Overrides(ctx, a.Detector)
	masker := maskerOf(ctx, a, loaded, overrides)
	describer := valuehistory.NewDescriber(masker)
	items := listStates(a, overrides)
	for i, o := range overrides {
		shown := masker.Path(o.Path)
		items[i].Path = shown.String()
		items[i].Removed = o.IsRemoval
		if !o.IsRemoval {
			items[i].Value = masker.Tree(shown, o.Value)
		}
		items[i].LastChange = lastChange(ctx, loaded, o, describer)
	}
	return items
}

// maskerOf returns the masker for the keys and values of an app's overrides.
func maskerOf(ctx context.Context, a App, loaded overridestate.App, overrides []overridestate.Override) *mask.Masker {
	var keys []values.Path
	for _, o := range overrides {
		keys = append(keys, o.Path)
	}
	generated, _ := generatedSecrets(ctx, a, nil)
	masker := mask.New(a.Detector, loaded.Managed.Values, loaded.Custom.Values, a.Supplied())
	masker.AddTexts(slices.Concat(secretvalues.Texts(generated), secretWords(ctx, a, keys)))
	return masker
}

// lastChange returns the last commit in which someone set an override, or nil. It passes over the commits that only
// followed the platform, unless there is no other.
func lastChange(ctx context.Context, loaded overridestate.App, o overridestate.Override, describer valuehistory.Describer) (last *valuehistory.Commit) {
	past, _ := loaded.Past.(*overridestate.History) // state.Load makes no other type.
	if o.IsRemoval {
		if commit := past.Removal(ctx, o.Path); commit != nil {
			return describer.Describe(*commit, loaded.ID)
		}
		return nil
	}
	for commit := past.Origin(ctx, o.Path, o.Value).Commit; commit != nil; commit = past.Earlier(ctx, commit, o.Path) {
		last = describer.Describe(*commit, loaded.ID)
		// A commit caused by the platform only merged its changes into the override, so look further back.
		if last.Cause != valuehistory.Platform {
			break
		}
	}
	return last
}
