package migrate

import (
	"cmp"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move/publish"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/artifactapps"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// chooseArtifacts decides whether -artifacts releases move as apps.
func (p *planner) chooseArtifacts() error {
	if p.in.Parts != nil {
		return nil
	}
	recorded, err := inventory.HasArtifactApps(p.in.Repo, p.in.Registry)
	if err != nil {
		return err
	}
	p.withArtifacts = recorded || p.options.WithArtifacts
	p.withSecret = map[app.ID]bool{}
	if !p.withArtifacts {
		return nil
	}
	p.asManifests, err = publish.Adopted(p.in.Repo, p.in.Registry)
	return err
}

func (p *planner) isArtifacts(id app.ID) bool {
	r, _ := p.in.Registry.Get(id)
	return r.Artifacts()
}

// belongsToNamedApp reports whether Options.WithArtifacts selects a release because its app is named.
func (p *planner) belongsToNamedApp(id app.ID) bool {
	if !p.options.WithArtifacts || !p.isArtifacts(id) {
		return false
	}
	owner := artifactapps.Owner(id)
	return slices.Contains(p.options.Apps, owner.String()) || slices.Contains(p.options.Apps, owner.Name())
}

// artifactsSkipReason returns why an -artifacts release does not move as an app. It returns "" for other apps.
func (p *planner) artifactsSkipReason(a *argocd.Application, id app.ID) string {
	switch {
	case !p.isArtifacts(id):
		return ""
	case !p.withArtifacts:
		return "artifacts: its resources become plain manifests"
	case p.hasMoved(a, id):
		return ""
	case p.asManifests[id]:
		return "artifacts: its resources are in git as plain manifests"
	}
	managed, _, _ := p.in.Managed.Read(id) // An error blocks the app later.
	reason := cmp.Or(artifactapps.StaysInline(managed), artifactapps.StaysInline([]byte(a.LiveValues().Text)))
	if reason != "" {
		p.withSecret[id] = true
	}
	return reason
}

// artifactsNotice names the -artifacts releases that stay with apl-operator.
func (p *planner) artifactsNotice() []finding.Finding {
	if p.withArtifacts {
		return p.secretsNotice()
	}
	return p.handoverNotice()
}

func (p *planner) secretsNotice() []finding.Finding {
	if len(p.withSecret) == 0 {
		return nil
	}
	apps := phrase.Strings(slices.SortedFunc(maps.Keys(p.withSecret), app.Compare))
	return []finding.Finding{{
		Rule: "artifacts-inline", Severity: finding.Info,
		Message: "these stay inline, because each holds a Secret with data: " + phrase.List(apps, 3),
	}}
}

// handoverNotice lists the -artifacts Applications. It returns nothing if only some apps are selected.
func (p *planner) handoverNotice() []finding.Finding {
	if len(p.options.Apps) > 0 || p.options.Selected != nil {
		return nil
	}
	var apps []string
	for _, a := range p.in.Applications {
		id, err := a.ID()
		if class, _ := a.Class(); err != nil || class != argocd.Platform {
			continue
		}
		if _, excluded := p.in.Config.Excluded(id); !excluded && p.isArtifacts(id) {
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
