package syncrisk

import (
	"fmt"
	"strconv"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
)

// lostData finds the data that is lost although the object stays: the sync creates it again, or scales its claims away.
func lostData(c change) []Risk {
	deletion := deletionRisk(c.id, c.before.Tree)
	if c.before.Hook && c.after.Hook && !syncrules.IsSkipped(c.after.Tree) {
		if deletion.Kind == DataLoss && c.id.Kind != dryrun.DefinitionKind && syncrules.RunsInSync(c.after.Tree) {
			return []Risk{newRisk(DataLoss, "each sync deletes this hook", "if it exists")}
		}
		return nil
	}
	isRecreated := c.recreatedFor != ""
	condition := phrase.Join(", ", c.appCondition, syncCondition(c))
	switch {
	case isRecreated && deletion.Kind == DataLoss:
		return []Risk{newRisk(DataLoss, phrase.Join("; ", c.recreatedFor, deletion.Detail), condition)}
	case dropsClaims(c):
		if c.answer.Refused() && !isRecreated {
			condition = phrase.Join(", ", condition, "once the API server accepts it")
		}
		return []Risk{newRisk(DataLoss, "the PVCs of the removed pods (whenScaled: Delete)", condition)}
	case isRecreated && condition != "":
		return []Risk{newRisk(Prune, c.recreatedFor, condition)}
	}
	return nil
}

// syncCondition returns what the sync that applies a change waits for, or "".
func syncCondition(c change) string {
	becomesHook := c.recreatedFor != "" && c.after.Hook
	isPruned := c.policy.Prunes && !syncrules.HasOption(c.before.Tree, syncrules.NeverPrune) // Otherwise a new hook does not make the app sync.
	if !c.policy.Automated || (becomesHook && !isPruned) {
		return NextSync
	}
	return c.specCondition
}

// dropsClaims reports whether a StatefulSet loses pods whose claims are deleted with them.
func dropsClaims(c change) bool {
	if !hasClaims(c.id, c.before.Tree) || retention(c.after.Tree, "whenScaled") != "Delete" {
		return false
	}
	wasFrom, wasTo := ordinals(c.before.Tree)
	from, to := ordinals(c.after.Tree)
	return wasFrom < wasTo && (from > wasFrom || to < wasTo)
}

// ordinals returns the first ordinal of a StatefulSet's pods, and the one after the last.
func ordinals(tree object) (from, to int) {
	number := func(standard int, keys ...string) int {
		n, err := strconv.Atoi(fmt.Sprint(kubefields.Nested[any](tree, keys...)))
		if err != nil {
			return standard
		}
		return n
	}
	from = number(0, "spec", "ordinals", "start")
	return from, from + number(1, "spec", "replicas")
}
