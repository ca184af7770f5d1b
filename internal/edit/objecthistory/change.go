package objecthistory

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/appdiff"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/search/keysearch"
	"github.com/kubectl-apl/kubectl-apl/internal/search/linesearch"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Change holds the objects of one app before and after a commit, with their secrets.
type Change struct{ before, after []manifest.Text }

// objectChange is an object that differs. A tree is nil on the side that lacks the object.
type objectChange struct {
	id            manifest.ID
	before, after map[string]any
}

// objects returns the objects that differ. Each generated object gets the name that it has in another render, so that a new hash
// is no change.
func (c Change) objects(like []manifest.Text) (changes []objectChange) {
	before, after := renamed(c.before, like), renamed(c.after, like)
	earlier, later := parseOthers(before, after), parseOthers(after, before)
	ids := group.Once(slices.AppendSeq(slices.Collect(maps.Keys(earlier)), maps.Keys(later)))
	slices.SortFunc(ids, syncrisk.CompareIDs)
	for _, id := range ids {
		isOnBothSides := earlier[id] != nil && later[id] != nil
		if !isOnBothSides || !values.Equal(earlier[id], later[id]) {
			changes = append(changes, objectChange{id: id, before: earlier[id], after: later[id]})
		}
	}
	return changes
}

// renamed returns a render with the generated names and the default namespace of another.
func renamed(texts, like []manifest.Text) []manifest.Text {
	texts = linesearch.WithNamesOf(like, texts)
	for i := range texts {
		texts[i].Source = "" // A document can move to another file.
		if len(like) > 0 {
			texts[i].Namespace = like[0].Namespace
		}
	}
	return texts
}

// parseOthers returns the objects in those documents of a render that another render lacks.
func parseOthers(texts, others []manifest.Text) map[manifest.ID]map[string]any {
	isShared := map[manifest.Text]bool{}
	for _, text := range others {
		isShared[text] = true
	}
	trees := map[manifest.ID]map[string]any{}
	for _, text := range group.Where(texts, func(text manifest.Text) bool { return !isShared[text] }) {
		objects, _ := manifest.Objects([]manifest.Text{text}) // An entry reports a document that does not parse.
		for _, o := range objects {
			trees[o.ID] = o.Tree
		}
	}
	return trees
}

// fields returns the changed fields, apart from checksums. An added or removed object is one change without a path.
func (o objectChange) fields() []treediff.Change {
	isChecksum := func(c treediff.Change) bool { return appdiff.IsChecksum(c.Path, c.Before, c.After) }
	return slices.DeleteFunc(treediff.Changes(orAbsent(o.before), orAbsent(o.after)), isChecksum)
}

func orAbsent(tree map[string]any) any {
	if tree == nil {
		return treediff.Absent{}
	}
	return tree
}

// isSame is values.Equal for values that can be absent.
func isSame(a, b any) bool {
	return values.Equal(a, b) || (treediff.IsAbsent(a) && treediff.IsAbsent(b))
}

// Inverse says what it takes to give today's objects the earlier values of the fields that a commit has changed.
type Inverse struct {
	// Wanted holds each object that still has such a field.
	Wanted []Wanted
	// Conflicts holds the fields that have got a third value since.
	Conflicts []Conflict
	// Added holds the objects that the commit has added, and that are still there. Removed holds the opposite.
	Added, Removed []manifest.ID
}

// Wanted is an object of today, with the earlier values.
type Wanted struct {
	ID   manifest.ID
	Tree map[string]any
	// WithoutChecksums keeps today's checksums, which a chart computes from other objects.
	WithoutChecksums map[string]any
}

// Conflict is a field of an object. It has no path if the object is gone.
type Conflict struct {
	ID   manifest.ID
	Path treediff.Path
}

// IsDone reports whether today's objects have all earlier values.
func (i Inverse) IsDone() bool {
	return len(i.Wanted)+len(i.Conflicts)+len(i.Added)+len(i.Removed) == 0
}

// InverseOn returns the inverse of the change for today's render of the app. In a list or a text, it takes back only the commit's
// own items or lines.
func (c Change) InverseOn(today []manifest.Text) (inverse Inverse) {
	current := parseOthers(renamed(today, today), nil)
	for _, o := range c.objects(today) {
		now := current[o.id]
		switch {
		case o.before == nil && now != nil:
			inverse.Added = append(inverse.Added, o.id)
		case o.after == nil && now == nil:
			inverse.Removed = append(inverse.Removed, o.id)
		case o.before == nil, o.after == nil && values.Equal(now, o.before): // A later commit has taken that back.
		case o.after == nil, now == nil:
			inverse.Conflicts = append(inverse.Conflicts, Conflict{ID: o.id})
		default:
			inverse.merge(o, now)
		}
	}
	return inverse
}

// merge adds the inverse for an object that all three renders have.
func (i *Inverse) merge(o objectChange, now map[string]any) {
	if values.Equal(now, o.before) {
		return
	}
	var edits, checksums []treediff.Edit
	for _, edit := range treediff.Diff(o.after, o.before) {
		switch {
		case !appdiff.IsChecksum(edit.Path, edit.Was, edit.Value):
			edits = append(edits, edit)
		case values.Equal(treediff.At(now, edit.Path), edit.Was): // Otherwise, the checksum covers later changes too.
			checksums = append(checksums, edit)
		}
	}
	merged, conflicts := treediff.ApplyToSameItems(edits, now)
	conflicts = withoutNarrowed(conflicts)
	for _, conflict := range conflicts {
		i.Conflicts = append(i.Conflicts, Conflict{ID: o.id, Path: conflict.Path})
	}
	whole, _ := treediff.Apply(checksums, merged) // Each checksum has the value that its edit replaces.
	if len(conflicts) == 0 && !values.Equal(whole, now) {
		i.Wanted = append(i.Wanted, Wanted{ID: o.id, Tree: kubefields.NestedMap(whole), WithoutChecksums: kubefields.NestedMap(merged)})
	}
}

// withoutNarrowed leaves out the conflicts that only mean that a list has got further items, which can stay.
func withoutNarrowed(conflicts []treediff.Conflict) []treediff.Conflict {
	return slices.DeleteFunc(conflicts, func(c treediff.Conflict) bool { return c.Cause == treediff.Narrowed })
}

// Stray returns an object in which a render differs from today's objects with the wanted ones in their place. It reports false if
// there is none. A checksum that the inverse does not restore can have any value.
func (i Inverse) Stray(today, edited []manifest.Text) (manifest.ID, bool) {
	wanted := map[manifest.ID]map[string]any{}
	for _, w := range i.Wanted {
		wanted[w.ID] = w.Tree
	}
	for _, o := range (Change{before: today, after: edited}).objects(today) {
		if o.before == nil || o.after == nil {
			return o.id, true
		}
		want := keysearch.Want{After: o.before, IsExact: true}
		if tree, isWanted := wanted[o.id]; isWanted {
			want.After = tree
		}
		want.Before = workload.InOldOrder(want.After, o.after) // A patch of Kustomize moves the items that it names to the front.
		delete(wanted, o.id)
		for _, field := range want.Fields() {
			isRestored := !isSame(treediff.At(o.before, field.Path), field.After)
			if isRestored || !appdiff.IsChecksum(field.Path, field.Before, field.After) {
				return o.id, true
			}
		}
	}
	for _, w := range i.Wanted {
		if wanted[w.ID] != nil { // The edit has not changed it.
			return w.ID, true
		}
	}
	return manifest.ID{}, false
}

// changesField reports whether the change concerns the field of a conflict, whose object has its name in the render today.
func (c Change) changesField(conflict Conflict, today []manifest.Text) bool {
	return slices.ContainsFunc(c.objects(today), func(o objectChange) bool {
		if o.id != conflict.ID {
			return false
		}
		if conflict.Path == nil {
			return o.before == nil || o.after == nil
		}
		return !isSame(treediff.At(orAbsent(o.before), conflict.Path), treediff.At(orAbsent(o.after), conflict.Path))
	})
}
