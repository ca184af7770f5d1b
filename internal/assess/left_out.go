package assess

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// addRepeated warns about each object of which the change adds a further copy. That need not change what is applied, so it
// adds an edit for an object that has none.
func (s *syncing) addRepeated(edits []Edit) []Edit {
	if s.After.SeveralSources { // Argo CD documents that a later source can replace an object.
		return edits
	}
	repeated := map[manifest.ID]bool{}
	for id, copies := range s.after.copies {
		hasOwnName := !strings.HasSuffix(id.Name, "*")
		if hasOwnName && copies > max(s.before.copies[id], 1) {
			repeated[id] = true
		}
	}
	problem := dryrun.Problem{
		Type: dryrun.Suspect, Message: "the app renders it more than once, and Argo CD applies only the last copy",
		Next: "remove a copy, or give it another name",
	}
	for i, e := range edits {
		if repeated[e.ID] && e.IsSent() {
			edits[i].Answer.Suspect = append(slices.Clip(e.Answer.Suspect), problem)
			delete(repeated, e.ID)
		}
	}
	for _, id := range slices.SortedFunc(maps.Keys(repeated), CompareIDs) {
		if e := (Edit{ID: id, After: s.after.objects[id].Object, Answer: dryrun.Answer{Suspect: []dryrun.Problem{problem}}}); e.IsSent() {
			e.Before = e.After
			edits = append(edits, e)
		}
	}
	return edits
}
