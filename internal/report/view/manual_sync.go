package view

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

func isManualSync(f finding.Finding) bool { return f.Rule == syncrisk.RuleManualSync }

// manualSyncs returns one step for all changed apps that have no automated sync, or nothing. An owner comes first, because
// its apps would otherwise sync with their old Applications.
func (v View) manualSyncs(apps []result.App) []finding.Advice {
	var names, commands []string
	isOwner := func(a result.App) bool { // An edit's report leaves out the edited Applications.
		return len(a.Objects) == 0 || slices.ContainsFunc(a.Objects, func(o result.Object) bool { return o.Kind == argocd.Kind })
	}
	for _, a := range slices.Concat(group.Where(apps, isOwner), slices.DeleteFunc(slices.Clone(apps), isOwner)) {
		if i := slices.IndexFunc(a.Findings, isManualSync); i >= 0 {
			names = append(names, a.Name)
			commands = append(commands, a.Findings[i].Next.String())
		}
	}
	if names == nil {
		return nil
	}
	return []finding.Advice{finding.Advicef("after the push, sync %s by hand: %s", v.named("app", names), syncrisk.SyncCommand(commands...))}
}
