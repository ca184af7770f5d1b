package rendered

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/changeset"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Answers holds what the API server has against the new manifests of Applications and sets.
type Answers map[*graph.Pair]dryrun.Answer

// AskAboutDeclarations dry-runs the Applications and sets that the change edits or adds. They need not be among the
// objects of any app, since a root has no owner and the apps of a set are generated.
func AskAboutDeclarations(ctx context.Context, server dryrun.Server, pairs []*graph.Pair) Answers {
	edited := slices.DeleteFunc(slices.Clone(pairs), func(p *graph.Pair) bool { return p.Interest == graph.Unselected || !hasNewManifest(p) })
	found := make([]dryrun.Answer, len(edited))
	_ = concurrent.Each(ctx, edited, func(i int, p *graph.Pair) { found[i] = askAboutDeclaration(ctx, server, p) })
	answers := Answers{}
	for i, p := range edited {
		answers[p] = found[i]
	}
	return answers
}

func hasNewManifest(p *graph.Pair) bool {
	n := p.After
	if n == nil || n.Tree == nil || graph.IsSkipped(n.Err) {
		return false
	}
	mayBePatch := p.Owner == nil && n.Broken != nil && changeset.IsInKustomization(n.Side.Tree, n.File)
	return !p.SameSpec() && !mayBePatch
}

func askAboutDeclaration(ctx context.Context, server dryrun.Server, p *graph.Pair) dryrun.Answer {
	change := dryrun.Change{Object: p.After.Tree}
	var earlier predictedObject
	if p.Before != nil {
		earlier = p.Before.Tree
	}
	if p.Owner != nil && p.Owner.After.Destination() != nil {
		change.Sync = new(syncrules.OptionsOf(p.Owner.After.App))
		change.Sync.NoNamespace = false // The owner's own objects show that.
	}
	answer := dryrun.Ask(ctx, server, change, earlier)
	if p.HasSetAsOwner() { // The set's controller writes a required field that its template lacks, as an empty one.
		answer.Invalid = slices.DeleteFunc(answer.Invalid, func(problem dryrun.Problem) bool {
			_, isThere := values.Lookup(p.After.Tree, problem.At)
			return !isThere
		})
	}
	return answer
}
