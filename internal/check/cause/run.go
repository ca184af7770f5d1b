package cause

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
)

// run is the check of one app.
type run struct {
	Checker
	before *rendered // It is nil without an earlier state that renders.
	after  rendered
	// judge parses and dry-runs only once what several renders have in common.
	judge syncrisk.Judge
}

// rendered is an app with its output. Random functions are pinned, so that two outputs can be compared.
type rendered struct {
	App
	side random.Side
}

func render(ctx context.Context, a App) (rendered, error) {
	if a.Output != nil {
		return rendered{a, *a.Output}, nil
	}
	out := rendered{App: a}
	var err error
	out.Input, out.side, err = a.TryPinned(ctx)
	return out, err
}

// newJudge returns a judge with the checker's facts.
func (r *run) newJudge() syncrisk.Judge {
	known := r.Cluster
	known.KubeVersion = r.KubeVersion
	j := syncrisk.Judge{Server: r.Server, Cluster: known, ArgoCD: known.ArgoVersion(), Definitions: r.definitionsFor(r.after), Cache: &syncrisk.Cache{}}
	if r.before != nil {
		j.EarlierDefinitions = r.definitionsFor(*r.before)
	}
	if repo := r.repo(); repo != nil {
		j.Repo = repo
		j.FiltersInGit = repo.filters
	}
	return j
}

// changeOf returns the change between two states. before is nil if all objects are created.
func changeOf(before *rendered, after rendered) syncrisk.Change {
	c := syncrisk.Change{After: after.state(), Everything: true}
	if before != nil {
		c.Before = before.state()
	}
	return c
}

func (r rendered) state() syncrisk.State {
	state := syncrisk.State{App: r.Application, Namespace: r.Namespace, Texts: r.side.Texts}
	if r.Application != nil { // helm.namespace only changes what the templates see.
		state.Namespace = r.Application.DestinationNamespace()
	}
	if r.Chart == nil {
		return state
	}
	state.Releases = []helmtemplate.Input{r.Input}
	state.Reseeded = func(ctx context.Context) ([]manifest.Text, error) {
		return random.Reseeded(ctx, r.side.Render, r.side.Output)
	}
	return state
}

// problemsOf lists the answers about some edits, in the order of their objects.
func problemsOf(edits []syncrisk.Edit) (problems []Problem) {
	for _, e := range edits {
		add := func(found []dryrun.Problem, isNew, refuses bool) {
			for _, p := range found {
				isUnknownField := p.Type == dryrun.Dropped
				if refuses { // Server-side apply refuses a field that another request only drops.
					p.Type = dryrun.Invalid
				}
				located := dryrun.Located{Problem: p, Object: e.ID, Source: e.Source, Tree: e.After.Tree}
				problems = append(problems, Problem{Located: located, New: isNew, written: e.After.ID, isUnknownField: isUnknownField})
			}
		}
		add(e.Answer.Invalid, true, true)
		add(e.Answer.Inherited, false, true)
		add(slices.Concat(e.Answer.Immutable, e.Answer.Dropped, e.Answer.Suspect, e.Answer.Conditional), true, false)
	}
	return problems
}

// vary returns the problems that the app has after the same edit of both its states. It judges only the objects that
// can have one of the traced problems, because each custom resource needs its CRD.
func (r *run) vary(ctx context.Context, traced []Problem, edit func(*App)) ([]Problem, error) {
	after, err := r.renderEdited(ctx, r.after.App, edit)
	if err != nil {
		return nil, err
	}
	var before *rendered
	if r.before != nil {
		earlier, err := r.renderEdited(ctx, r.before.App, edit)
		if err != nil {
			return nil, err
		}
		before = &earlier
	}
	kinds, templates := map[string]bool{}, map[string]bool{}
	for _, p := range traced {
		kinds[p.Object.Kind] = true
		templates[p.Source] = true
	}
	change := changeOf(before, after)
	change.Skips = func(e syncrisk.Edit) bool { return !kinds[e.ID.Kind] && !templates[e.Source] }
	return problemsOf(r.judge.Edits(ctx, change)), ctx.Err()
}

// renderEdited returns the output of an app after an edit. Many edits lead to a state that the run has rendered already: a key
// that the change adds is not in the earlier state, and without it the later state is the earlier one.
func (r *run) renderEdited(ctx context.Context, a App, edit func(*App)) (rendered, error) {
	edit(&a)
	for _, known := range []*rendered{r.before, &r.after} {
		isOwnRender := known != nil && known.Output == nil // A caller may have left documents out.
		if isOwnRender && sameInput(known.App, a) {
			return rendered{a, known.side}, nil
		}
	}
	side, err := a.Pinned(ctx)
	return rendered{a, side}, err
}

// definitionsFor finds the CRDs in an app's output, and asks those of the checker only for a kind that has none there.
func (r *run) definitionsFor(state rendered) dryrun.Definitions {
	own := func(_ context.Context, group, kind string) []*dryrun.Definition {
		return dryrun.FindIn(state.side.Texts, group, kind)
	}
	if r.Definitions == nil {
		return dryrun.Chain(own)
	}
	return dryrun.Chain(own, r.Definitions.Find)
}
