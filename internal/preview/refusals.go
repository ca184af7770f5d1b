package preview

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/secrets"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// describeDeclaration reports the answer about the Application or set itself, unless its owner lists it as an object.
func (c *description) describeDeclaration() {
	p := c.Pair
	answer := c.answers[p]
	if answer.Refused() && (c.Result == result.Same || c.Result == result.NotCompared) {
		c.Result = result.Changed
	}
	isListedByOwner := p.Owner != nil && !p.HasSetAsOwner() && p.Owner.Interest == graph.Selected
	if p.After == nil || c.Result == result.Failed || isListedByOwner {
		return
	}
	for _, r := range syncrisk.RefusalRisks(answer) {
		c.Risks = append(c.Risks, secrets.MaskRisk(r, c.mask.For(p.After.Tree)))
	}
	c.noteAnswer(phrase.Named(fmt.Sprint(p.After.Tree["kind"]), p.After.Name), answer, p.After.Tree)
}

// describeRelations adds the risks of the Application itself, the notes about its objects, and why some were not judged.
func (c *description) describeRelations(synced syncrisk.Assessment) {
	if err := c.unjudged[c.Pair]; err != nil && c.Result != result.Failed {
		c.leaveOut(err, result.NotCompared)
		c.Reach = result.Reached
	}
	for _, r := range synced.Risks {
		c.Risks = append(c.Risks, secrets.MaskRisk(r, c.mask.For(c.After.Tree)))
		c.Reach = result.Reached
		if c.Result == result.Same || c.Result == result.NotCompared {
			c.Result = result.Changed
		}
	}
	for _, note := range synced.Notes {
		found := c.mask.For(note.Tree)
		f := note.Finding
		f.App = c.Name
		f.Path = found.PathText(note.At)
		f.NamesObject = true
		f.Message = found.Hide(f.Message)
		f.Next = f.Next.Map(found.Hide)
		c.subjects[len(c.Findings)] = Subject{Object: note.Tree, Field: note.At}
		c.Findings = append(c.Findings, f)
	}
}

// noteAnswer adds the parts of an answer that are no risk. The trees are the versions of the object.
func (c *description) noteAnswer(subject string, answer dryrun.Answer, trees ...object) {
	if answer.Unchecked != "" {
		c.Unchecked++
	}
	if len(answer.Dropped)+len(answer.Suspect)+len(answer.Inherited) == 0 {
		return
	}
	found := c.mask.For(trees...)
	note := func(f finding.Finding, p dryrun.Problem) {
		f.App = c.Name
		f.Path = found.PathText(p.At)
		f.NamesObject = true
		f.Message = found.Hide(f.Message)
		c.subjects[len(c.Findings)] = Subject{Object: trees[len(trees)-1], Field: p.At}
		c.Findings = append(c.Findings, f)
	}
	for _, p := range answer.Dropped[:min(len(answer.Dropped), syncrisk.MaxReasons)] {
		message := subject + " has the unknown field " + found.PathText(p.At) + ", which the API server drops"
		note(finding.Finding{Rule: dryrun.RuleDropped, Severity: finding.Warning, Message: message, Next: p.Next.Map(found.Hide)}, p)
	}
	for _, p := range answer.Suspect[:min(len(answer.Suspect), syncrisk.MaxReasons)] {
		f := finding.Finding{Severity: finding.Warning, Message: subject + ": " + p.Message, Next: p.Next}
		f.Rule = dryrun.RuleOfSuspect(p)
		if p.CannotBeMeant && !c.isValidation && !c.isRollback { // Only a change has just been typed.
			f.Severity = finding.Error
		}
		note(f, p)
	}
	if len(answer.Inherited) > 0 {
		p := answer.Inherited[0]
		why := p.Message
		if len(p.At) > 0 {
			why = found.PathText(p.At) + ": " + why
		}
		message := "the " + subject + " cannot sync (" + why + "). It was already invalid before your change"
		note(finding.Finding{Rule: dryrun.RuleRefused, Severity: finding.Info, Message: message}, p)
	}
}
