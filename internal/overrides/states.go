package overrides

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/internal/assess/blame"
	"github.com/kubectl-apl/kubectl-apl/internal/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/state"
	"github.com/kubectl-apl/kubectl-apl/internal/workflow"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/live"
	"github.com/kubectl-apl/kubectl-apl/pkg/origin"
	"github.com/kubectl-apl/kubectl-apl/pkg/valuefile"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// unreadKeys keeps the findings of those undefined keys that no template reads either. It renders the app to find out.
func unreadKeys(ctx context.Context, a inventory.App, loaded *chart.Chart, cluster facts.Cluster, undefined []finding.Finding) []finding.Finding {
	if len(undefined) == 0 {
		return nil
	}
	rendering := live.Rendering(a.Application, a.ID, a.User(), cluster.KubeVersion, cluster.APIVersions)
	release := blame.App{Input: helmtemplate.Input{Chart: loaded, Rendering: rendering}}
	release.SkipSchema = true
	return release.Dead(ctx, undefined)
}

// idleFinder returns the function for state.App.FindIdle. The chart may be nil.
func idleFinder(ctx context.Context, a inventory.App, loaded *chart.Chart, cluster facts.Cluster) func([]values.Path) []state.IdleKey {
	if loaded == nil || loaded.Incomplete() != nil {
		return nil
	}
	return func(keys []values.Path) []state.IdleKey {
		return blame.NewApp(a, loaded, cluster.KubeVersion, cluster.APIVersions).Idle(ctx, keys)
	}
}

// OverrideFindings reports the overrides that are stale or in conflict. Report lists those that are dead or redundant.
func (s *AppValues) OverrideFindings(ctx context.Context, flags string) []finding.Finding {
	return s.overrideFindings(ctx, flags, nil, nil)
}

func (s *AppValues) overrideFindings(
	ctx context.Context, flags string, findIdle func([]values.Path) []state.IdleKey, findInvalid func() []state.InvalidKey,
) []finding.Finding {
	a, err := state.Load(s.repo.Files, s.App, s.request.History())
	if err != nil {
		return []finding.Finding{state.Unreadable(s.App.ID, err)}
	}
	a.Flags = flags
	a.FindIdle = findIdle
	a.FindInvalid = findInvalid
	a.Trace = tracerOf(ctx, s.releaseForSecrets())
	return a.Findings(ctx, s.detector)
}

// FindingsWithIdle is like OverrideFindings, and also reports the overrides that reach no object, or make one invalid.
// The keys that the chart does not read are left out, since the report has them.
func (s *AppValues) FindingsWithIdle(ctx context.Context, flags string, unread []origin.Key) []finding.Finding {
	isUnread := func(key values.Path) bool {
		return slices.ContainsFunc(unread, func(k origin.Key) bool { return key.HasPrefix(k.At) })
	}
	var findIdle func([]values.Path) []state.IdleKey
	if find := idleFinder(ctx, s.App, s.chart, s.request.Cluster); find != nil {
		findIdle = func(keys []values.Path) []state.IdleKey { return find(slices.DeleteFunc(keys, isUnread)) }
	}
	invalid := invalidFinder{repo: s.repo, cluster: s.request.Cluster, rules: s.rules, detector: s.detector}
	return s.overrideFindings(ctx, flags, findIdle, invalid.of(ctx, s.App, s.chart))
}

// newlyReverted refuses the overrides and removals of an edited app that apl-operator would revert.
func (s *AppValues) newlyReverted(before, after inventory.App) []finding.Finding {
	settings, err := s.request.Tree.Config()
	if err != nil || after.Custom == nil { // ReadValues and the parser have reported these.
		return nil
	}
	edited := state.App{ID: s.App.ID, Managed: after.Managed, Custom: after.Custom}
	return edited.NewlyReverted(state.App{Managed: before.Managed, Custom: before.Custom}, settings, s.detector)
}

// awaitedVersion returns the version of the platform that the settings name, if the app's chart has not got there yet.
// The header of the managed file shows whether the chart has the platform's version at all.
func (s *AppValues) awaitedVersion() string {
	text, _ := s.request.Tree.Read(layout.SettingsFile) // The file is optional.
	settings, _ := values.DecodeObject(layout.SettingsFile, text)
	version := kube.NestedString(settings, "spec", "version")
	if version == "" || s.chart == nil || s.source.Path == "" || argo.SameRevision(version, s.source.TargetRevision) {
		return ""
	}
	text, _ = s.request.Tree.Read(layout.ManagedFile(s.App.ID)) // A missing file has no header.
	if _, inputs, _ := valuefile.ReadManaged(text); inputs.Version != "" && !argo.SameRevision(inputs.Version, s.source.TargetRevision) {
		return ""
	}
	return version
}

// useChartAt makes the checks use the app's chart at another version.
func (s *AppValues) useChartAt(ctx context.Context, version string) error {
	source := live.ChartSource(s.source)
	source.Revision = version
	loaded, err := s.request.Charts.Chart(ctx, source)
	if err != nil {
		return fmt.Errorf("%s waits for the chart at %s: %w: %s", s.App.ID, version, err, workflow.NextForChart(err))
	}
	s.chart = loaded
	s.deps.Warn("%s waits for %s, so the edit is checked against that chart; the effect is that on %s, until reconcile or apl-controller upgrades the app",
		s.App.ID, version, s.source.TargetRevision)
	return nil
}
