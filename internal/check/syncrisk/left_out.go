package syncrisk

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/resourcefilter"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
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
		unchanged := s.after.objects[id].Object
		e := Edit{ID: id, Before: unchanged, After: unchanged, Answer: dryrun.Answer{Suspect: []dryrun.Problem{problem}}}
		if e.IsSent() {
			edits = append(edits, e)
		}
	}
	return edits
}

// addExcluded warns about a new or changed object of a kind that Argo CD leaves out. It removes no risk, because a change
// must not be able to hide one by adding a setting to any file.
func (s *syncing) addExcluded(e *Edit) {
	withoutMetadata := func(tree object) object { return values.Merge(tree, object{"metadata": nil}) }
	reason := s.exclusionOf(e.ID)
	if e.Change == "" || reason == "" || values.Equal(withoutMetadata(e.Before.Tree), withoutMetadata(e.After.Tree)) {
		return
	}
	e.Answer.Suspect = append(slices.Clip(e.Answer.Suspect), dryrun.Problem{
		Type: dryrun.Suspect, Message: "Argo CD does not apply it: " + reason, Next: "use another kind, or apply the object in another way",
	})
}

// exclusionOf says why Argo CD leaves out the objects of a kind, or returns "". A repo can hold several installations, so
// all known settings have to agree.
func (s *syncing) exclusionOf(id manifest.ID) string {
	if resourcefilter.IsBuiltIn(id.Group, id.Kind) {
		return "it always excludes this kind"
	}
	server := kubefields.NestedString(s.After.destination(), "server")
	if s.After.Cluster == "" {
		server = "https://kubernetes.default.svc"
	}
	var filters []resourcefilter.Filter
	if s.FiltersInGit != nil {
		filters = s.FiltersInGit()
	}
	if s.Cluster.Filter != nil {
		filters = append(slices.Clip(filters), *s.Cluster.Filter)
	}
	isTaken := func(f resourcefilter.Filter) bool { return !f.Excludes(id.Group, id.Kind, server) }
	switch {
	case len(filters) == 0 && !isTaken(resourcefilter.Default()):
		return "resource.exclusions in argocd-cm lists this kind by default"
	case len(filters) == 0, slices.ContainsFunc(filters, isTaken):
		return ""
	}
	return "the settings in argocd-cm exclude this kind"
}
