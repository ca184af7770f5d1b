package manifest

import (
	"cmp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Change is the kind of a Difference.
type Change string

// The kinds of change.
const (
	// Added and Removed apply to whole objects, so Difference.Path is empty.
	Added   Change = "added"
	Removed Change = "removed"
	// Changed applies to a field.
	Changed Change = "changed"
	// Renamed marks an object whose name changes on every render. Only the functions Noise and Shared report it.
	Renamed Change = "renamed"
)

// Difference is an object or a field that differs between two renderings.
type Difference struct {
	// Object identifies the object. A random name is replaced by "*", "*2" and so on, in template order.
	Object ID
	// Source is the template that rendered the object.
	Source string
	Change Change
	// Path is the path of the changed field.
	Path values.Path
	// Before and After are the field's values, or nil if it is absent. They never contain Secret data.
	Before, After any
	// Secret reports whether Before and After are omitted because the field belongs to a Secret.
	Secret bool
	// Breaking describes a CustomResourceDefinition change that breaks existing objects. Otherwise it is empty.
	Breaking string
	// Immutable is true if the API server rejects updates of the field, so that a sync would fail.
	Immutable bool

	lines []int  // indexes of the differing lines of a string; nil means the whole value
	name  string // one of the names that a Renamed object had
}

// Compare returns the differences between two renderings, sorted by object and path. It pairs objects by group, kind,
// namespace and name, and compares the fields as gitops-engine normalises them. The diff runs in both directions,
// because the engine only reports fields of the desired object. Only fields in which the manifests differ are reported, so
// no default that neither has. Byte-identical documents in the same order are not parsed.
//
// The noise argument lists random output to ignore, as returned by Noise or Shared. A random field is blanked on both
// sides, so other items of the same list and other lines of the same string are still compared. Objects with random
// names are paired by template, kind and order.
//
// Objects that would take the engine seconds, such as a Pod with thousands of variables, are compared without it. A field
// that one side leaves to its default is then a difference.
//
// The error wraps ErrObject if a document is not a Kubernetes object.
func Compare(before, after []Text, noise ...Difference) ([]Difference, error) {
	before, after = withoutEqual(before, after)
	a, err := parseAll(before)
	if err != nil {
		return nil, err
	}
	b, err := parseAll(after)
	if err != nil {
		return nil, err
	}
	inferNamespaces(a, b)
	inferNamespaces(b, a)
	pairs, removed, added := pair(a, b)
	more, removed, added := pairRenamed(removed, added, noise)
	var out []Difference
	var spent effort
	fields := randomFields(noise)
	for _, p := range append(pairs, more...) {
		differences, err := p.compare(fields[p.id], &spent)
		if err != nil {
			return nil, err
		}
		out = append(out, differences...)
	}
	for _, o := range removed {
		out = append(out, Difference{Object: o.id, Source: o.source, Change: Removed, Breaking: crdRemoval(o)})
	}
	for _, o := range added {
		out = append(out, Difference{Object: o.id, Source: o.source, Change: Added})
	}
	sortDifferences(out)
	return out, nil
}

func sortDifferences(list []Difference) {
	slices.SortStableFunc(list, func(x, y Difference) int {
		return cmp.Or(cmp.Compare(x.Object.String(), y.Object.String()), x.Path.Compare(y.Path), slices.Compare(x.lines, y.lines), cmp.Compare(x.name, y.name))
	})
}

// withoutEqual drops the documents that are byte-identical on both sides, unless their order differs. Order matters
// because Argo CD applies the last copy of a duplicated object.
func withoutEqual(a, b []Text) (restA, restB []Text) {
	have := map[Text]int{}
	for _, t := range b {
		have[t]++
	}
	var equalA, equalB []Text
	for _, t := range a {
		if have[t] > 0 {
			have[t]--
			equalA = append(equalA, t)
			continue
		}
		restA = append(restA, t)
	}
	for _, t := range slices.Backward(b) {
		if have[t] > 0 {
			have[t]--
			restB = append(restB, t)
			continue
		}
		equalB = append(equalB, t)
	}
	slices.Reverse(restB)
	slices.Reverse(equalB)
	if !slices.Equal(equalA, equalB) {
		return a, b
	}
	return restA, restB
}

// inferNamespaces fills in missing namespaces in the first list. An object gets its default namespace if the second
// list has the same object in that namespace.
func inferNamespaces(list, other []object) {
	named := map[ID]bool{}
	for _, o := range other {
		named[o.id] = true
	}
	for i, o := range list {
		id := o.id
		id.Namespace = o.namespace
		if o.id.Namespace == "" && named[id] && !named[o.id] {
			list[i].id = id
			o.tree.SetNamespace(id.Namespace)
		}
	}
}

func parseAll(texts []Text) ([]object, error) {
	if err := checkEntries(texts); err != nil {
		return nil, err
	}
	var out []object
	for _, t := range texts {
		objects, err := parse(t)
		if err != nil {
			return nil, err
		}
		out = append(out, objects...)
		if len(out) > maxObjects {
			return nil, tooLarge(t, maxObjects, "objects")
		}
	}
	return out, nil
}

// pair matches objects by ID, and also returns the unmatched objects. Objects with the same ID are matched in order.
func pair(a, b []object) (pairs []objectPair, restA, restB []object) {
	byID := map[ID][]int{}
	for i, o := range b {
		byID[o.id] = append(byID[o.id], i)
	}
	used := make([]bool, len(b))
	for _, old := range a {
		open := byID[old.id]
		if len(open) == 0 {
			restA = append(restA, old)
			continue
		}
		used[open[0]], byID[old.id] = true, open[1:]
		pairs = append(pairs, objectPair{id: old.id, before: old, after: b[open[0]]})
	}
	for i, o := range b {
		if !used[i] {
			restB = append(restB, o)
		}
	}
	return pairs, restA, restB
}
