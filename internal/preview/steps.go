package preview

import (
	"context"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/resourcefilter"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/assume"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/relations"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/source"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/runner"
)

func (r Request) loader(repo *source.Repo, workers *runner.Tools) *render.Loader {
	return &render.Loader{
		ArgoCD: r.argoCD, Helm: r.Helm, IsHelmAssumed: r.IsHelmAssumed,
		KubeVersion: r.Cluster.RenderVersion(), APIVersions: r.Cluster.APIVersions, Namespace: r.Cluster.Namespace,
		Kustomize: workers, Kustomizations: &r.Parsed.Kustomizations, Jsonnet: workers, Values: &r.Parsed.Values,
		Assume: true, MayDeclare: r.MayDeclare, CacheDir: repo.CacheDir(),
		Prepare: func(c *chart.Chart, rendering chart.Rendering) (chart.Rendering, string, error) {
			return helmtemplate.Input{Chart: c, Rendering: rendering, Schemas: r.Schemas}.Prepare()
		},
	}
}

func (r Request) options() graph.Options {
	return graph.Options{
		Outside: r.Cluster.Applications, OutsideSets: r.Cluster.Sets, Clusters: r.Cluster.Clusters,
		Ignored: r.Ignored, ArgoNamespace: r.Cluster.Namespace, Parsed: r.Parsed, Progress: r.Progress,
	}
}

func (r Request) optionsWith(operated *platform) graph.Options {
	options := r.options()
	options.Outside = operated.withoutInline(options.Outside)
	options.Operator = operated.actions()
	return options
}

// findForests loads the apps of both sides into a copy of an empty graph, and picks their roots. If the network is only for
// some apps, it starts again for as long as further ones turn out to need it.
func (r Request) findForests(ctx context.Context, empty *graph.Graph, isNeeded func(*graph.Pair) bool) (apps *graph.Graph, base, work *graph.Forest) {
	options := empty.Options
	if empty.Repo.Options().Fetch {
		options.FetchScope = graph.NewFetchScope(r.FetchFor)
	}
	for {
		apps = graph.New(empty.Repo, empty.Changes, empty.Loader, options)
		apps.Work.Loader = empty.Work.Loader
		base, work = apps.FindForests(ctx)
		assume.Roots(ctx, apps, base, work)
		if options.FetchScope == nil || !options.FetchScope.Widen(apps.PairOwners(ctx, base, work).Current(), isNeeded) {
			return apps, base, work
		}
	}
}

// isComparedUnnamed reports whether a comparison renders a pair, whatever its name.
func (r Request) isComparedUnnamed(p *graph.Pair) bool {
	if r.isNew != nil {
		return p.After != nil && readsAny(p.After, r.FetchFor)
	}
	return len(r.Apps) == 0 && !p.SameInput()
}

// selectPairs returns the known pairs, and the others that are named or that the change affects, with their interest set. It also
// returns an entry for each changed file that none of them reads. The others come last, so that a guess never changes what happens
// to a known app.
func (r Request) selectPairs(ctx context.Context, found *assume.Map) (pairs []*graph.Pair, unread []result.App, err error) {
	known := found.Known
	if r.isNew != nil {
		known = found.Deployed()
	}
	if r.LongNames {
		found.UseLongNames(known)
	}
	others := found.Load(namedOthers(found, known, slices.Concat(r.Apps, r.Assumed)))
	followsChange := len(r.Apps) == 0 && (r.isNew == nil || r.checksChange)
	if followsChange {
		affected, failedGuesses := found.Affected()
		others = withFurther(others, affected)
		unread = accountForFiles(found.Graph, slices.Concat(found.Known, others), failedGuesses)
	}
	if r.mayCheckAssumed && len(known)+len(others) == 0 {
		var failed map[string]error
		others, failed = found.LoadAll()
		unread = unrenderedGuesses(failed)
	}
	if r.checksParents {
		others = withFurther(others, found.Parents())
	}
	if r.isNew != nil {
		others = group.Where(others, (*graph.Pair).IsCurrent)
	}
	pairs = slices.Concat(known, others)
	if err := ctx.Err(); err != nil {
		return nil, nil, err
	}
	isEmpty := len(pairs)+len(unread)+len(found.Operator.Inputs) == 0
	if isEmpty && (!followsChange || !changeset.HasManifests(found.Work.Tree)) {
		return nil, nil, errNoApps(found.Repo)
	}
	graph.TellApart(pairs)
	if err := graph.Select(pairs, r.Apps); err != nil {
		return nil, nil, err
	}
	if r.isNew != nil {
		r.selectAsNew(ctx, found, pairs)
	}
	return pairs, unread, nil
}

// namedOthers returns the apps that are not known, for each of some names that fits no known Application.
func namedOthers(found *assume.Map, known []*graph.Pair, names []string) (others []*graph.Pair) {
	graph.TellApart(known)
	for _, name := range names {
		if !slices.ContainsFunc(graph.Named(known, name), func(p *graph.Pair) bool { return !p.IsSet() }) {
			others = append(others, found.Named(name)...)
		}
	}
	return others
}

// withFurther appends the pairs that a list lacks, each with the root that it belongs to. A root of the same name counts as the same.
func withFurther(pairs, further []*graph.Pair) []*graph.Pair {
	has := map[string]bool{}
	for _, p := range pairs {
		has[p.Root().LongName()] = true
	}
	return append(pairs, group.Where(further, func(p *graph.Pair) bool { return !has[p.Root().LongName()] })...)
}

// splitPairs returns the pairs that are rendered on both sides, and the rest. An app whose edited option is overridden has the
// same input, and is rendered so that its entry can say why.
func splitPairs(pairs []*graph.Pair, answers rendered.Answers) (compared, others []*graph.Pair) {
	for _, p := range pairs {
		if p.Interest != graph.Unselected && needsEntry(p, answers) {
			compared = append(compared, p)
		} else {
			others = append(others, p)
		}
	}
	return compared, others
}

func needsEntry(p *graph.Pair, answers rendered.Answers) bool {
	return !p.SameInput() || answers[p].Refused() || len(rendered.OverriddenOptions(p)) > 0
}

// splitHit returns the pairs that have a problem, and the rest.
func splitHit(pairs []*graph.Pair, problems []relations.Problem) (hit, others []*graph.Pair) {
	hasProblem := map[*graph.Pair]bool{}
	for _, problem := range problems {
		hasProblem[problem.Pair] = true
	}
	for _, p := range pairs {
		if hasProblem[p] {
			hit = append(hit, p)
		} else {
			others = append(others, p)
		}
	}
	return hit, others
}

func (r Request) judge(work *source.Tree, definitions dryrun.Definitions, compared []*rendered.Comparison) syncrisk.Judge {
	j := syncrisk.NewJudge(r.Cluster, r.Server)
	j.ArgoCD = r.argoCD
	j.FiltersInGit = sync.OnceValue(func() []resourcefilter.Filter { return resourcefilter.FindAll(work.Paths(), work.ReadFile) })
	j.Definitions = definitions
	j.EarlierDefinitions = rendered.EarlierDefinitions(compared, definitions)
	return j
}

// renderAll renders each pair with its assumed APIs, and returns the assumptions that its result rests on.
func renderAll(ctx context.Context, pairs []*graph.Pair, assumed []assume.APIs, progress concurrent.Progress) ([]*rendered.Comparison, [][]result.Assumption) {
	comparisons := make([]*rendered.Comparison, len(pairs))
	assumptions := make([][]result.Assumption, len(pairs))
	needed := make([][]string, len(pairs))
	_ = concurrent.EachReporting(ctx, progress, "rendering apps", pairs, func(i int, p *graph.Pair) {
		c := rendered.Compare(ctx, p)
		comparisons[i] = c
		assumptions[i], needed[i] = assumed[i].Decisive(ctx, c)
		c.Parsed.Clear()
	})
	var again []int
	for i, versions := range needed {
		if versions != nil {
			assumed[i].Give(versions)
			again = append(again, i)
		}
	}
	_ = concurrent.Each(ctx, again, func(_, i int) { comparisons[i] = rendered.Compare(ctx, pairs[i]) })
	return comparisons, assumptions
}

// startReport returns a report that has only the selected apps that were not rendered.
func (r Request) startReport(found *assume.Map, others []*graph.Pair, shown witnesses) *result.Report {
	apps := found.Graph
	isKnown := map[*graph.Pair]bool{}
	for _, p := range found.Deployed() {
		isKnown[p] = assume.IsKnownApp(p)
	}
	report := result.NewReport()
	report.Base = apps.Repo.Commit
	report.Behind = apps.Repo.Behind
	report.Helm = r.Helm.Version()
	report.KubeVersion = r.Cluster.RenderVersion()
	report.Recorded = r.Cluster.Time
	report.ArgoCD = r.argoCD.String()
	for _, p := range others {
		if p.Interest != graph.Selected || p.Orphan || p.IsShownByOthers() {
			continue
		}
		if entry, isListed := unrendered(found, p, shown, r.Detector); isListed {
			entry.IsUncounted = !entry.MayBeAffected() && !isKnown[p]
			report.Apps = append(report.Apps, entry)
		} else if isKnown[p] {
			report.Unchanged++
		}
	}
	return report
}
