package judge

import "github.com/kubectl-apl/kubectl-apl/internal/lib/group"

// The edits in this file need a certain tool or generator.

// sourced is an app with its source, as the type of its tool.
type sourced[S source] struct {
	*app
	tool S
}

// using returns the apps whose source has one type.
func using[S source](r *repo) (found []sourced[S]) {
	for _, a := range r.apps() {
		if tool, ok := a.source.(S); ok {
			found = append(found, sourced[S]{a, tool})
		}
	}
	return found
}

func editSource[S source](r *repo, a sourced[S]) { a.source.editOption(r, a.app) }

// declaredKustomizations returns the kustomizations whose Application is a file that Argo CD applies.
func declaredKustomizations(r *repo) []sourced[*kustomization] {
	return group.Where(using[*kustomization](r), func(a sourced[*kustomization]) bool { return a.app != r.root && !a.inSet })
}

func editKustomizeOptions(r *repo, a sourced[*kustomization]) {
	a.tool.editLayer(r, a.app, oneOf(r, inSpec, inSpec, inSpec, inSpecComponent))
}

func withGenerated(r *repo) []sourced[*kustomization] {
	return group.Where(using[*kustomization](r), func(a sourced[*kustomization]) bool { return len(a.tool.generated) > 0 })
}

// kustomizedDeclarations returns the Applications and sets that a kustomization can patch.
func kustomizedDeclarations(r *repo) []placed[item] {
	return group.Where(find[item](r), func(it placed[item]) bool {
		_, isObject := it.item.(*object)
		_, isKustomized := it.owner.source.(*kustomization)
		return isKustomized && !isObject
	})
}

func patchDeclaration(r *repo, it placed[item]) {
	k := it.owner.source.(*kustomization)
	s := k.at(k.randomPlace(r))
	s.patches = append(s.patches, r.randomPatch(it.item))
}

func changeCommonValue(r *repo) bool {
	r.commonValue = r.newValue()
	return true
}

// tuning is a generator with settings, and the set that has it.
type tuning struct {
	set       *set
	generator tunable
}

// tunings returns the generators of one type in all sets that have members.
func tunings[G tunable](r *repo) (found []tuning) {
	for _, s := range filledSets(r) {
		for _, g := range tunables(s.item.generator) {
			if _, ok := g.(G); ok {
				found = append(found, tuning{s.item, g})
			}
		}
	}
	return found
}

func mergesAndSelectors(r *repo) []tuning {
	return append(tunings[*mergeGenerator](r), tunings[*selectedGenerator](r)...)
}

func tune(r *repo, t tuning) { t.generator.tune(r, pick(r, t.set.members)) }

// changeCluster relabels a cluster's Secret, or edits its file.
func changeCluster(r *repo, t tuning) {
	if r.chance(55) {
		tune(r, t)
		return
	}
	edit := oneOf(r, removeFile, moveToBackup, breakFile)
	edit(r, registryDir+"/"+pick(r, t.set.members).name+".yaml")
}
