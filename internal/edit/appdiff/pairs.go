package appdiff

import (
	"cmp"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/environment"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// pair is an object of the app, with its partner in the other app.
type pair struct{ app, other *object }

// pairing says which objects of two apps are the same.
type pairing struct {
	pairs                  []pair
	onlyInApp, onlyInOther []*object
	// namespaces holds, for a namespace of the app, the one in which the other app has most partners.
	namespaces map[string]string
}

// pairObjects pairs the objects of one kind whose names are equal without the affixes of their apps, and without hashes. If several
// have such a name, their namespaces decide, and then their whole names.
func pairObjects(app, other side) *pairing {
	p := &pairing{onlyInApp: app.objects, onlyInOther: other.objects}
	ofApp, ofOther := app.plainIDs(other), other.plainIDs(app)
	p.pairBy(func(o *object) manifest.ID { return ofApp[o] }, func(o *object) manifest.ID { return ofOther[o] })
	p.findNamespaces()
	p.pairBy(
		func(o *object) manifest.ID { return p.inOtherNamespace(ofApp[o], o) },
		func(o *object) manifest.ID { return inOwnNamespace(ofOther[o], o) })
	p.pairBy(func(o *object) manifest.ID { return p.inOtherNamespace(o.id, o) }, func(o *object) manifest.ID { return inOwnNamespace(o.id, o) })
	return p
}

// plainIDs returns the group and the kind of each object, with its name without affix and hash.
func (s side) plainIDs(other side) map[*object]manifest.ID {
	ofOther := slices.Concat(other.affixNames(), other.releases)
	affix := promotion.AffixOf(s.name, s.affixNames(), other.affixNames())
	for _, release := range s.releases { // A chart can put its release into only some names.
		affix = append(affix, promotion.AffixOf("", []string{release}, ofOther)...)
	}
	ids := map[*object]manifest.ID{}
	for _, o := range s.objects {
		name := affix.Without(workload.WithoutHash(o.id))
		isOnlyAffix := len(group.Where(environment.Words(name), func(word string) bool { return !slices.Contains(affix, word) })) == 0
		if isOnlyAffix && slices.Contains(s.releases, o.id.Name) { // The releases blue and green can name their objects so.
			name = ""
		}
		ids[o] = manifest.ID{Group: o.id.Group, Kind: o.id.Kind, Name: name}
	}
	return ids
}

// pairBy pairs two of the remaining objects if no other has their key.
func (p *pairing) pairBy(keyInApp, keyInOther func(*object) manifest.ID) {
	inOther := map[manifest.ID][]*object{}
	for _, o := range p.onlyInOther {
		inOther[keyInOther(o)] = append(inOther[keyInOther(o)], o)
	}
	isPaired := map[*object]bool{}
	for _, same := range group.By(p.onlyInApp, keyInApp) {
		partners := inOther[keyInApp(same[0])]
		if len(same) == 1 && len(partners) == 1 {
			p.pairs = append(p.pairs, pair{app: same[0], other: partners[0]})
			isPaired[same[0]], isPaired[partners[0]] = true, true
		}
	}
	lacksPartner := func(o *object) bool { return !isPaired[o] }
	p.onlyInApp, p.onlyInOther = group.Where(p.onlyInApp, lacksPartner), group.Where(p.onlyInOther, lacksPartner)
}

// findNamespaces sets p.namespaces from the pairs that are known.
func (p *pairing) findNamespaces() {
	p.namespaces = map[string]string{}
	for _, inOne := range group.By(p.pairs, func(each pair) string { return each.app.id.Namespace }) {
		byOther := group.By(inOne, func(each pair) string { return each.other.id.Namespace })
		most := slices.MaxFunc(byOther, func(a, b []pair) int { return len(a) - len(b) })[0]
		p.namespaces[most.app.id.Namespace] = most.other.id.Namespace
	}
}

// inOtherNamespace returns the ID of an object of the app with the namespace that the other app has for it.
func (p *pairing) inOtherNamespace(id manifest.ID, o *object) manifest.ID {
	if o.isNamespace() {
		return manifest.ID{Kind: id.Kind, Name: cmp.Or(p.namespaces[o.id.Name], o.id.Name)}
	}
	id.Namespace = cmp.Or(p.namespaces[o.id.Namespace], o.id.Namespace)
	return id
}

// inOwnNamespace is the counterpart of inOtherNamespace for an object of the other app.
func inOwnNamespace(id manifest.ID, o *object) manifest.ID {
	if o.isNamespace() {
		return manifest.ID{Kind: id.Kind, Name: o.id.Name}
	}
	id.Namespace = o.id.Namespace
	return id
}

// renamed returns the namespaces and the objects that have other names in the other app. A hash alone is no other name.
func (p *pairing) renamed() (renamed []Rename) {
	for _, each := range p.pairs {
		isMoved := each.app.id.Namespace != each.other.id.Namespace && p.namespaces[each.app.id.Namespace] == each.other.id.Namespace
		if isMoved && each.app.showsNamespace() && each.other.showsNamespace() {
			renamed = append(renamed, Rename{App: "namespace/" + each.app.id.Namespace, Other: "namespace/" + each.other.id.Namespace})
		}
	}
	for _, each := range p.pairs {
		if each.app.title() != each.other.title() {
			renamed = append(renamed, Rename{App: each.app.title(), Other: each.other.title()})
		}
	}
	return group.Once(renamed)
}
