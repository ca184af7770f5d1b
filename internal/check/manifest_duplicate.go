package check

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// duplicates reports objects that are defined more than once, and returns the copies to remove. It keeps the copy at
// the correct path, or else the first. It ignores the API version and the case of the kind when it compares objects.
// Duplicate Applications are left to checkOwners.
func (p *placer) duplicates(files []*manifest) (again map[*object]bool) {
	again = map[*object]bool{}
	groups := map[layout.ObjectID][]*object{}
	for _, m := range files {
		for _, o := range m.objects {
			if !m.applied || o.Generated || o.groupKind() == applicationKind() {
				continue
			}
			id := p.identity(o)
			groups[id] = append(groups[id], o)
		}
	}
	for _, list := range groups {
		slices.SortStableFunc(list, func(a, b *object) int { return strings.Compare(a.path, b.path) })
		keep := max(slices.IndexFunc(list, func(o *object) bool { _, wrong := p.misplaced(o); return !wrong }), 0)
		for i, o := range list {
			if i == keep {
				continue
			}
			again[o] = true
			if first := list[keep]; p.selected.touches(o.path, first.path) {
				p.found = append(p.found, finding.Finding{Rule: RuleDuplicate, Severity: finding.Error, App: name(o.release), File: o.path, Line: o.name.line, Column: o.name.column,
					OtherFile: first.path, Path: "metadata.name", Message: fmt.Sprintf("duplicate %s, also defined at %s:%d", o.place(), first.path, first.begin.line),
					Next: "remove one of them: Argo CD applies both, and either may win"})
			}
		}
	}
	return again
}

// identity returns the key that identifies an object in a cluster.
func (p *placer) identity(o *object) layout.ObjectID {
	id := o.ID
	id.Kind = strings.ToLower(id.Kind)
	id.Namespace = o.home()
	if namespaced, known := p.scopes.Namespaced(o.groupKind()); known && !namespaced {
		id.Namespace = ""
	}
	return id
}
