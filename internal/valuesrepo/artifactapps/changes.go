package artifactapps

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Change is a difference between two trees of an app's values.
type Change struct {
	// Object names the changed object, as in "ClusterIssuer custom-ca". It is empty for a value that is not in one.
	Object string
	// Before and After are the paths in the two trees. They differ if the object has moved in its list. One of them is
	// nil if the object was added or removed.
	Before, After values.Path
}

// objectDepth is the length of the path of an object in the values, resources[INDEX].
const objectDepth = 2

// Path returns the path in the newer tree or, for a removed object, in the older one.
func (c Change) Path() values.Path {
	if c.After == nil {
		return c.Before
	}
	return c.After
}

// Text names a change, as in "ClusterIssuer custom-ca: spec.ca.secretName". The maskPath function hides the keys that
// are secrets.
func (c Change) Text(maskPath func(values.Path) values.Path) string {
	path := maskPath(c.Path())
	switch {
	case c.Object == "":
		return path.String()
	case c.Before == nil:
		return c.Object + " (added)"
	case c.After == nil:
		return c.Object + " (removed)"
	}
	return c.Object + ": " + path[objectDepth:].String()
}

// Changes returns up to limit differences between two trees of an app's values. The objects of an -artifacts release are
// paired by kind and name, so that one more object in the list is one change. For other apps, and if the objects only
// change their order or cannot be told apart, the paths are those of values.Differences.
func Changes(id app.ID, before, after map[string]any, limit int) []Change {
	var changes []Change
	if Named(id) {
		changes = objectChanges(before, after, limit)
	}
	if len(changes) > 0 {
		before = withoutObjects(before)
		after = withoutObjects(after)
	}
	for _, path := range values.Differences(before, after, limit-len(changes)) {
		changes = append(changes, Change{Before: path, After: path})
	}
	return changes
}

func withoutObjects(tree map[string]any) map[string]any {
	rest := maps.Clone(tree)
	delete(rest, resourcesKey)
	return rest
}

// identity tells the objects of one release apart. The namespace is empty if it is that of the release.
type identity struct{ group, kind, namespace, name string }

type entry struct {
	object map[string]any
	path   values.Path
}

func objectChanges(before, after map[string]any, limit int) []Change {
	was, wasValid := objectsOf(before)
	is, isValid := objectsOf(after)
	if !wasValid || !isValid {
		return nil
	}
	ids := slices.AppendSeq(slices.Collect(maps.Keys(was)), maps.Keys(is))
	slices.SortFunc(ids, func(a, b identity) int {
		return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.name, b.name), cmp.Compare(a.namespace, b.namespace), cmp.Compare(a.group, b.group))
	})
	ids = slices.Compact(ids)
	var changes []Change
	for i, id := range ids {
		if len(changes) >= limit {
			break
		}
		name := nameAt(ids, i)
		old, had := was[id]
		now, has := is[id]
		if !had || !has {
			changes = append(changes, Change{Object: name, Before: old.path, After: now.path})
			continue
		}
		for _, field := range values.Differences(old.object, now.object, limit-len(changes)) {
			changes = append(changes, Change{Object: name, Before: slices.Concat(old.path, field), After: slices.Concat(now.path, field)})
		}
	}
	return changes
}

// objectsOf indexes the objects in a tree of values. It reports false unless each has an identity of its own.
func objectsOf(tree map[string]any) (map[identity]entry, bool) {
	list, isList := tree[resourcesKey].([]any)
	if !isList && tree[resourcesKey] != nil {
		return nil, false
	}
	objects := map[identity]entry{}
	for i, item := range list {
		object, _ := item.(map[string]any)
		id := identity{
			kind:      kubefields.NestedString(object, "kind"),
			namespace: kubefields.NestedString(object, "metadata", "namespace"),
			name:      kubefields.NestedString(object, "metadata", "name"),
		}
		if group, _, hasGroup := strings.Cut(kubefields.NestedString(object, "apiVersion"), "/"); hasGroup {
			id.group = group
		}
		if _, isRepeated := objects[id]; isRepeated || id.kind == "" || id.name == "" {
			return nil, false
		}
		objects[id] = entry{object, values.Path{}.Key(resourcesKey).Index(i)}
	}
	return objects, true
}

// nameAt names one of the sorted objects. It adds the namespace or the group only if another object needs that to be
// told apart.
func nameAt(ids []identity, i int) string {
	id := ids[i]
	kind := id.kind
	name := id.name
	for _, neighbour := range ids[max(i-1, 0):min(i+2, len(ids))] {
		if neighbour.kind != id.kind || neighbour.name != id.name {
			continue
		}
		if neighbour.namespace != id.namespace && id.namespace != "" {
			name = id.namespace + "/" + id.name
		}
		if neighbour.group != id.group && id.group != "" {
			kind = id.kind + "." + id.group
		}
	}
	return kind + " " + name
}
