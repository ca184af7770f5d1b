package objectcheck

import (
	"context"
	"slices"
	"sync"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/gate"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/random"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// run is the check of one app. It parses and dry-runs only once what several renders have in common.
type run struct {
	Checker
	before *rendered // It is nil without an earlier state that renders.
	after  rendered

	parsed      map[manifest.Text][]*object
	results     map[question]dryrun.Result
	definitions concurrent.Cache[*chart.Chart, dryrun.Definitions]
}

// question identifies a dry run. The chart is part of it because of its CRDs.
type question struct {
	chart          *chart.Chart
	sync           syncrules.Options
	before, object *object
}

func newRun(c Checker) *run {
	return &run{Checker: c, parsed: map[manifest.Text][]*object{}, results: map[question]dryrun.Result{}}
}

// judgeFirst dry-runs the objects as they are rendered. The search for a cause needs the problems of all objects.
func (r *run) judgeFirst(ctx context.Context) ([]Problem, gate.Counts) {
	if changed, ok := r.changedOnly(); ok {
		if problems, counts := r.judge(ctx, r.before, changed); len(problems) == 0 {
			return nil, counts
		}
	}
	return r.judge(ctx, r.before, r.after)
}

// changedOnly returns the later state with only its changed documents. It reports false if the others need a check too.
func (r *run) changedOnly() (rendered, bool) {
	sameChartAndSync := r.before != nil && r.before.Chart == r.after.Chart && r.before.Sync == r.after.Sync
	if !r.OnlyChanged || !sameChartAndSync {
		return rendered{}, false
	}
	r.definitionsFor(r.after) // It has to see the unchanged CRDs too.
	changed := r.after
	changed.side.Texts = without(r.after.side.Texts, r.before.side.Texts)
	differing := slices.Concat(changed.side.Texts, without(r.before.side.Texts, r.after.side.Texts))
	return changed, !slices.ContainsFunc(differing, func(text manifest.Text) bool { return hasDefinition(text.Content) })
}

func without(texts, others []manifest.Text) []manifest.Text {
	known := make(map[manifest.Text]bool, len(others))
	for _, text := range others {
		known[text] = true
	}
	return slices.DeleteFunc(slices.Clone(texts), func(text manifest.Text) bool { return known[text] })
}

// judge dry-runs the objects of a state. before is nil if all are created.
func (r *run) judge(ctx context.Context, before *rendered, after rendered) (problems []Problem, counts gate.Counts) {
	earlier := map[manifest.ID]*object{}
	if before != nil {
		for _, o := range r.objects(before.side.Texts) {
			earlier[o.ID] = o
		}
	}
	reseeded := sync.OnceValue(func() []*object {
		texts, _ := random.Reseeded(ctx, after.side.Render, after.side.Output) // After an error, no name counts as fixed.
		return r.objects(texts)
	})
	for _, o := range r.objects(after.side.Texts) {
		if ctx.Err() != nil {
			break
		}
		old := earlier[o.ID]
		if old == o || !o.named() {
			old = nil
		}
		result := r.dryRun(ctx, after, old, o)
		sameName := func(other *object) bool { return other.ID == o.ID }
		if slices.ContainsFunc(result.Problems, dryrun.IsImmutable) && !slices.ContainsFunc(reseeded(), sameName) {
			result = r.dryRun(ctx, after, nil, o) // A random name makes a new object in each sync.
		}
		counts.Count(result.Unchecked)
		for _, p := range result.Problems {
			problems = append(problems, Problem{Located: dryrun.Located{Problem: p, Object: o.ID, Source: o.source, Tree: o.Tree}, object: o})
		}
	}
	return problems, counts
}

// removed returns the objects that a sync applies only in the earlier state.
func (r *run) removed() (objects []manifest.Object) {
	if r.before == nil {
		return nil
	}
	stays := map[manifest.ID]bool{}
	for _, o := range r.objects(r.after.side.Texts) {
		stays[o.ID] = true
	}
	for _, o := range r.objects(r.before.side.Texts) {
		if o.named() && !stays[o.ID] {
			objects = append(objects, o.Object)
		}
	}
	return objects
}

func (r *run) dryRun(ctx context.Context, state rendered, before, o *object) dryrun.Result {
	if o.fixed != nil {
		return *o.fixed
	}
	q := question{state.Chart, state.Sync, before, o}
	if result, known := r.results[q]; known {
		return result
	}
	change := dryrun.Change{ID: o.ID, Object: o.Tree, Sync: &state.Sync, KubeVersion: r.KubeVersion, Definitions: r.definitionsFor(state)}
	if before != nil {
		change.Before = before.Tree
		change.Kept = state.Kept
	}
	result := dryrun.Judge(ctx, r.Server, change)
	result.Problems = append(result.Problems, r.repo().notPermitted(state.Application, o.ID)...)
	r.results[q] = result
	return result
}

// vary returns the problems that the app has after the same edit of both its states.
func (r *run) vary(ctx context.Context, edit func(*App)) ([]Problem, error) {
	again := func(a App) (out rendered, err error) {
		edit(&a)
		out.App = a
		out.side, err = a.Pinned(ctx)
		return out, err
	}
	after, err := again(r.after.App)
	if err != nil {
		return nil, err
	}
	var before *rendered
	if r.before != nil {
		earlier, err := again(r.before.App)
		if err != nil {
			return nil, err
		}
		before = &earlier
	}
	problems, _ := r.judge(ctx, before, after)
	return problems, ctx.Err()
}

// definitionsFor finds the CRDs in an app's output, and asks those of the checker only for a kind that has none there.
func (r *run) definitionsFor(state rendered) dryrun.Definitions {
	return r.definitions.Get(state.Chart, func() dryrun.Definitions {
		own := func(_ context.Context, group, kind string) []*dryrun.Definition {
			return dryrun.FindIn(state.side.Texts, group, kind)
		}
		if r.Definitions == nil {
			return dryrun.Chain(own)
		}
		return dryrun.Chain(own, r.Definitions.Find)
	})
}
