package report

import "slices"

// adviceHeader is the header of a table's column that holds advice.
const adviceHeader = "NEXT"

// Answer is a problem that has no rule, with the advice that ends it.
type Answer struct{ Problem, Fix string }

// EditAdvice replaces each piece of advice in the report: steps, fixes and commands. Messages, values and diffs stay as
// they are, since they can quote what the user has written.
func (r *Report) EditAdvice(edit func(string) string) {
	editEach(r.Next, edit)
	editEach(r.Undo, edit)
	r.Preface.editAdvice(edit)
	for _, g := range r.Groups {
		g.editAdvice(edit)
	}
}

// editAdvice replaces each piece of advice in the group and its subgroups, in place.
func (g Group) editAdvice(edit func(string) string) {
	editEach(g.Commands, edit)
	editEach(g.Undo, edit)
	for i, f := range g.Findings {
		g.Findings[i].Next = edit(f.Next)
	}
	for i, answer := range g.Answers {
		g.Answers[i].Fix = edit(answer.Fix)
	}
	if column := slices.Index(g.Header, adviceHeader); column >= 0 {
		for _, row := range g.Rows {
			row[column] = edit(row[column])
		}
	}
	for _, subgroup := range g.Groups {
		subgroup.editAdvice(edit)
	}
}

func editEach(texts []string, edit func(string) string) {
	for i, text := range texts {
		texts[i] = edit(text)
	}
}

// adviceLines returns the lines in which a piece of advice is shown.
func (r *Report) adviceLines(advice string) []string {
	if r.SplitAdvice == nil {
		return []string{advice}
	}
	return r.SplitAdvice(advice)
}
