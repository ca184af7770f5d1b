package preview

import (
	"context"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/render"
	"github.com/kubectl-apl/kubectl-apl/internal/argo/tools"
	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
)

func (r Request) loader(workers *tools.Tools) *render.Loader {
	return &render.Loader{
		Helm: r.Helm, KubeVersion: r.KubeVersion, APIVersions: r.APIVersions, Namespace: r.ArgoNamespace,
		Kustomize: workers, Jsonnet: workers, Assume: true,
		Prepare: func(c *chart.Chart, rendering chart.Rendering) (chart.Rendering, string, error) {
			return helmtemplate.Input{Chart: c, Rendering: rendering, Schemas: r.Schemas}.Prepare()
		},
	}
}

func (r Request) optionsWith(operated *platform) graphOptions {
	return graphOptions{
		Outside: operated.withoutInline(r.Outside), Clusters: r.Clusters, Ignored: r.Ignored, ArgoNamespace: r.ArgoNamespace,
		Operator: operated.actions(),
	}
}

// pairApps returns every Application and set of both sides, each after its owner. Unless some apps are named, it assumes
// apps for unowned files. It does so last, so that a guess never changes what happens to a known app.
func pairApps(ctx context.Context, apps *graph, base, work *forest, names []string) (pairs []*pair, failedGuesses map[string]error) {
	paired := apps.pairOwners(ctx, base, work)
	if len(names) > 0 {
		return paired.current(), nil
	}
	roots, failedGuesses := assumeOwners(ctx, apps, paired.current())
	paired.addAssumed(ctx, roots)
	return paired.current(), failedGuesses
}

// splitPairs returns the pairs that are rendered on both sides, and the rest.
func splitPairs(pairs []*pair, answers declarationAnswers) (compared, others []*pair) {
	for _, p := range pairs {
		if p.interest != none && (!p.sameInput() || answers[p].Refused()) {
			compared = append(compared, p)
		} else {
			others = append(others, p)
		}
	}
	return compared, others
}

// renderAll renders each pair with the APIs that were assumed for it, and returns the assumptions that its result rests on.
func renderAll(ctx context.Context, pairs []*pair, assumed []apis, progress func(done, total int)) ([]*comparison, [][]Assumption) {
	comparisons := make([]*comparison, len(pairs))
	assumptions := make([][]Assumption, len(pairs))
	var lock sync.Mutex
	done := 0
	_ = concurrent.Each(ctx, pairs, func(i int, p *pair) {
		c := renderPair(ctx, p)
		comparisons[i] = c
		assumptions[i] = assumed[i].decisive(ctx, c)
		c.parsed.Clear()
		lock.Lock()
		defer lock.Unlock()
		done++
		if progress != nil {
			progress(done, len(pairs))
		}
	})
	return comparisons, assumptions
}

// startReport returns a report that has only the selected apps that were not rendered.
func (r Request) startReport(apps *graph, others []*pair) *Report {
	report := newReport()
	report.Base = apps.repo.Commit
	report.Behind = apps.repo.Behind
	report.Helm = r.Helm.Version()
	report.KubeVersion = r.KubeVersion
	for _, p := range others {
		if p.interest != selected || p.orphan {
			continue
		}
		if entry, isListed := unrendered(p, apps.changes, r.Detector); isListed {
			report.Apps = append(report.Apps, entry)
		} else if !p.isSet() {
			report.Unchanged++
		}
	}
	return report
}
