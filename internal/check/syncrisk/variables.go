package syncrisk

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// RuleVariableOrder is the rule for a new variable that refers to one further down its list.
const RuleVariableOrder = "variable-order"

// addBrokenVariables adds the references to variables that a change breaks, so that a pod gets the text $(NAME).
func addBrokenVariables(out *Assessment) {
	for _, e := range out.Edits {
		if e.Change == "" || !e.IsSent() {
			continue
		}
		risks, notes := lateVariables(e)
		var reasons []string
		for _, risk := range slices.Concat(risks, lostVariables(e)) {
			if !slices.Contains(reasons, risk.Reason) {
				reasons = append(reasons, risk.Reason)
				out.AddRisk(e.Placed(), risk)
			}
		}
		out.Notes = append(out.Notes, notes...)
	}
}

// lateVariables finds a variable that refers to one further down its list. That is a risk if the reference has worked before.
// Otherwise the text may be meant, and it is a warning.
func lateVariables(e Edit) (risks []Risk, notes []Note) {
	earlier := references.VariableUses(e.PlacedBefore())
	for _, use := range references.VariableUses(e.Placed()) {
		old := slices.IndexFunc(earlier, use.Same)
		if !use.IsEarly || (old >= 0 && earlier[old].IsEarly) {
			continue
		}
		reason := "the variable " + use.In + " is defined before " + use.Name + ", so it gets the literal text $(" + use.Name + ")"
		next := finding.Prose("put " + use.Name + " first, also in a patch that has " + use.In)
		if old >= 0 && !use.HasEnvFrom {
			risks = append(risks, Risk{Kind: BrokenReference, Reason: reason, Next: next, Paths: []values.Path{use.At}})
			continue
		}
		if use.HasEnvFrom {
			reason += ", or the value from envFrom"
		}
		note := e.note(RuleVariableOrder, finding.Warning, reason, next)
		note.At = use.At
		if !slices.ContainsFunc(notes, func(other Note) bool { return other.Message == note.Message }) {
			notes = append(notes, note)
		}
	}
	return risks, notes
}

// lostVariables finds a $(NAME) whose container no longer defines NAME, and cannot get it from envFrom.
func lostVariables(e Edit) (risks []Risk) {
	for _, v := range references.UndefinedVariables(e.Placed()) {
		if v.HasEnvFrom || !v.IsDefinedIn(e.PlacedBefore()) {
			continue
		}
		reason := "the container " + v.Container + " no longer has the variable " + v.Name + ", so it gets the literal text $(" + v.Name + ")"
		next := finding.Prose("keep " + v.Name + ", or also update the references to it")
		risks = append(risks, Risk{Kind: BrokenReference, Reason: reason, Next: next, Paths: []values.Path{v.At}})
	}
	return risks
}
