package relations

import (
	"context"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/podsecurity"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// changedNamespace is a namespace to which an app gives other rules for pods, such as another Pod Security level.
type changedNamespace struct {
	namespace string
	by        *graph.Pair
}

func (x *index) findRelabelled() (found []changedNamespace) {
	for _, c := range x.Compared {
		if !c.HasObjects() || c.Pair.After == nil {
			continue
		}
		before, after := c.Before.State().Levels(), c.After.State().Levels()
		for _, namespace := range slices.Sorted(maps.Keys(after)) {
			if before[namespace] != after[namespace] {
				found = append(found, changedNamespace{namespace, c.Pair})
			}
		}
	}
	return found
}

// podsToAdmit returns the objects of an app whose admission can change: the edited ones that pass a test, and all those in a changed
// namespace. It also returns the changed namespaces that concern the app.
func (x *index) podsToAdmit(
	ctx context.Context, p *graph.Pair, changed []changedNamespace, matters func(before, after manifest.Object) bool,
) (workloads []manifest.Object, namespaces map[string]bool) {
	namespaces = map[string]bool{}
	for _, r := range changed {
		isNear := r.by == p || x.areNeighbours(p, r.by)
		if isNear && x.mayHave(p, r.namespace, "") {
			namespaces[r.namespace] = true
		}
	}
	for _, e := range x.edits(p) {
		before, after := e.PlacedBefore(), e.Placed()
		if e.IsSent() && !namespaces[e.ID.Namespace] && matters(before, after) {
			workloads = append(workloads, after)
		}
	}
	if len(namespaces) > 0 {
		for _, o := range x.objectsOf(ctx, p, x.Apps.Work) {
			if namespaces[o.ID.Namespace] {
				workloads = append(workloads, o)
			}
		}
	}
	return workloads, namespaces
}

// forbiddenPods finds the workloads whose new pods Pod Security forbids, because they change or their namespace does.
func (x *index) forbiddenPods(ctx context.Context, p *graph.Pair) (problems []Problem) {
	workloads, namespaces := x.podsToAdmit(ctx, p, x.relabelled(), podsecurity.MayBreakMore)
	levels := map[string][2]podsecurity.Level{}
	if own := p.After.App.DestinationNamespace(); namespaces[own] {
		levels[own] = x.levelsOf(ctx, p, own)
		if levels[own][1].IsStricter(levels[own][0]) {
			problems = unlessRendered(ctx, p, phrase.Named("the stricter Pod Security level of the namespace", own))
		}
	}
	for _, o := range workloads {
		namespace := o.ID.Namespace
		if _, isKnown := levels[namespace]; !isKnown {
			levels[namespace] = x.levelsOf(ctx, p, namespace)
		}
		earlier, _ := x.earlierVersion(p, o)
		before, after := syncrisk.Pods{Workload: earlier, Level: levels[namespace][0]}, syncrisk.Pods{Workload: o, Level: levels[namespace][1]}
		if found, isForbidden := x.Judge.ForbiddenPods(before, after); isForbidden {
			problems = append(problems, Problem{Pair: p, Object: o, Risk: newRisk(syncrisk.PodSecurity, found.At, found.Message, found.Next, "")})
		}
	}
	return problems
}

// levelsOf returns the levels of a namespace in the base and in the work tree. The recording counts where git names none.
func (x *index) levelsOf(ctx context.Context, p *graph.Pair, namespace string) [2]podsecurity.Level {
	before, after := x.levelInGit(ctx, p, x.Apps.Base, namespace), x.levelInGit(ctx, p, x.Apps.Work, namespace)
	if before.Name != "" {
		return [2]podsecurity.Level{before, after}
	}
	recorded := x.Judge.RecordedLevel(p.After.Cluster(), namespace)
	if after.Name == "" {
		after = recorded
	}
	return [2]podsecurity.Level{recorded, after}
}

// levelInGit returns the level that an app or one of its neighbours gives a namespace. The namespace of an assumed app
// is a guess, so only its own objects count.
func (x *index) levelInGit(ctx context.Context, p *graph.Pair, s *graph.Side, namespace string) podsecurity.Level {
	apps := []*graph.Pair{p}
	if !p.After.Guessed {
		apps = append(apps, x.neighbours(p)...)
	}
	for _, other := range apps {
		n := x.node(other, s)
		if n.Destination() == nil {
			continue
		}
		state := n.State()
		if x.synced[other] != nil || (x.mentions(other, podsecurity.Label) && x.mayHave(other, namespace, "")) {
			state.Texts, _ = n.Objects(ctx) // A source that fails has no objects.
		}
		if level, isSet := state.Levels()[namespace]; isSet {
			return level
		}
	}
	return podsecurity.Level{}
}
