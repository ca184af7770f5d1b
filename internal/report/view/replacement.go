package view

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// StepsAfterRollback lists the commands that let apps sync whose immutable fields a rollback has changed.
func StepsAfterRollback(effect *result.Report) []report.Group {
	return replacementSteps(effect.Apps, "NOW", "Run these commands")
}

// stepsAfterPush lists the commands that a change of immutable fields needs once it is in git.
func stepsAfterPush(apps []result.App) []report.Group {
	return replacementSteps(apps, "AFTER THE PUSH", "Run these commands in a clone of the branch that Argo CD reads")
}

// replacementSteps lists the commands of each app that has some, and what to do if their checks fail.
func replacementSteps(apps []result.App, when, instruction string) (groups []report.Group) {
	for _, a := range apps {
		steps := report.Group{Title: when + ", IN THIS ORDER", Commands: a.Steps()}
		if steps.Commands == nil {
			continue
		}
		steps.Line("Argo CD cannot sync %s until the StatefulSet is replaced. Its pods keep running meanwhile, and keep their PVCs.", a.Name)
		steps.Line("A PVC can only grow, and only if its StorageClass has allowVolumeExpansion.")
		steps.Line("%s, and stop if one fails. The first command waits for Argo CD. The commands after the deletion verify the new object.", instruction)
		failed := report.Group{Title: "IF A CHECK FAILS", Commands: []finding.Advice{a.RetryStep}}
		failed.Line("If the StatefulSet has the old size, run the commands again.")
		failed.Line("If it is missing, Argo CD has given up after its last retry. Make it try again, and repeat the checks:")
		groups = append(groups, steps, failed)
	}
	return groups
}

// replacedByHand lists the objects whose immutable fields change, and for which there are no steps.
func replacedByHand(apps []result.App) report.Group {
	g := report.Group{Title: "TO BE REPLACED BY HAND"}
	for _, a := range apps {
		for _, o := range a.Objects {
			if o.Steps == nil && slices.ContainsFunc(o.Risks, syncrisk.Risk.IsSurelyImmutable) {
				g.Line("%s: %s.", a.Name, mustBeReplaced(o))
			}
		}
	}
	if g.Lines != nil {
		g.Line("No commands are known to work for this change. Do not delete the object until Argo CD has fetched the pushed commit, " +
			"or self-heal recreates the old object. Afterwards, sync the app if the object stays missing, and check its fields.")
	}
	return g
}

func mustBeReplaced(o result.Object) string {
	return phrase.Join("; ", o.Kind+" "+o.Name+" has to be replaced", o.Cost)
}
