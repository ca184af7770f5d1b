package preview

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// maxReasons limits the reasons that are listed for one object, and the fields of each.
const maxReasons = 5

// describeDeclaration reports the answer about the Application or set itself, unless its owner lists it as an object.
func (c *comparison) describeDeclaration() {
	p := c.pair
	if p.answer.Refused() && (c.Result == Same || c.Result == NotCompared) {
		c.Result = Changed
	}
	if p.after == nil || c.Result == Failed || p.owner != nil && !p.hasSetAsOwner() && p.owner.interest == selected {
		return
	}
	for _, risk := range c.refusalRisks(p.answer, p.after.tree) {
		risk.Condition = p.doubt
		c.Risks = append(c.Risks, risk)
	}
	c.noteAnswer(fmt.Sprint(p.after.tree["kind"], " ", p.after.name), p.answer, p.after.tree)
}

// refusalRisks returns a risk for each of the API server's reasons. The trees are the versions of the object.
func (c *comparison) refusalRisks(answer dryrun.Answer, trees ...object) []Risk {
	if !answer.Refused() {
		return nil
	}
	found := c.values.For(trees...)
	immutable := risksByReason(Immutable, answer.Immutable, found)
	if answer.Corrects {
		for i := range immutable {
			immutable[i].Condition = "if it exists, though it is invalid in the base"
		}
	}
	return append(risksByReason(Refused, answer.Invalid, found), immutable...)
}

func risksByReason(kind RiskKind, problems []dryrun.Problem, found *mask.Masker) (risks []Risk) {
	var reasons []dryrun.Problem
	fields := map[string][]string{}
	for _, p := range problems {
		if fields[p.Message] == nil {
			reasons = append(reasons, p)
		}
		fields[p.Message] = append(fields[p.Message], found.PathText(p.At))
	}
	for _, p := range reasons[:min(len(reasons), maxReasons)] {
		detail := phrase.List(slices.Compact(fields[p.Message]), maxReasons)
		risks = append(risks, Risk{Kind: kind, Detail: detail, Reason: found.Hide(p.Message), Next: found.Hide(p.Next)})
	}
	return risks
}

// noteAnswer adds the parts of an answer that are no risk. The trees are the versions of the object.
func (c *comparison) noteAnswer(subject string, answer dryrun.Answer, trees ...object) {
	if answer.Unchecked {
		c.Unchecked++
	}
	if len(answer.Dropped)+len(answer.Inherited) == 0 {
		return
	}
	found := c.values.For(trees...)
	note := func(f finding.Finding, p dryrun.Problem) {
		f.App = c.Name
		f.Path = found.PathText(p.At)
		f.Message = found.Hide(subject + ": " + f.Message)
		c.Findings = append(c.Findings, f)
	}
	for _, p := range answer.Dropped[:min(len(answer.Dropped), maxReasons)] {
		note(finding.Finding{Rule: dryrun.RuleDropped, Severity: finding.Warning, Message: dryrun.DropsField, Next: found.Hide(p.Next)}, p)
	}
	if len(answer.Inherited) > 0 {
		p := answer.Inherited[0]
		note(finding.Finding{Rule: dryrun.RuleRefused, Severity: finding.Info, Message: "it is invalid in the base too: " + p.Message}, p)
	}
}

// awaitCorrection adds a condition to the risks of an app's objects, if they follow from a manifest of the app or of an
// owner that the API server refuses.
func (c *comparison) awaitCorrection() {
	for p := c.pair; p != nil && !p.sameSpec(); p = p.owner {
		if !p.answer.Refused() {
			continue
		}
		for _, o := range c.Objects {
			for i, risk := range o.Risks {
				o.Risks[i].Condition = phrase.Join(", ", risk.Condition, "once "+p.after.name+" is valid")
			}
		}
		return
	}
}
