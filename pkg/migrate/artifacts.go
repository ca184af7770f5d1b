package migrate

import (
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// artifactsNotice lists the -artifacts Applications, whose objects need a separate handover. It returns nothing if only
// some apps are selected.
func (p *planner) artifactsNotice() []finding.Finding {
	if len(p.options.Apps) > 0 || p.options.Selected != nil {
		return nil
	}
	var apps []string
	for _, a := range p.in.Applications {
		id, err := a.ID()
		if class, _ := a.Class(); err != nil || class != argocd.Platform {
			continue
		}
		if _, excluded := p.in.Config.Excluded(id); excluded {
			continue
		}
		if r, ok := p.in.Registry.Get(id); ok && r.Artifacts() {
			apps = append(apps, id.String())
		}
	}
	if len(apps) == 0 {
		return nil
	}
	return []finding.Finding{{
		Rule: "artifacts-handover", Severity: finding.Info,
		Message: "these stay with apl-operator, unless you move and hand over their resources: " + phrase.List(apps, 3),
		Next:    "to move them too, add --all; that needs apl-operator paused for good",
	}}
}
