package rendered

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// The compared apps are passed to package syncrisk, with what only their owners and neighbours show. The results are not masked.

type predictedObject = map[string]any

// Predict returns the effect of each app. The answers are those about the Applications and sets themselves.
func Predict(ctx context.Context, j syncrisk.Judge, apps []*Comparison, answers Answers) []syncrisk.Assessment {
	effects := make([]syncrisk.Assessment, len(apps))
	_ = concurrent.Each(ctx, apps, func(i int, c *Comparison) {
		if c.HasObjects() {
			effects[i] = j.Objects(ctx, changeOf(ctx, c))
			awaitCorrection(c.Pair, effects[i].Objects, answers)
			doubtArguments(c.Pair, &effects[i])
		}
	})
	noteTakeovers(apps, effects)
	return effects
}

func changeOf(ctx context.Context, c *Comparison) syncrisk.Change {
	p := c.Pair
	change := p.Change()
	change.Before = c.Before.State()
	change.After = c.After.State()
	change.Differences = c.Differences
	change.Condition, _ = p.ConditionOf(graph.Fate{})
	change.Files = p.Node().Side.Graph.Changes.Paths
	set := p.StandsFor
	if p.HasSetAsOwner() {
		set = p.Owner
	}
	change.IsAssumed = p.Node().Guessed && set == nil // What stands for the apps of a set has the set's own template.
	if app := change.After.App; set != nil && app != nil {
		change.IsSyncedBySet, change.SetHold = appset.RollingSync(set.Node().Tree, app.Labels())
		change.HoldsLaterSteps = change.IsSyncedBySet && appset.HasLaterStep(set.Node().Tree, app.Labels())
	}
	if len(c.Differences) > 0 && !change.IsAssumed { // The destination of an assumed app is made up.
		change.SkippingSecret = p.After.SkippingSecret()
	}
	if p.After == nil {
		change.Deletion = func(tree predictedObject) syncrisk.Fate { return p.FateOfDeployed(ctx, tree) }
	}
	return change
}

// Additions returns the sync of a comparison from rendered.AsNew, without judging its objects.
func Additions(c *Comparison) (s syncrisk.Assessment) {
	objects, _ := manifest.Objects(c.After.WithoutCRDs()) // The comparison has the error.
	for _, o := range objects {
		s.Edits = append(s.Edits, syncrisk.Edit{ID: c.After.Place(o.ID), Change: manifest.Added, After: o})
	}
	return s
}

// UnknownLoss returns the risk of deleting an app or set whose objects are unknown.
func UnknownLoss(ctx context.Context, c *Comparison) []syncrisk.Risk {
	f := c.Pair.FateOf(ctx, nil)
	if f.IsFinal() || kubefields.Nested[bool](c.Before.Tree, "spec", "syncPolicy", "preserveResourcesOnDeletion") {
		return nil
	}
	condition, _ := c.Pair.ConditionOf(f)
	if errors.Is(c.Before.Failed, graph.ErrNoCluster) {
		condition = phrase.Join(", ", condition, "if it has apps for other clusters")
	}
	return []syncrisk.Risk{{Kind: syncrisk.DataLoss, Detail: "everything it deployed (these objects could not be rendered)", Condition: condition}}
}

// doubtArguments turns the refusal of a new object into a warning if the app is an assumed Jsonnet function. Its real Application
// passes arguments, so the defaults prove nothing.
func doubtArguments(p *graph.Pair, synced *syncrisk.Assessment) {
	if !p.Node().Guessed || !slices.ContainsFunc(p.After.AllInputs(), func(in *graph.Input) bool { return in.TakesArguments }) {
		return
	}
	for i, o := range synced.Objects {
		isDoubted := func(r syncrisk.Risk) bool { return r.Kind == syncrisk.Refused && o.Change == manifest.Added }
		for _, r := range group.Where(o.Risks, isDoubted) {
			f := finding.Finding{Rule: dryrun.RuleSuspect, Severity: finding.Warning, Next: "pass the real Application with -f"}
			f.Message = phrase.Join(": ", o.ID.Kind+" "+o.ID.Name+" is refused with the default arguments", r.Detail, r.Reason)
			synced.Notes = append(synced.Notes, syncrisk.Note{Finding: f, Tree: o.After})
		}
		synced.Objects[i].Risks = slices.DeleteFunc(o.Risks, isDoubted)
	}
}
