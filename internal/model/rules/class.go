package rules

import "strings"

// Class says what a finding means for a write. Package decision turns classes into the decision of every command.
type Class string

// The classes.
const (
	// Leak means that a secret would get into git.
	Leak Class = "leak"
	// Unchecked means that a check could not run, as without the chart.
	Unchecked Class = "unchecked"
	// Harm means that data or work is lost, or that something which runs stops.
	Harm Class = "harm"
	// Futile means that the change fails, or has no effect.
	Futile Class = "futile"
	// Notice means that git cannot tell whether the result is unwanted.
	Notice Class = "notice"
)

// Classes returns all classes, worst first.
func Classes() []Class { return []Class{Leak, Unchecked, Harm, Futile, Notice} }

// ErrorClass returns the class of the rule's errors.
func (r Rule) ErrorClass() Class {
	class, _, _ := strings.Cut(r.Class, ", ")
	return Class(class)
}

// WarningClass returns the class of the rule's warnings. For "leak, notice", that is Notice.
func (r Rule) WarningClass() Class {
	_, class, differs := strings.Cut(r.Class, ", ")
	if !differs {
		return r.ErrorClass()
	}
	return Class(class)
}

// OnWrite says in sentences what the rule's findings do to a command that writes.
func (r Rule) OnWrite() string {
	var sentences []string
	if strings.Contains(r.Severity, "error") {
		sentences = append(sentences, "An error (class "+string(r.ErrorClass())+") "+onError(r.ErrorClass()))
	}
	if strings.Contains(r.Severity, "warning") {
		sentences = append(sentences, "A warning (class "+string(r.WarningClass())+") "+onWarning(r.WarningClass(), r.consent()))
	}
	if strings.Contains(r.Severity, "info") {
		sentences = append(sentences, "A note (class notice) does not block the change.")
	}
	return strings.Join(sentences, " ")
}

// consent returns the flag that accepts the rule's warnings.
func (r Rule) consent() string {
	if r.ID == "data-loss" || r.ID == "remove-data" {
		return "--accept-data-loss"
	}
	return "--yes"
}

const blocks = "blocks the change, even with `--yes`."

func onError(class Class) string {
	if class == Leak {
		return blocks + " To accept a secret, add an exception to `.apl.yaml`."
	}
	return blocks
}

func onWarning(class Class, consent string) string {
	prompts := "makes the command prompt for confirmation, if your change introduces the problem. " +
		"Without a terminal, the command writes nothing unless you pass `" + consent + "`. "
	const unattended = "`reconcile`, `collect` and the controller skip the app"
	switch class {
	case Leak:
		return onError(class)
	case Unchecked:
		return blocks + " " + unattended + " if it has overrides."
	case Harm:
		return prompts + unattended + "."
	case Futile:
		return prompts + unattended + " if it has overrides."
	default:
		return "does not block the change."
	}
}
