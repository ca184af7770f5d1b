package syncrisk

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
)

// rule returns the risks of one kind that a change to an object has. It reads nothing but its argument.
type rule func(change) []Risk

// rules returns all rules, in the order of a report. Each has a file rule_*.go, and cases in rules_test.go.
func rules() []rule {
	return []rule{lostData, olderDatabase, newerDatabase, refusals, brokenProbes, breakingDefinition, leftNodes, restart, newImages}
}

func risksOf(c change) (risks []Risk) {
	for _, apply := range rules() {
		risks = append(risks, apply(c)...)
	}
	return risks
}

// change is an object that a sync applies, on both sides.
type change struct {
	id manifest.ID
	// The trees are nil before the object is added, and for a CRD that was not parsed.
	before, after manifest.Object
	// differences leaves out the labels that hold the chart's version. It is empty for an added object.
	differences []manifest.Difference
	// answer has no immutable fields if the sync creates the object again.
	answer dryrun.Answer
	// options says how this object is sent, and policy is that of its app.
	options syncrules.Options
	policy  syncrules.Policy
	// recreatedFor is why the sync deletes the object and creates it again, or "".
	recreatedFor string
	// appCondition is what the app or its branch needs to exist, and specCondition what its new spec waits for.
	appCondition, specCondition string
}

func (s *syncing) changeOf(e Edit) change {
	c := change{id: e.ID, before: e.Before, after: e.After, answer: e.Answer, policy: s.policy}
	c.options = s.options.WithLive(e.Before.Tree, e.After.Tree, s.ArgoCD)
	c.appCondition = s.Condition
	c.specCondition = s.AwaitedSync
	c.differences = slices.DeleteFunc(slices.Clone(e.differences), func(d manifest.Difference) bool { return helmversion.VersionLabel(d.Path) })
	if e.Change == manifest.Changed {
		c.recreatedFor = recreation(c)
	}
	if c.recreatedFor != "" {
		c.answer.Immutable = nil
		c.answer.Conditional = nil
	}
	return c
}

// recreation returns why a sync deletes an object that both sides have, or "".
func recreation(c change) string {
	switch {
	case c.id.Kind == dryrun.DefinitionKind, syncrules.IsSkipped(c.after.Tree), c.before.Hook && c.after.Hook:
		return ""
	case c.after.Hook:
		return "it becomes a hook"
	case c.answer.DiffFails:
		return ""
	case c.answer.Rebound:
		return "its roleRef changes"
	case c.options.AlwaysRecreates(c.after.Tree):
		return "it has " + syncrules.ForceOption + " and " + syncrules.ReplaceOption
	case !c.options.Forces(c.after.Tree):
		return ""
	case c.answer.Forced, len(c.answer.Immutable) > 0:
		return "it has " + syncrules.ForceOption + ", and an immutable field changes"
	case len(c.answer.Invalid) > 0:
		return "it has " + syncrules.ForceOption + ", and its update is refused"
	}
	return ""
}
