package applied

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Fields returns the leaves below the named fields of an Application's spec that apl-operator owns. Their paths start
// at the root of the Application. Without managedFields, it returns none.
//
// If the root app has reverted a field, the operator no longer owns it, and it is taken from Platform.Observed. A field
// that the operator does own has the value of its latest write, so that one wins.
func (p *Platform) Fields(live *argocd.Application, names ...string) []values.Leaf {
	leaves := ownedLeaves(live, names)
	if p.Observed == nil {
		return leaves
	}
	if seen := p.Observed(live.Name()); seen != nil && seen.UID() == live.UID() {
		for _, leaf := range ownedLeaves(seen, names) {
			if !slices.ContainsFunc(leaves, func(l values.Leaf) bool { return l.Path.Compare(leaf.Path) == 0 }) {
				leaves = append(leaves, leaf)
			}
		}
	}
	return leaves
}

func ownedLeaves(a *argocd.Application, names []string) (leaves []values.Leaf) {
	for _, name := range names {
		at := values.Path{}.Key("spec").Key(name)
		value, _ := values.Lookup(a.Object(), at)
		for _, leaf := range values.Leaves(value, at) {
			var keys []string
			for _, step := range leaf.Path {
				keys = append(keys, step.Key)
			}
			if leaf.Value != nil && slices.ContainsFunc(a.Writes(keys...), byOperator) {
				leaves = append(leaves, leaf)
			}
		}
	}
	return leaves
}
