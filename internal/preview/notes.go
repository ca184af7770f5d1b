package preview

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
)

// branchNotes returns the sentences about apps that the change does not reach as a reader would expect.
func branchNotes(apps *graph.Graph, pairs []*graph.Pair, descriptions []*description) (notes []string) {
	const few = 3
	getsChange := map[*graph.Pair]bool{}
	for _, c := range descriptions {
		getsChange[c.Pair] = c.Reach == result.Reached && c.Result != result.Same && !c.Pair.SameInput()
	}
	elsewhere, assumed := map[string][]string{}, map[string][]string{}
	var frozen []string
	for _, p := range pairs {
		if p.Interest != graph.Selected || p.IsSet() || p.Orphan {
			continue
		}
		name := p.Node().Name
		if p.LongName() != p.Name() {
			name = p.LongName()
		}
		if p.Frozen {
			frozen = append(frozen, name)
		}
		for _, reader := range p.Node().Readers() {
			for _, branch := range reader.OtherBranches {
				elsewhere[branch] = slices.Compact(append(elsewhere[branch], name))
			}
			for _, branch := range reader.Branches {
				if !apps.Repo.IsTarget(branch) && getsChange[p] {
					assumed[branch] = slices.Compact(append(assumed[branch], name))
				}
			}
		}
	}
	if len(apps.Changes.Paths) == 0 {
		return nil
	}
	note := func(names []string, ofOne, ofSeveral string) {
		text := ofSeveral
		if len(names) == 1 {
			text = ofOne
		}
		notes = append(notes, "The "+phrase.AllNamed("app", names, few)+" "+text+".")
	}
	for _, branch := range slices.Sorted(maps.Keys(elsewhere)) {
		cause := " the branch " + phrase.Quote(branch) + ", so this change does not reach "
		note(elsewhere[branch], "tracks"+cause+"it yet", "track"+cause+"them yet")
	}
	for _, branch := range slices.Sorted(maps.Keys(assumed)) {
		when := " this change after you push or merge it to the branch " + phrase.Quote(branch)
		note(assumed[branch], "gets"+when, "get"+when)
	}
	if frozen != nil {
		const cause = " not updated by this change, because the ApplicationSet's applicationsSync policy prevents updates"
		note(frozen, "is"+cause, "are"+cause)
	}
	return notes
}
