package appdiff

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/output"
)

// OfVersions returns the fields in which two versions of one app differ, for history. The documents must have their trees. Only
// objects of the same name are paired, apart from the hash of a generated one. Difference.App has the earlier value.
func OfVersions(earlier, later []output.Document) ([]Difference, error) {
	var before, after side
	if err := before.addObjects(earlier, later, ""); err != nil {
		return nil, err
	}
	if err := after.addObjects(later, earlier, ""); err != nil {
		return nil, err
	}
	withoutHash := func(o *object) manifest.ID {
		id := o.id
		id.Name = workload.WithoutHash(id)
		return id
	}
	p := &pairing{onlyInApp: before.objects, onlyInOther: after.objects}
	p.pairBy(withoutHash, withoutHash)
	rehashed := group.Where(p.pairs, func(each pair) bool { return each.app.id.Name != each.other.id.Name })
	names := newRenames(before, after, &pairing{pairs: rehashed})
	var differences []Difference
	for _, each := range p.pairs {
		differences = append(differences, differencesOf(each, names)...)
	}
	slices.SortStableFunc(differences, func(a, b Difference) int { return a.Topic.rank() - b.Topic.rank() })
	return differences, nil
}
