package relations

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// movedSeals finds the SealedSecrets whose encrypted data the base has only for another name, namespace or scope.
func (x *index) movedSeals(ctx context.Context, p *graph.Pair) (problems []Problem) {
	if p.After.Guessed { // Its namespace is a guess.
		return nil
	}
	for _, e := range x.edits(p) {
		seal := references.SealOf(e.Placed())
		earlier := references.SealOf(e.PlacedBefore())
		if len(seal.Ciphertexts) == 0 || (earlier.For == seal.For && slices.Equal(earlier.Ciphertexts, seal.Ciphertexts)) {
			continue
		}
		origins := x.sealsWith(ctx, p, seal.Ciphertexts)
		if len(origins) > 0 && !slices.Contains(origins, seal.For) {
			message := nameOf(e.ID) + " cannot be decrypted. Its manifest is for " + seal.For + ", but its data was sealed for " + origins[0]
			problems = append(problems, newNote(p, dryrun.RuleSuspect, finding.Warning, message, "seal it again with kubeseal").about(e.After))
		}
	}
	return problems
}

// sealsWith returns what the SealedSecrets of the base are sealed for, if they have one of the ciphertexts.
func (x *index) sealsWith(ctx context.Context, p *graph.Pair, ciphertexts []string) (origins []string) {
	for _, other := range append([]*graph.Pair{p}, x.neighbours(p)...) {
		if other.Node().Guessed || (x.synced[other] == nil && !x.mentions(other, ciphertexts[0])) {
			continue
		}
		for _, o := range x.objectsOf(ctx, other, x.Apps.Base) {
			seal := references.SealOf(o)
			if slices.ContainsFunc(seal.Ciphertexts, func(text string) bool { return slices.Contains(ciphertexts, text) }) {
				origins = append(origins, seal.For)
			}
		}
	}
	return origins
}
