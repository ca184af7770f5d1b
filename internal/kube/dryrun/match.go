package dryrun

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Located is a problem with the object that has it.
type Located struct {
	Problem
	// Object is zero if the document is no Kubernetes object. Source is its template, and Tree its manifest.
	Object manifest.ID
	Source string
	Tree   map[string]any
}

// Trace is what another version of the objects has of a problem.
type Trace struct {
	// Partner is the same problem in the other version, or nil.
	Partner *Located
	// Rewritten is true if the partner has another value in the field: one wrong value has replaced another.
	Rewritten bool
	// Hidden is true if the other version may have the problem unseen. The API server stops at some problems, so mending
	// one can reveal the next.
	Hidden bool
}

// Shared reports whether the other version has the problem too, or may have it.
func (t Trace) Shared() bool { return t.Partner != nil || t.Hidden }

// Traces returns a trace for each problem. It also returns the refusals that only the other version has.
func Traces(problems, others []Located) (traces []Trace, mended []Located) {
	partners := match(problems, others)
	for i, other := range others {
		if other.Refuses() && !slices.Contains(partners, &others[i]) {
			mended = append(mended, other)
		}
	}
	for i, p := range problems {
		t := Trace{Partner: partners[i]}
		if t.Partner != nil {
			t.Rewritten = !values.Equal(p.Value(), t.Partner.Value())
		} else {
			t.Hidden = slices.ContainsFunc(mended, p.mayBeBehind)
		}
		traces = append(traces, t)
	}
	return traces, mended
}

// mayBeBehind reports whether the object of a mended problem was the same around the field of p.
func (p Located) mayBeBehind(mended Located) bool {
	if mended.Object != p.Object || len(p.At) == 0 {
		return false
	}
	parent := p.At[:max(len(p.At)-1, 1)]
	return !values.Differs(mended.Tree, p.Tree, parent)
}

// match returns for each problem the same problem among the others, or nil. Values can rename an object and move the
// items of a list, so it pairs the closest first, and then those that only have the template and the field in common.
func match(problems, others []Located) []*Located {
	partners := make([]*Located, len(problems))
	taken := make([]bool, len(others))
	for _, identify := range []func(Located) string{
		func(p Located) string { return fmt.Sprint(p.Object, p.field(true), p.Value()) },
		func(p Located) string { return fmt.Sprint(p.Source, p.field(true), p.Value()) },
		func(p Located) string { return fmt.Sprint(p.Object, p.field(false), p.Value()) },
		func(p Located) string { return fmt.Sprint(p.Object, p.field(false)) },
		func(p Located) string { return fmt.Sprint(p.Source, p.field(false)) },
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
			list := free[id]
			if at := slices.IndexFunc(list, func(other int) bool { return !p.isInOtherItem(others[other]) }); at >= 0 {
				partners[i] = &others[list[at]]
				taken[list[at]] = true
				list[at] = list[0]
				free[id] = list[1:]
			}
		}
	}
	return partners
}

// isInOtherItem reports whether two problems of one field are in different items of a list, as in two containers. An item that only
// one version has may have been renamed.
func (p Located) isInOtherItem(other Located) bool {
	nameIn := func(l Located, depth int) string {
		return kubefields.NestedString(values.At(l.Tree, l.At[:depth+1]), "name")
	}
	has := func(l Located, depth int, name string) bool {
		items := kubefields.Nested[[]any](values.At(l.Tree, l.At[:depth]))
		return slices.ContainsFunc(items, func(item any) bool { return kubefields.NestedString(item, "name") == name })
	}
	for depth, step := range p.At[:min(len(p.At), len(other.At))] {
		if !step.IsIndex {
			continue
		}
		name, otherName := nameIn(p, depth), nameIn(other, depth)
		if name != otherName && has(other, depth, name) && has(p, depth, otherName) {
			return true
		}
	}
	return false
}

func (p Located) reason() string { return fmt.Sprintln(p.Object.Kind, p.Type, p.Message) }

// Value returns the value of the problem's field, or nil.
func (p Located) Value() any {
	v, _ := values.Lookup(p.Tree, p.At)
	return v
}

// Identity returns a text that is equal for a field of two versions of an object, however the items of its lists move. It differs if
// the field has another scalar. It is not masked.
func Identity(object map[string]any, at values.Path) string {
	p := Located{At: at, Tree: object}
	metadata := kubefields.NestedMap(object, "metadata")
	identity := fmt.Sprintln(object["kind"], metadata["namespace"], metadata["name"], p.field(true))
	switch p.Value().(type) {
	case map[string]any, []any:
		return identity
	}
	return identity + fmt.Sprint(p.Value())
}

// field returns the problem's path without indexes. With items, it identifies list items by name or content.
func (p Located) field(items bool) string {
	var out strings.Builder
	for i, step := range p.At {
		out.WriteString("/" + step.Key)
		if !step.IsIndex || !items {
			continue
		}
		item, _ := values.Lookup(p.Tree, p.At[:i+1])
		if fields, _ := item.(map[string]any); fields["name"] != nil {
			item = fields["name"]
		}
		fmt.Fprint(&out, item)
	}
	return out.String()
}
