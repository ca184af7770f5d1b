package effect

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// rule returns the risks of one kind that a change to an object has. It reads nothing but its argument.
type rule func(change) []Risk

// rules returns all rules, in the order of a report. Each has a file rule_*.go, and cases in rules_test.go.
func rules() []rule { return []rule{lostData, refusals, breakingDefinition, restart, newImages} }

func risksOf(c change) (risks []Risk) {
	for _, apply := range rules() {
		risks = append(risks, apply(c)...)
	}
	return risks
}

// Risk is a risk whose texts are not masked yet.
type Risk struct {
	result.Risk
	// Paths holds the fields that the API server refuses. Once they are masked, they become the Detail.
	Paths []values.Path
}

func newRisk(kind result.RiskKind, detail, condition string) Risk {
	return Risk{Risk: result.Risk{Kind: kind, Detail: detail, Condition: condition}}
}

// await adds a condition to a risk.
func (r *Risk) await(condition string) { r.Condition = phrase.Join(", ", r.Condition, condition) }

// change is an object that a sync applies, on both sides.
type change struct {
	id manifest.ID
	// The trees are nil before the object is added, and for a CRD that was not parsed.
	before, after manifest.Object
	// differences leaves out the labels that hold the chart's version. It is empty for an added object.
	differences []manifest.Difference
	// answer has no immutable fields if the sync creates the object again.
	answer dryrun.Answer
	app    *argocd.Application
	// recreatedFor is why the sync deletes the object and creates it again, or "".
	recreatedFor string
	// appCondition is what the app or its branch needs to exist, and specCondition what its new spec waits for.
	appCondition, specCondition string
}

func newChange(p *graph.Pair, e Edit) change {
	c := changeOf(p.After.App, e)
	c.appCondition, _ = p.ConditionOf(graph.Fate{})
	c.specCondition = p.AwaitedSync()
	return c
}

func changeOf(app *argocd.Application, e Edit) change {
	c := change{id: e.ID, before: e.Before, after: e.After, answer: e.Answer, app: app}
	c.differences = slices.DeleteFunc(slices.Clone(e.differences), func(d manifest.Difference) bool { return proof.VersionLabel(d.Path) })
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
	options := syncrules.OptionsOf(c.app)
	switch {
	case c.id.Kind == dryrun.DefinitionKind, graph.HasSkipHook(c.after.Tree), c.before.Hook && c.after.Hook:
		return ""
	case c.after.Hook:
		return "it becomes a hook"
	case c.answer.DiffFails:
		return ""
	case c.answer.Rebound:
		return "it gets another role"
	case options.AlwaysRecreates(c.after.Tree):
		return "it has " + graph.ForceOption + " and " + graph.ReplaceOption
	case !options.Forces(c.after.Tree):
		return ""
	case c.answer.Forced, len(c.answer.Immutable) > 0:
		return "it has " + graph.ForceOption + ", and an immutable field changes"
	case len(c.answer.Invalid) > 0:
		return "it has " + graph.ForceOption + ", and its update is refused"
	}
	return ""
}
