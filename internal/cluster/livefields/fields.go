package livefields

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/managedfields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// comparison compares the versions of an object with the live one, as diff --manifests does.
type comparison struct {
	left manifest.Left
	live map[string]any
	// trusted holds the managers whose fields Argo CD ignores.
	trusted []string
}

// missing returns the edited fields whose change has not reached the live object. before and after are the object's
// manifests around the edit. For a new object, before is nil.
func (c comparison) missing(before, after map[string]any) (missing []Missing, err error) {
	now, drift, err := c.drift(after)
	if err != nil {
		return nil, err
	}
	edits := treediff.Changes(values.WithoutNulls(before), values.WithoutNulls(after))
	for _, d := range drift {
		if slices.ContainsFunc(edits, func(edit treediff.Change) bool { return concerns(d, edit) }) {
			missing = append(missing, Missing{Object: c.left.ID, Field: d.Path, Managers: namesOf(ownersOf(c.live, d.Path))})
		}
	}
	if missing != nil || before == nil {
		return missing, nil
	}
	// A sync would change no edited field. But a field that the edit has removed may still be in the live object.
	_, driftFromBefore, err := c.drift(before)
	for _, edit := range edits {
		field := beforeIndex(edit.Path) // For an edit inside a list, this is the whole list.
		// The comparison leaves out a false that the API omits, as with hostNetwork, and takes the live true for a default.
		if edit.After == false && treediff.At(now, edit.Path) == true {
			missing = append(missing, Missing{Object: c.left.ID, Field: edit.Path, Managers: namesOf(ownersOf(c.live, edit.Path))})
			continue
		}
		isRemoved := treediff.IsAbsent(treediff.At(after, field))
		// If the live value differs from the earlier manifest too, it is not a leftover of that manifest.
		hasNewValue := slices.ContainsFunc(driftFromBefore, func(d treediff.Change) bool { return overlap(d.Path, field) })
		isGone := values.IsEmpty(treediff.At(now, field)) || hasNewValue
		if !isRemoved || isGone || IsReplicas(field) {
			continue
		}
		// A sync does not remove a field that another manager has put back. Such a field looks like a default,
		// except that it has an owner in managedFields.
		unexpectedOwners := slices.DeleteFunc(ownersOf(c.live, field), c.mayKeep)
		if len(unexpectedOwners) > 0 {
			missing = append(missing, Missing{Object: c.left.ID, Field: field, Managers: namesOf(unexpectedOwners)})
		}
	}
	return missing, err
}

// drift returns the live object without the fields that Argo CD ignores, and the changes that a sync of the rendered
// manifest would make to it. A change from one empty value to another is left out.
func (c comparison) drift(rendered map[string]any) (now map[string]any, changes []treediff.Change, err error) {
	now, synced, err := c.left.Applied(rendered, c.live)
	if err != nil {
		return nil, nil, err
	}
	isNoChange := func(d treediff.Change) bool { return values.IsEmpty(d.Before) && values.IsEmpty(d.After) }
	return now, slices.DeleteFunc(treediff.Changes(now, synced), isNoChange), nil
}

// mayKeep reports whether a field manager is allowed to keep a field that was removed in git. That is true of Argo CD, of
// a trusted manager, and of a manager that writes to a subresource, as an autoscaler does.
func (c comparison) mayKeep(e managedfields.Entry) bool { return IsArgoCD(e.Manager) || c.isIgnored(e) }

// isIgnored reports whether a field manager is trusted, or writes to a subresource.
func (c comparison) isIgnored(e managedfields.Entry) bool {
	return e.Subresource != "" || slices.Contains(c.trusted, e.Manager)
}

// IsArgoCD reports whether a field manager is Argo CD's.
func IsArgoCD(manager string) bool {
	return manager == managedfields.ArgoCDManager || manager == "argocd-application-controller"
}

// concerns reports whether a difference from the live object is related to an edit. drift is the change that a sync would
// make to the live object. edit is the change between two manifests.
func concerns(drift, edit treediff.Change) bool {
	if !overlap(drift.Path, edit.Path) {
		return false
	}
	if !values.IsEmpty(drift.After) {
		return true
	}
	// Only the live object has the field, so it may be a default. It counts only if the edit has removed it.
	isEditInList := len(beforeIndex(edit.Path)) < len(edit.Path)
	// Removing a list item moves the next one to its index. So a difference below that index belongs to another item.
	isInOtherItem := isEditInList && len(drift.Path) > len(edit.Path)
	return values.IsEmpty(edit.After) && !isInOtherItem
}

// overlap reports whether two paths are equal, or one lies below the other. It compares the paths only up to their first
// list index, since the items of a list can move: args[0] overlaps args[1].
func overlap(a, b treediff.Path) bool {
	a, b = beforeIndex(a), beforeIndex(b)
	shared := min(len(a), len(b))
	return itempath.String(a[:shared]) == itempath.String(b[:shared])
}

// beforeIndex cuts a path at its first list index: spec.args[0] becomes spec.args.
func beforeIndex(path treediff.Path) treediff.Path {
	if i := slices.IndexFunc(path, func(s treediff.Step) bool { return s.IsIndex }); i >= 0 {
		return path[:i]
	}
	return path
}

// IsReplicas reports whether a path is spec.replicas. A chart leaves that field out for an autoscaler, so its number may stay.
func IsReplicas(path treediff.Path) bool { return itempath.String(path) == "spec.replicas" }
