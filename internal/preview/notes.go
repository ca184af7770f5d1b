package preview

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
)

// branchNotes returns the sentences about apps that the change does not reach as a reader would expect.
func branchNotes(apps *graph.Graph, pairs []*graph.Pair) (notes []string) {
	const few = 3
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
				if !apps.Repo.IsTarget(branch) && !p.SameInput() {
					assumed[branch] = slices.Compact(append(assumed[branch], name))
				}
			}
		}
	}
	if len(apps.Changes.Paths) == 0 {
		return nil
	}
	for _, branch := range slices.Sorted(maps.Keys(elsewhere)) {
		notes = append(notes, fmt.Sprintf("The change is not for the branch %s, from which these read their files: %s.", branch, phrase.List(elsewhere[branch], few)))
	}
	for _, branch := range slices.Sorted(maps.Keys(assumed)) {
		notes = append(notes, fmt.Sprintf("These change once the branch %s has the change: %s.", branch, phrase.List(assumed[branch], few)))
	}
	if frozen != nil {
		notes = append(notes, fmt.Sprintf("These keep their spec, because the applicationsSync policy of their ApplicationSet updates nothing: %s.", phrase.List(frozen, few)))
	}
	return notes
}
