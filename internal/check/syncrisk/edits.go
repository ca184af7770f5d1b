package syncrisk

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Edit is an object that the change adds, removes or gives another manifest. It can also be an added document that was not
// parsed. That has no ID, and only its Answer tells why.
type Edit struct {
	// ID has the namespace that the object gets in the cluster.
	ID manifest.ID
	// Change is empty for an unchanged object. It is listed if it has a new copy, or for Change.Everything.
	Change manifest.Change
	// The trees are nil on a side that lacks the object, and for a CRD that was not parsed.
	Before, After manifest.Object
	// Source is the template or the file of the later manifest.
	Source string
	Answer dryrun.Answer

	// replaces is the generated object whose place an added one takes, with another hash in its name.
	replaces manifest.Object
	// differences is empty if Argo CD's diff finds the two equal. The API server may still refuse the new one.
	differences []manifest.Difference
	// written is the ID as the manifest has it, by which edits are sorted.
	written manifest.ID
	texts   [2]string
}

// findEdits pairs the objects of both sides by the places that they get in the cluster.
func (s *syncing) findEdits() []Edit {
	s.before, s.after = s.indexSides()
	before, after := s.before, s.after
	differences := map[manifest.ID][]manifest.Difference{}
	for _, d := range s.Differences {
		id := s.After.Place(d.Object)
		differences[id] = append(differences[id], d)
	}
	var edits []Edit
	for id, old := range before.objects {
		if after.objects[id] == nil || s.MovesCluster {
			edits = append(edits, Edit{ID: id, Change: manifest.Removed, Before: old.Object, written: old.ID})
		}
	}
	for id, now := range after.objects {
		e := Edit{ID: id, Change: manifest.Added, After: now.Object, Source: now.source, written: now.ID}
		e.texts[1] = now.text
		if old := before.objects[id]; old != nil && !s.MovesCluster {
			e = e.from(old, differences[id], !s.Everything)
		}
		if e.Change != "" || s.Everything {
			edits = append(edits, e)
		}
	}
	for id, own := range differences {
		if d := own[0]; before.objects[id] == nil && after.objects[id] == nil && d.Change != manifest.Removed {
			edits = append(edits, Edit{ID: id, Change: d.Change, Source: d.Source, written: d.Object, differences: changedFields(own)})
		}
	}
	// The removal of an object that moves stays in front of its addition.
	slices.SortStableFunc(edits, func(a, b Edit) int { return CompareIDs(a.written, b.written) })
	if !s.MovesCluster {
		edits = joinRehashed(edits)
	}
	if s.Everything {
		edits = append(edits, withInherited(after.unparsed, before.unparsed)...)
	}
	return edits
}

// withInherited returns the documents that are no objects. One inherits its problem if the same file had such a document before.
func withInherited(unparsed, earlier []Edit) []Edit {
	type cause struct{ source, message string }
	left := map[cause]int{}
	for _, e := range earlier {
		for _, p := range e.Answer.Invalid {
			left[cause{e.Source, p.Message}]++
		}
	}
	edits := slices.Clone(unparsed)
	for i, e := range edits {
		if len(e.Answer.Invalid) == 0 {
			continue
		}
		if own := (cause{e.Source, e.Answer.Invalid[0].Message}); left[own] > 0 {
			left[own]--
			edits[i].Answer = dryrun.Answer{Inherited: e.Answer.Invalid}
		}
	}
	return edits
}

// from turns the addition of an object into the change of an earlier one. It compares the two itself, unless isCompared is set.
func (e Edit) from(old *parsed, differences []manifest.Difference, isCompared bool) Edit {
	e.Before = old.Object
	e.texts[0] = old.text
	was, is := old.Object, e.After
	if was.ID.Namespace != is.ID.Namespace { // One side only spells out the namespace that both get.
		was = was.In(e.ID.Namespace)
		is = is.In(e.ID.Namespace)
	}
	if values.Equal(was.Tree, is.Tree) {
		e.Change = ""
		return e
	}
	e.Change = manifest.Changed
	e.differences = differences
	if len(differences) > 0 {
		e.written = differences[0].Object
	}
	hasTwoCopies := len(changedFields(differences)) < len(differences) // The last copy of a side wins.
	if hasTwoCopies || !isCompared {
		e.differences, _ = manifest.Compare(AsText(was), AsText(is)) // Both have been parsed before.
	}
	return e
}

func changedFields(differences []manifest.Difference) []manifest.Difference {
	return slices.DeleteFunc(slices.Clone(differences), func(d manifest.Difference) bool { return d.Change != manifest.Changed })
}

// Placed returns the later manifest with the ID that it gets in the cluster.
func (e Edit) Placed() manifest.Object {
	return manifest.Object{ID: e.ID, Tree: e.After.Tree, Hook: e.After.Hook}
}

// PlacedBefore is like Placed for the earlier manifest.
func (e Edit) PlacedBefore() manifest.Object {
	return manifest.Object{ID: e.ID, Tree: e.Before.Tree, Hook: e.Before.Hook}
}

// IsSent reports whether a sync sends the object to the API server. It sends no Helm test, for example.
func (e Edit) IsSent() bool {
	return e.Change != manifest.Removed && (!e.After.Hook || syncrules.RunsInSync(e.After.Tree))
}

// IsNewObject reports whether a report can show the whole text of the object. That of a CRD is too long to read.
func (e Edit) IsNewObject() bool {
	isAdded := e.Change == manifest.Added && e.replaces.Tree == nil
	return isAdded && e.After.Tree != nil && e.ID.Kind != dryrun.DefinitionKind
}
