package artifact

import "maps"

import "strings"

// GroupKind identifies a kind, regardless of version. Group is empty for the core group.
type GroupKind struct{ Group, Kind string }

// String formats the kind as kubectl does: Kind.group, or only Kind for the core group.
func (k GroupKind) String() string {
	if k.Group == "" {
		return k.Kind
	}
	return k.Kind + "." + k.Group
}

// Scopes records which kinds are namespaced. It consults, in order: the kinds that the cluster serves, the
// CustomResourceDefinitions passed to Define, the built-in kinds, and the platform's kinds. Both group and kind must
// match.
type Scopes struct {
	served, defined, builtIn map[GroupKind]bool
}

// NewScopes returns Scopes that contain the built-in kinds and the platform's kinds. The argument maps each kind that a
// cluster serves to true if it is namespaced. The map may be nil.
func NewScopes(served map[GroupKind]bool) *Scopes {
	s := &Scopes{served: served, defined: map[GroupKind]bool{}, builtIn: map[GroupKind]bool{}}
	maps.Copy(s.builtIn, platformKinds())
	maps.Copy(s.builtIn, BuiltIn())
	return s
}

// Namespaced reports whether a kind is namespaced. ok is false if the kind is unknown.
func (s *Scopes) Namespaced(kind GroupKind) (namespaced, ok bool) {
	for _, from := range []map[GroupKind]bool{s.served, s.defined, s.builtIn} {
		if namespaced, ok := from[kind]; ok {
			return namespaced, true
		}
	}
	return false, false
}

// row lists the namespaced and cluster-scoped kinds of one API group, separated by spaces.
type row struct{ group, namespaced, cluster string }

func table(rows []row) map[GroupKind]bool {
	out := map[GroupKind]bool{}
	for _, r := range rows {
		for kind := range strings.FieldsSeq(r.namespaced) {
			out[GroupKind{r.group, kind}] = true
		}
		for kind := range strings.FieldsSeq(r.cluster) {
			out[GroupKind{r.group, kind}] = false
		}
	}
	return out
}
