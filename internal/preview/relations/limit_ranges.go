package relations

import (
	"context"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/limitrange"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// findChangedRanges returns the namespaces in which the change adds, edits or removes a LimitRange.
func (x *index) findChangedRanges() (found []changedNamespace) {
	for _, c := range x.Compared {
		for _, e := range x.edits(c.Pair) {
			if limitrange.Is(e.ID) && c.Pair.After != nil {
				found = append(found, changedNamespace{e.ID.Namespace, c.Pair})
			}
		}
	}
	return found
}

// limitedPods finds the workloads whose new pods a LimitRange refuses, because their resources change or the LimitRange does.
func (x *index) limitedPods(ctx context.Context, p *graph.Pair) (problems []Problem) {
	workloads, _ := x.podsToAdmit(ctx, p, x.changedRanges(), limitrange.ChangesResources)
	for _, inNamespace := range group.By(workloads, func(o manifest.Object) string { return o.ID.Namespace }) {
		namespace := inNamespace[0].ID.Namespace
		ranges := x.rangesOf(ctx, p, x.Apps.Work, namespace)
		if len(ranges) == 0 {
			continue
		}
		earlierRanges := x.rangesOf(ctx, p, x.Apps.Base, namespace)
		for _, o := range inNamespace {
			earlier, _ := x.earlierVersion(p, o)
			if risk, isLimited := x.Judge.LimitedPods(earlierRanges, ranges, earlier, o); isLimited {
				problems = append(problems, Problem{Pair: p, Object: o, Risk: risk})
			}
		}
	}
	return problems
}

// rangesOf returns the LimitRanges that an app and its neighbours give a namespace. The namespace of an assumed app is a guess,
// so it neither gets nor gives any.
func (x *index) rangesOf(ctx context.Context, p *graph.Pair, s *graph.Side, namespace string) (ranges []manifest.Object) {
	for _, other := range append(x.neighbours(p), p) {
		isGuess := other != p && (p.After.Guessed || other.Node().Guessed)
		if isGuess || !x.mentions(other, limitrange.Kind) || !x.mayHave(other, namespace, "") {
			continue
		}
		for _, o := range x.objectsOf(ctx, other, s) {
			if limitrange.Is(o.ID) && o.ID.Namespace == namespace {
				ranges = append(ranges, o)
			}
		}
	}
	return ranges
}
