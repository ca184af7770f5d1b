package overrides

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/assess/blame"
	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/git/filelog"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/valuesinput"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/history"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/platform/secretvalues"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/secrets"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/check"
	"github.com/kubectl-apl/kubectl-apl/pkg/config"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
	"github.com/kubectl-apl/kubectl-apl/pkg/secret"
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
	// Flags is appended to the suggested commands.
	Flags string
}

// OverrideList has the form of a Kubernetes list, so that kubectl's printers take it. Secrets are masked.
type OverrideList struct {
	APIVersion string           `json:"apiVersion"`
	Kind       string           `json:"kind"`
	Items      []ListedOverride `json:"items"`
	// Findings names the files that cannot be read.
	Findings []finding.Finding `json:"findings,omitempty"`
}

// ListedOverride is a key of a custom file, or a removed key.
type ListedOverride struct {
	APIVersion string `json:"apiVersion"`
	Kind       string `json:"kind"`
	App        string `json:"app"`
	Path       string `json:"path"`
	Value      any    `json:"value"`
	// Removed is true for a key that overrides.yaml removes. Its value is null.
	Removed bool        `json:"removed,omitempty"`
	State   state.State `json:"state"`
	// NeedsAttention is true for a state that is a warning. Why explains the state, and Next answers it.
	NeedsAttention bool   `json:"needsAttention"`
	Why            string `json:"why,omitempty"`
	Next           string `json:"next,omitempty"`
	// LastChange is the last commit in which someone set the override. Updates that follow the platform do not count.
	LastChange *history.Commit `json:"lastChange,omitempty"`
}

// ListOverrides lists the overrides of apps with their states.
func ListOverrides(ctx context.Context, request ListRequest) (*OverrideList, error) {
	detector := secret.New()
	l := &overrideLister{ListRequest: request, detector: detector, rules: check.NewCustom(&config.Config{}, detector, schema.NewCache(nil))}
	repo := &blame.Repo{Files: request.Repo, Charts: request.Charts, KubeVersion: request.Cluster.KubeVersion, APIVersions: request.Cluster.APIVersions}
	l.invalid = invalidFinder{repo: repo, cluster: request.Cluster, rules: l.rules, detector: detector}
	items, findings := make([][]ListedOverride, len(request.Apps)), make([][]finding.Finding, len(request.Apps))
	err := concurrent.Each(ctx, request.Apps, func(i int, id app.ID) { items[i], findings[i] = l.list(ctx, id) })
	if err != nil {
		return nil, err
	}
	list := &OverrideList{APIVersion: "kubectl-apl/v1", Kind: "OverrideList", Items: []ListedOverride{}, Findings: slices.Concat(findings...)}
	list.Items = append(list.Items, slices.Concat(items...)...)
	return list, nil
}

type overrideLister struct {
	ListRequest
	detector *secret.Detector
	rules    *check.Custom
	invalid  invalidFinder
}

func (l *overrideLister) list(ctx context.Context, id app.ID) (items []ListedOverride, findings []finding.Finding) {
	files, err := l.Repo.App(id)
	if err != nil {
		f := valuesinput.Unreadable(err, "correct the file, and run kubectl apl validate")
		f.App = id.String()
		return nil, []finding.Finding{f}
	}
	a, err := state.Load(l.Repo, files, l.History)
	if err != nil {
		return nil, []finding.Finding{state.Unreadable(id, err)}
	}
	a.WarningsOnly = l.WarningsOnly
	a.Flags = l.Flags
	loaded := l.load(ctx, files, a)
	a.Chart = l.chart(ctx, files, a, loaded)
	a.FindInvalid = l.invalid.of(ctx, files, loaded)
	release := secretvalues.ReleaseOf(files, loaded, l.Cluster)
	if !l.WarningsOnly {
		a.Trace = tracerOf(ctx, release)
		a.FindIdle = idleFinder(ctx, files, loaded, l.Cluster)
	}
	overrides := a.Overrides(ctx, l.detector)
	for _, o := range overrides {
		items = append(items, ListedOverride{
			APIVersion: "kubectl-apl/v1", Kind: "Override", App: id.String(), State: o.State, NeedsAttention: o.NeedsAttention(), Why: o.Why, Next: o.Next,
		})
	}
	if !l.WarningsOnly {
		found, _ := secretvalues.Find(ctx, files, release, nil)
		var keys []values.Path
		for _, o := range overrides {
			keys = append(keys, o.Path)
		}
		l.describe(ctx, a, overrides, items, slices.Concat(secretvalues.Texts(found), secrets.Words(ctx, files, release, keys)))
	}
	return items, nil
}

// load returns nil if the app has no overrides, or if its chart cannot be loaded.
func (l *overrideLister) load(ctx context.Context, files inventory.App, a state.App) *chart.Chart {
	if l.Charts == nil || files.Application == nil || len(a.Custom.Values)+len(a.Choices.Removed()) == 0 {
		return nil
	}
	source, err := files.Application.ChartSource()
	if err != nil {
		return nil
	}
	loaded, err := l.Charts.Chart(ctx, live.ChartSource(source))
	if err != nil || loaded.Incomplete() != nil {
		return nil
	}
	return loaded
}

// chart returns what a chart tells about the overrides, or nil. The chart can be nil.
func (l *overrideLister) chart(ctx context.Context, files inventory.App, a state.App, loaded *chart.Chart) *state.Chart {
	if loaded == nil {
		return nil
	}
	without, _, err := loaded.Judged(a.Managed.Values)
	if err != nil {
		return nil
	}
	return &state.Chart{
		Without: func() map[string]any { return without },
		Unread:  unreadKeys(ctx, files, loaded, l.Cluster, l.rules.Unknown(loaded, a.ID, a.Managed, a.Custom)),
	}
}

// describe adds the key, the value and the author to each of an app's overrides.
func (l *overrideLister) describe(ctx context.Context, a state.App, overrides []state.Override, items []ListedOverride, hidden secret.Texts) {
	masker := mask.New(l.detector, a.Managed.Values, a.Custom.Values, values.Merge(a.Managed.Values, a.Custom.Values))
	masker.AddTexts(hidden)
	past, _ := a.Past.(*state.History) // Load makes no other.
	describer := history.NewDescriber(masker)
	for i, leaf := range overrides {
		shown := masker.Path(leaf.Path)
		items[i].Path = shown.String()
		items[i].Removed = leaf.IsRemoval
		if leaf.IsRemoval {
			if commit := past.Removal(ctx, leaf.Path); commit != nil {
				items[i].LastChange = describer.Describe(*commit, a.ID)
			}
			continue
		}
		items[i].Value = masker.Tree(shown, leaf.Value)
		for commit := past.Origin(ctx, leaf.Path, leaf.Value).Commit; commit != nil; commit = past.Earlier(ctx, commit, leaf.Path) {
			items[i].LastChange = describer.Describe(*commit, a.ID)
			if items[i].LastChange.Cause != history.Platform {
				break
			}
		}
	}
}
