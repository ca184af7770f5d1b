package gate

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// match returns for each problem the same problem of another render, or nil. Values can rename an object and move the
// items of a list, so it pairs the closest first, and then those that only have the template and the field in common.
func match(problems, others []Problem) []*Problem {
	partners := make([]*Problem, len(problems))
	taken := make([]bool, len(others))
	for _, identify := range []func(Problem) string{
		func(p Problem) string { return fmt.Sprint(p.Object, p.field(true), p.value()) },
		func(p Problem) string { return fmt.Sprint(p.Source, p.field(true), p.value()) },
		func(p Problem) string { return fmt.Sprint(p.Object, p.field(false), p.value()) },
		func(p Problem) string { return fmt.Sprint(p.Object, p.field(false)) },
		func(p Problem) string { return fmt.Sprint(p.Source, p.field(false)) },
	} {
		free := map[string][]int{}
		for i, other := range others {
			if !taken[i] {
				id := other.reason() + identify(other)
				free[id] = append(free[id], i)
			}
		}
		for i, p := range problems {
			if partners[i] != nil {
				continue
			}
			id := p.reason() + identify(p)
			if list := free[id]; len(list) > 0 {
				partners[i] = &others[list[0]]
				taken[list[0]] = true
				free[id] = list[1:]
			}
		}
	}
	return partners
}

// hiddenBy returns a test for a problem that another render may have had unseen. The API server stops at some problems,
// so that mending one can bring the next to light. partners is the result of match for the other render's problems.
func hiddenBy(others []Problem, partners []*Problem) func(Problem) bool {
	var mended []Problem
	for i := range others {
		if others[i].Refuses() && !slices.Contains(partners, &others[i]) {
			mended = append(mended, others[i])
		}
	}
	return func(p Problem) bool {
		return slices.ContainsFunc(mended, func(m Problem) bool {
			return m.Object == p.Object && len(p.At) > 0 && !differs(m.object.Tree, p.object.Tree, p.At[:max(len(p.At)-1, 1)])
		})
	}
}

func (p Problem) reason() string { return fmt.Sprintln(p.Object.Kind, p.Type, p.Message) }

// value returns the value of the problem's field, or nil.
func (p Problem) value() any {
	v, _ := values.Lookup(p.object.Tree, p.At)
	return v
}

// field returns the problem's path without indexes. With items, it tells list items by their name or their content.
func (p Problem) field(items bool) string {
	var out strings.Builder
	for i, step := range p.At {
		out.WriteString("/" + step.Key)
		if !step.IsIndex || !items {
			continue
		}
		item, _ := values.Lookup(p.object.Tree, p.At[:i+1])
		if fields, _ := item.(map[string]any); fields["name"] != nil {
			item = fields["name"]
		}
		fmt.Fprint(&out, item)
	}
	return out.String()
}
