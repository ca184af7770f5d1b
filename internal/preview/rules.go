package preview

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/argo/syncrules"
	"github.com/kubectl-apl/kubectl-apl/internal/helm/proof"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// rule returns the risks of one kind that a change to an object has. It reads nothing but its argument.
type rule func(objectChange) []risk

// rules returns all rules, in the order of their risks in a report. Each has a file rule_*.go, and cases in rules_test.go.
func rules() []rule { return []rule{lostData, refusals, breakingDefinition, restart, newImages} }

func risksOf(c objectChange) (risks []risk) {
	for _, apply := range rules() {
		risks = append(risks, apply(c)...)
	}
	return risks
}

// risk is a risk whose texts are not masked yet.
type risk struct {
	Risk
	// paths holds the fields that the API server refuses. Once they are masked, they become the Detail.
	paths []values.Path
}

func newRisk(kind RiskKind, detail, condition string) risk {
	return risk{Risk: Risk{Kind: kind, Detail: detail, Condition: condition}}
}

// await adds a condition to a risk.
func (r *risk) await(condition string) { r.Condition = phrase.Join(", ", r.Condition, condition) }

// objectChange is an object that a sync applies, on both sides.
type objectChange struct {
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
	// appCondition is what the existence of the app or its branch depends on, and specCondition what its new spec waits for.
	appCondition, specCondition string
}

func newChange(p *pair, e edit) objectChange {
	c := changeOf(p.after.app, e)
	c.appCondition, _ = p.conditionOf(fate{})
	c.specCondition = p.awaitedSync()
	return c
}

func changeOf(app *argocd.Application, e edit) objectChange {
	c := objectChange{id: e.id, before: e.before, after: e.after, answer: e.answer, app: app}
	c.differences = slices.DeleteFunc(slices.Clone(e.differences), func(d manifest.Difference) bool { return proof.VersionLabel(d.Path) })
	if e.change == manifest.Changed {
		c.recreatedFor = recreation(c)
	}
	if c.recreatedFor != "" {
		c.answer.Immutable = nil
	}
	return c
}

// recreation returns why a sync deletes an object that both sides have, or "".
func recreation(c objectChange) string {
	options := syncrules.OptionsOf(c.app)
	switch {
	case c.id.Kind == dryrun.DefinitionKind, isSkipped(c.after.Tree), c.before.Hook && c.after.Hook:
		return ""
	case c.after.Hook:
		return "it becomes a hook"
	case options.AlwaysRecreates(c.after.Tree):
		return "it has " + force + " and " + replace
	case !options.Forces(c.after.Tree):
		return ""
	case c.answer.Forced, len(c.answer.Immutable) > 0:
		return "it has " + force + ", and an immutable field changes"
	case len(c.answer.Invalid) > 0:
		return "it has " + force + ", and its update is refused"
	}
	return ""
}
