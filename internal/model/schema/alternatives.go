package schema

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v5"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxLeaves limits the errors that one validation collects before they are sorted and truncated.
const maxLeaves = 10_000

// reader converts the errors of the jsonschema library to violations.
type reader struct {
	schema   *Schema
	tree     map[string]any
	canceled func() bool // reports whether the context is done
	more     int
	count    int
}

// leaves turns the innermost errors of an error tree into violations. Of anyOf and oneOf, it uses the closest branch.
func (r *reader) leaves(e *jsonschema.ValidationError) []Violation {
	switch {
	case e.Message == "oneOf failed", e.Message == "anyOf failed":
		return r.alternatives(e)
	case len(e.Causes) == 0, keywordOf(pointerOf(e)) == "minContains":
		if r.count++; r.count > maxLeaves || r.canceled() {
			r.more++
			return nil
		}
		return r.violations(e)
	}
	var list []Violation
	for _, cause := range e.Causes {
		list = append(list, r.leaves(cause)...)
	}
	return list
}

// alternatives returns the violations for a value that matches no branch of an anyOf or oneOf. If every branch rejects
// the value's type, one violation lists the allowed types. Otherwise it returns the violations of the closest branch.
func (r *reader) alternatives(e *jsonschema.ValidationError) []Violation {
	list := r.closest(e)
	for i := range list {
		list[i].Choice = e.InstanceLocation + " " + pointerOf(e)
	}
	return list
}

func (r *reader) closest(e *jsonschema.ValidationError) []Violation {
	path, _ := resolve(r.tree, tokens(e.InstanceLocation))
	var best []Violation
	var wanted []string
	var typed Violation
	wrongType := 0
	for _, cause := range e.Causes {
		list := r.leaves(cause)
		if len(list) == 0 {
			continue // this branch's errors were dropped because of maxLeaves
		}
		if i := slices.IndexFunc(list, func(v Violation) bool { return v.Keyword == "type" && v.Path.Compare(path) == 0 }); i >= 0 {
			wrongType++
			next := cmp.Or(typed.Next, list[i].Next)
			typed = list[i]
			typed.Next = next
			types, _, _ := strings.Cut(strings.TrimPrefix(list[i].Message, "expected "), ", but got ")
			wanted = append(wanted, strings.Split(types, " or ")...)
		}
		if best == nil || mismatch(list, path) < mismatch(best, path) {
			best = list
		}
	}
	switch {
	case len(best) == 0:
		return nil
	case len(e.Causes) == 1:
		return best
	case wrongType == len(e.Causes):
		slices.Sort(wanted)
		_, got, _ := strings.Cut(typed.Message, ", but got ")
		typed.SchemaPath = pointerOf(e)
		typed.Message = fmt.Sprintf("expected %s, but got %s", strings.Join(slices.Compact(wanted), " or "), got)
		return []Violation{typed}
	}
	note := fmt.Sprintf("this is the closest of %d schema alternatives for %s", len(e.Causes), shorten(path.String()))
	for i := range best {
		best[i].Next = finding.JoinAdvice("; ", best[i].Next, finding.Prose(note))
	}
	return best
}

// mismatch scores how badly a branch matches; lower is closer. A wrong type weighs most. A const or enum mismatch comes
// next, because those keywords usually select the branch. The number of violations weighs least.
func mismatch(list []Violation, at values.Path) int {
	badness := len(list)
	for _, v := range list {
		depth := len(v.Path) - len(at)
		switch {
		case depth == 0 && v.Keyword == "type":
			badness += 4 * maxLeaves
		case depth <= 1 && (v.Keyword == "const" || v.Keyword == "enum"):
			badness += 2 * maxLeaves
		case depth == 0 && v.Keyword == "required":
			badness++
		}
	}
	return badness
}

// keywordOf returns the last keyword of a schema pointer. It skips the key and index that follow dependencies and
// dependentRequired.
func keywordOf(pointer string) string {
	list := tokens(pointer)
	if len(list) == 0 {
		return ""
	}
	last := list[len(list)-1]
	if len(list) >= 3 && index(last, math.MaxInt) >= 0 {
		return list[len(list)-3]
	}
	return last
}

func pointerOf(e *jsonschema.ValidationError) string {
	_, pointer, _ := strings.Cut(e.AbsoluteKeywordLocation, "#")
	return pointer
}

func compareFold(a, b string) int {
	return cmp.Or(cmp.Compare(strings.ToLower(a), strings.ToLower(b)), cmp.Compare(a, b))
}
