package preview

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
)

// This file lets both versions of Helm count, if nothing says which one Argo CD runs.

// helmTrial is a compared app whose values the two versions merge differently.
type helmTrial struct {
	// index is that of the app among the compared ones.
	index int
	other helmversion.Major
	undo  []func()
}

// keepWorseHelm compares such apps again with the other version, and replaces each comparison by the worse of the two. It returns the
// version of each comparison for which the choice matters.
func keepWorseHelm(ctx context.Context, judge syncrisk.Judge, comparisons []*rendered.Comparison) map[int]helmversion.Major {
	others := make([]helmversion.Major, len(comparisons))
	_ = concurrent.Each(ctx, comparisons, func(i int, c *rendered.Comparison) { others[i] = otherHelm(c) }) // The caller checks the context.
	var trials []*helmTrial
	var usual []*rendered.Comparison
	for i, other := range others {
		if other != helmversion.Auto {
			trials = append(trials, &helmTrial{index: i, other: other})
			usual = append(usual, comparisons[i])
		}
	}
	usualEffects := rendered.Predict(ctx, judge, usual, nil)
	for i, trial := range trials {
		for _, in := range inputsOf(usual[i].Pair) {
			trial.undo = append(trial.undo, in.SwitchHelm(trial.other))
		}
	}
	tried := make([]*rendered.Comparison, len(trials))
	_ = concurrent.Each(ctx, usual, func(i int, c *rendered.Comparison) { tried[i] = rendered.Compare(ctx, c.Pair) })
	if ctx.Err() != nil {
		return nil
	}
	triedEffects := rendered.Predict(ctx, judge, tried, nil)
	chosen := map[int]helmversion.Major{}
	for i, trial := range slices.Backward(trials) {
		harm, usualHarm := harmOf(tried[i], triedEffects[i]), harmOf(usual[i], usualEffects[i])
		if harm > usualHarm {
			comparisons[trial.index] = tried[i]
			chosen[trial.index] = trial.other
			continue
		}
		if harm < usualHarm && trial.other == helmversion.V3 {
			chosen[trial.index] = helmversion.V4
		}
		for _, undo := range slices.Backward(trial.undo) {
			undo()
		}
	}
	return chosen
}

func inputsOf(p *graph.Pair) []*graph.Input {
	return slices.Concat(p.Before.AllInputs(), p.After.AllInputs())
}

// otherHelm returns the version with which a change can have another effect than its comparison shows, or Auto. A null in the defaults
// counts only if the change edits the chart, or a value at such a key.
func otherHelm(c *rendered.Comparison) helmversion.Major {
	before, after := gapOf(c.Pair.Before), gapOf(c.Pair.After)
	hasBothSides := c.Pair.Before != nil && c.Pair.After != nil
	touchesNull := hasBothSides && before.Nulls != after.Nulls
	differs := before.HasOtherValue || after.HasOtherValue || touchesNull
	switch {
	case before.IsHelm3, before.NeedsHelm4, after.NeedsHelm4:
	case after.IsHelm3 && hasBothSides && c.Before.Failed == nil: // The change breaks the app under Helm 4.
		return helmversion.V4
	case differs && !after.IsHelm3:
		return helmversion.V3
	}
	return helmversion.Auto
}

// gapOf joins the gaps of a node's sources. The node may be nil.
func gapOf(n *graph.Node) (all render.HelmGap) {
	for _, in := range n.AllInputs() {
		gap := in.HelmGap()
		all.HasOtherValue = all.HasOtherValue || gap.HasOtherValue
		all.IsHelm3 = all.IsHelm3 || gap.IsHelm3
		all.NeedsHelm4 = all.NeedsHelm4 || gap.NeedsHelm4
		all.Nulls += gap.Nulls
	}
	return all
}

// harmOf ranks the effect of a change, from 0 for none. A failed render comes right after a loss of data.
func harmOf(c *rendered.Comparison, synced syncrisk.Assessment) (harm int) {
	kinds := syncrisk.RiskKinds()
	renderedBefore := c.Pair.Before != nil && c.Before.Failed == nil
	if renderedBefore && c.After.Failed != nil && !graph.IsSkipped(c.After.Failed) {
		return 2*len(kinds) - 1
	}
	for _, o := range synced.Objects {
		harm = max(harm, 1)
		for _, risk := range o.Risks {
			harm = max(harm, 2*(len(kinds)-slices.Index(kinds, risk.Kind)))
		}
	}
	return harm
}

// assumeHelm returns the assumption for an app whose result depends on the version of Helm. It adds that to the risks as a condition.
func assumeHelm(major helmversion.Major, synced syncrisk.Assessment) result.Assumption {
	for _, o := range synced.Objects {
		o.Await("with Helm " + string(major))
	}
	detail := fmt.Sprintf("Argo CD runs Helm %s; with the other Helm version, the change has a smaller effect", major)
	return result.Assumption{Kind: result.AssumedArgoCD, Detail: detail, Flag: "--argocd-version VERSION"}
}
