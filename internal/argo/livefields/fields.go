package livefields

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/deepcopy"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/text/jsonnum"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// comparison compares the versions of an object with the live one, as diff --manifests does.
type comparison struct {
	left manifest.Left
	live map[string]any
	// trusted holds the managers whose fields Argo CD ignores.
	trusted []string
}

// missing returns the fields that an edit changes from before to after, and whose change has not reached the live object.
// For a new object, before is nil.
func (c comparison) missing(before, after map[string]any) (missing []Missing, err error) {
	now, drift, err := c.drift(after)
	if err != nil {
		return nil, err
	}
	edits := merge.Changes(deepcopy.WithoutNulls(before), deepcopy.WithoutNulls(after))
	for _, d := range drift {
		if slices.ContainsFunc(edits, func(edit merge.Change) bool { return concerns(d, edit) }) {
			missing = append(missing, Missing{Object: c.left.ID, Field: d.Path, Managers: namesOf(ownersOf(c.live, d.Path))})
		}
	}
	if missing != nil || before == nil {
		return missing, nil
	}
	_, fromBefore, err := c.drift(before)
	for _, edit := range edits {
		field := beforeIndex(edit.Path)
		isRemoved := merge.IsAbsent(merge.At(after, field))
		hasNewValue := slices.ContainsFunc(fromBefore, func(d merge.Change) bool { return overlap(d.Path, field) })
		if !isRemoved || tree.IsEmpty(merge.At(now, field)) || hasNewValue {
			continue
		}
		// A sync leaves a field alone that another manager has put back, so only its owner tells it from a default.
		if keepers := slices.DeleteFunc(ownersOf(c.live, field), c.mayKeep); len(keepers) > 0 {
			missing = append(missing, Missing{Object: c.left.ID, Field: field, Managers: namesOf(keepers)})
		}
	}
	return missing, err
}

// drift returns the live object without the fields that Argo CD ignores, and what a sync of a version would change in it.
func (c comparison) drift(rendered map[string]any) (now map[string]any, changes []merge.Change, err error) {
	now, synced, err := c.left.Applied(rendered, c.live)
	if err != nil {
		return nil, nil, err
	}
	isNoChange := func(d merge.Change) bool { return tree.IsEmpty(d.Before) && tree.IsEmpty(d.After) }
	return now, slices.DeleteFunc(merge.Changes(now, synced), isNoChange), nil
}

// mayKeep reports whether a manager may keep a field that git has given up. An autoscaler writes to a subresource.
func (c comparison) mayKeep(m manager) bool {
	return m.subresource != "" || IsArgoCD(m.name) || slices.Contains(c.trusted, m.name)
}

// IsArgoCD reports whether a field manager is Argo CD's.
func IsArgoCD(manager string) bool {
	return manager == "argocd-controller" || manager == "argocd-application-controller"
}

// concerns reports whether a drift is in a field that an edit has changed. A field that only the live object has can be a
// default, so it counts only if the edit has removed it.
func concerns(drift, edit merge.Change) bool {
	if !overlap(drift.Path, edit.Path) {
		return false
	}
	if !tree.IsEmpty(drift.After) {
		return true
	}
	isInOtherItem := len(beforeIndex(edit.Path)) < len(edit.Path) && len(drift.Path) > len(edit.Path)
	return tree.IsEmpty(edit.After) && !isInOtherItem
}

// overlap reports whether one of two fields is in the other. An index says nothing, since the items of a list can move.
func overlap(a, b merge.Path) bool {
	a, b = beforeIndex(a), beforeIndex(b)
	shared := min(len(a), len(b))
	return itempath.String(a[:shared]) == itempath.String(b[:shared])
}

func beforeIndex(path merge.Path) merge.Path {
	if i := slices.IndexFunc(path, func(s merge.Step) bool { return s.IsIndex }); i >= 0 {
		return path[:i]
	}
	return path
}

// manager is an entry of metadata.managedFields.
type manager struct{ name, subresource string }

func namesOf(managers []manager) (names []string) {
	for _, m := range managers {
		names = append(names, m.name)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

// ownersOf returns the managers of a field of a live object, or of the whole list around the field if the list is atomic.
func ownersOf(live map[string]any, field merge.Path) (owners []manager) {
	for _, item := range kube.Nested[[]any](live, "metadata", "managedFields") {
		entry, _ := item.(map[string]any)
		if covers(kube.NestedMap(entry, "fieldsV1"), live, field) {
			owners = append(owners, manager{name: kube.NestedString(entry, "manager"), subresource: kube.NestedString(entry, "subresource")})
		}
	}
	return owners
}

// covers reports whether a set in the format FieldsV1 has a field of a value. There, "f:name" is a key of a map, and "k:{...}"
// selects an item by some of its fields. An entry without children stands for a whole value.
func covers(set map[string]any, value any, field merge.Path) bool {
	part := merge.At(value, field[:1])
	for element := range set {
		kind, name, _ := strings.Cut(element, ":")
		isKey := kind == "f" && name == field[0].Key
		isItem := kind == "k" && selects(name, part)
		if !isKey && !isItem {
			continue
		}
		children := kube.NestedMap(set, element)
		return len(children) == 0 || len(field) == 1 || covers(children, part, field[1:])
	}
	return false
}

// selects reports whether an item has the fields of a key such as {"name":"web"}.
func selects(key string, item any) bool {
	var wanted map[string]any
	fields, isMap := item.(map[string]any)
	if !isMap || jsonnum.Decode([]byte(key), &wanted) != nil {
		return false
	}
	return values.Equal(values.Merge(fields, wanted), fields)
}
