package report

import "github.com/kubectl-apl/kubectl-apl/pkg/finding"

// Answer is a problem that has no rule, with the advice that ends it.
type Answer struct {
	Problem string
	Fix     finding.Advice
}

// EditAdvice replaces each piece of advice in the report: steps, fixes and commands. Messages, values and diffs stay as
// they are, since they can quote what the user has written.
func (r *Report) EditAdvice(edit func(finding.Advice) finding.Advice) {
	editEach(r.Next, edit)
	editEach(r.Undo, edit)
	r.Preface.editAdvice(edit)
	for _, g := range r.Groups {
		g.editAdvice(edit)
	}
}

// editAdvice replaces each piece of advice in the group and its subgroups, in place.
func (g Group) editAdvice(edit func(finding.Advice) finding.Advice) {
	editEach(g.Commands, edit)
	editEach(g.Undo, edit)
	for i, f := range g.Findings {
		g.Findings[i].Next = edit(f.Next)
	}
	for i, answer := range g.Answers {
		g.Answers[i].Fix = edit(answer.Fix)
	}
	editEach(g.RowAdvice, edit)
	for i, advice := range g.RowAdvice {
		g.Rows[i][len(g.Rows[i])-1] = advice.String()
	}
	for _, subgroup := range g.Groups {
		subgroup.editAdvice(edit)
	}
}

func editEach(texts []finding.Advice, edit func(finding.Advice) finding.Advice) {
	for i, text := range texts {
		texts[i] = edit(text)
	}
}

// adviceLines returns the lines in which a piece of advice is shown, so that no prose follows a command.
func adviceLines(advice finding.Advice) []string {
	return advice.Lines(func(finding.Step) bool { return true })
}
