package marker

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Exposed returns the values that a report could give away: those at or below the changed paths, and those that it shows.
func (r Release) Exposed(changed []values.Path, shown *Shown) []Value {
	changes := ChangesAt(changed)
	return slices.DeleteFunc(Values(r.Effective), func(v Value) bool { return !changes.Touch(v) && !shown.Has(v) })
}

// Uncleared returns the exposed values that are still to be tested after a comparison with another release. If both
// have the same Secrets, the change itself has served as the marker for each simple value that it replaces. So most
// changes leave nothing to test.
func (r Release) Uncleared(other Release, changed []values.Path, exposed []Value) []Value {
	sameSecrets := other.Rendered != nil && slices.Equal(Data(r.Rendered), Data(other.Rendered))
	changes := ChangesAt(changed)
	moved := map[any]bool{} // a value that only moves to another key changes no Secret either
	for _, v := range Values(other.Effective) {
		if changes.Touch(v) {
			moved[v.Content] = true
		}
	}
	var out []Value
	for _, v := range exposed {
		isChangedSwitch := changes.Touch(v) && !v.IsKey && v.canSwitch()
		if sameSecrets && isChangedSwitch && !moved[v.Content] {
			continue
		}
		if accepted, _ := values.Lookup(other.Effective, v.Path); len(mask.Spellings(accepted)) > 0 {
			v.Accepted = accepted
		}
		out = append(out, v)
	}
	return out
}

// Changes is a set of changed paths, as a tree of their steps. The zero value is empty.
type Changes struct {
	isEnd bool
	next  map[values.Step]*Changes
}

// ChangesAt returns the set of some paths.
func ChangesAt(paths []values.Path) *Changes {
	root := &Changes{}
	for _, path := range paths {
		c := root
		for _, step := range path {
			if c.next == nil {
				c.next = map[values.Step]*Changes{}
			}
			if c.next[step] == nil {
				c.next[step] = &Changes{}
			}
			c = c.next[step]
		}
		c.isEnd = true
	}
	return root
}

// Touch reports whether a value is at, above or below one of the paths.
func (c *Changes) Touch(v Value) bool {
	for _, step := range v.Path {
		if c.isEnd {
			return true
		}
		c = c.next[step]
		if c == nil {
			return false
		}
	}
	return c.isEnd || len(c.next) > 0
}

// Texts returns all spellings of the values, for mask.NewContents.
func Texts(found []Value) []string {
	var out []string
	for _, v := range found {
		out = append(out, mask.Spellings(v.Content)...)
	}
	return out
}
