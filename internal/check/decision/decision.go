// Package decision says whether a write goes on, by the classes that the table of rules gives its findings. Commands and
// the controller only collect what a change brings, and act on the answer.
package decision

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/rules"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// RuleUnchecked is the rule for an app whose objects could not be checked.
const RuleUnchecked = "objects-unchecked"

// LossFlag is the name of the only flag that accepts a loss of data.
const LossFlag = "accept-data-loss"

// Answer is what becomes of a write. A greater answer is the stricter one.
type Answer int

const (
	// GoOn means that no finding stops the write.
	GoOn Answer = iota
	// Ask means that the write needs a person's consent. Where nobody can be asked, the answer is No.
	Ask
	// Refuse means that no consent helps.
	Refuse
)

// Writer describes who makes a change. The zero value is a person who has not agreed to anything.
type Writer struct {
	// Follows is true for reconcile, collect and the controller. They commit the platform's updates and users' submissions.
	Follows bool
	// HasOverrides matters only with Follows. It is true if the app has overrides, before or after the change.
	HasOverrides bool
	// HasAgreed is true if a flag has answered in advance, such as --yes. Such a flag stays in a script, so it accepts no loss of data.
	HasAgreed bool
	// AcceptedLosses holds the values of --accept-data-loss.
	AcceptedLosses []string
}

// Decision is the answer for a write.
type Decision struct {
	Answer Answer
	// Causes holds the findings that stop the write, worst first.
	Causes []finding.Finding
}

// Losses returns the objects whose loss of data stops the write.
func (d Decision) Losses() (objects []string) {
	for _, f := range d.Causes {
		if f.Lost != "" && !slices.Contains(objects, f.Lost) {
			objects = append(objects, f.Lost)
		}
	}
	return objects
}

// Consent returns the flags that answer the decision's question in advance. The argument is the flag that accepts all but a loss
// of data, such as --yes.
func (d Decision) Consent(agreement string) string {
	var flags []string
	if slices.ContainsFunc(d.Causes, func(f finding.Finding) bool { return f.Lost == "" }) {
		flags = append(flags, agreement)
	}
	if losses := d.Losses(); losses != nil {
		flags = append(flags, "--"+LossFlag+"="+finding.ShellQuote(strings.Join(losses, ",")))
	}
	return strings.Join(flags, " ")
}

// LostObject returns the name by which a consent names an object, such as shop/persistentvolumeclaim/uploads. The namespace can be "".
func LostObject(namespace, kind, name string) string {
	return path.Join(namespace, strings.ToLower(kind), name)
}

// Decide returns what becomes of a write. The findings must be those that the change brings, because what was wrong before
// does not stop it.
func Decide(w Writer, findings ...finding.Finding) Decision {
	var d Decision
	for _, f := range findings {
		if answer := w.answer(f); answer != GoOn {
			d.Answer = max(d.Answer, answer)
			d.Causes = append(d.Causes, f)
		}
	}
	rank := func(f finding.Finding) int { return slices.Index(rules.Classes(), ClassOf(f)) }
	slices.SortStableFunc(d.Causes, func(a, b finding.Finding) int {
		return cmp.Or(cmp.Compare(w.answer(b), w.answer(a)), cmp.Compare(rank(a), rank(b)))
	})
	return d
}

// answer returns what one finding does to a write.
func (w Writer) answer(f finding.Finding) Answer {
	class := ClassOf(f)
	switch {
	case f.Severity == finding.Error, class == rules.Leak:
		return Refuse
	case class == rules.Notice:
		return GoOn
	case f.Lost != "" && slices.Contains(w.AcceptedLosses, f.Lost):
		return GoOn
	case f.Lost != "":
		return Ask
	case class == rules.Unchecked && !w.Follows: // A person can bring the chart, and try again.
		return Refuse
	case w.Follows && !w.HasOverrides && class != rules.Harm: // apl-operator would have applied the same update.
		return GoOn
	case w.HasAgreed:
		return GoOn
	}
	return Ask
}

// ClassOf returns the class of a finding. A note is always a notice.
func ClassOf(f finding.Finding) rules.Class {
	if f.Severity == finding.Info {
		return rules.Notice
	}
	rule, _ := rules.Lookup(f.Rule) // A test makes sure that the table has every rule.
	if f.Severity == finding.Error {
		return rule.ErrorClass()
	}
	return rule.WarningClass()
}
