package judge

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// What can happen to an object. One that is created again has a deletion and a creation.
const (
	creation     = "creation"
	modification = "change"
	deletion     = "deletion"
)

type event struct {
	what, key string
	confirmed bool // it waited for a confirmation
}

// events returns what Argo CD did, with each object's deletion before its creation.
func (r *Record) events() []event {
	events := between(r.Before, r.After, false)
	if r.Confirmed != nil {
		events = append(events, between(r.After, r.Confirmed, true)...)
	}
	return events
}

func between(before, after Snapshot, confirmed bool) (events []event) {
	for _, key := range sortedKeys(before, after) {
		old, now := before[key], after[key]
		if old.UID != now.UID && old.UID != "" {
			events = append(events, event{deletion, key, confirmed})
		}
		if old.UID != now.UID && now.UID != "" {
			events = append(events, event{creation, key, confirmed})
		}
		if old.UID == now.UID && old.Digest != now.Digest {
			events = append(events, event{modification, key, confirmed})
		}
	}
	return events
}

// states returns what each snapshot holds of an object.
func (r *Record) states(key string) []State {
	return []State{r.Before[key], r.After[key], r.Confirmed[key]}
}

// lineage returns the key with those of all its owners up to the root, before and after the change.
func (r *Record) lineage(key string) []string {
	keys := []string{key}
	for i := 0; i < len(keys); i++ {
		for _, state := range r.states(keys[i]) {
			keys = append(keys, group.Where(state.Owners, func(owner string) bool { return !slices.Contains(keys, owner) })...)
		}
	}
	return keys
}

// isReadBy reports whether a file is among those that an Application or a set names, or in one of their folders.
func (r *Record) isReadBy(file, key string) bool {
	return slices.ContainsFunc(r.states(key), func(state State) bool {
		return slices.ContainsFunc(state.Reads, func(name string) bool { return isIn(file, name) })
	})
}

// isIn reports whether a file has this path, or is in the folder of this path.
func isIn(file, name string) bool { return file == name || strings.HasPrefix(file, name+"/") }

// lost reports whether an object lost its uid, or is being deleted, without a confirmation.
func (r *Record) lost(key string) bool {
	before, after := r.Before[key], r.After[key]
	return before.UID != "" && (before.UID != after.UID || after.Deleting)
}

// lostBelow reports whether anything that the owner has, and whose key starts with prefix, was lost.
func (r *Record) lostBelow(owner, prefix string) bool {
	return slices.ContainsFunc(sortedKeys(r.Before), func(key string) bool {
		return key != owner && strings.HasPrefix(key, prefix) && r.lost(key) && slices.Contains(r.lineage(key), owner)
	})
}

// statefulSetOf returns the key of the StatefulSet that made a claim, or "".
func (r *Record) statefulSetOf(key string) string {
	for _, owner := range r.lineage(key)[1:] {
		if isKind(owner, kindStatefulSet) {
			return owner
		}
	}
	return ""
}

// namespaceOf returns the key of an object's Namespace.
func namespaceOf(key string) string {
	_, rest, _ := strings.Cut(key, " ")
	namespace, _, _ := strings.Cut(rest, "/")
	return Key(kindNamespace, "", namespace)
}
