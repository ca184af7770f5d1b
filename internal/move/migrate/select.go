package migrate

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/liveapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/move/applied"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
)

// selectApps finds the Applications that the user named, and returns an error for a name without a match. If a platform
// Application shares its name with an Application in another namespace, only the platform's is selected.
func (p *planner) selectApps() error {
	names, err := inventory.ExpandLiveNames(p.options.Apps, p.in.Applications)
	if err != nil {
		return err
	}
	p.options.Apps = names
	p.named = map[*argocd.Application]bool{}
	for _, want := range append(slices.Clone(p.options.Apps), phrase.Strings(p.options.Accept)...) {
		var found, platform []*argocd.Application
		for _, a := range p.in.Applications {
			id, err := a.ID()
			if a.Name() != want && (err != nil || id.String() != want) {
				continue
			}
			found = append(found, a)
			if class, _ := a.Class(); class == argocd.Platform {
				platform = append(platform, a)
			}
		}
		if len(found) == 0 {
			return fmt.Errorf("app %q not found in %d Applications%s",
				want, len(p.in.Applications), inventory.NameHint(want, inventory.PlatformApps(p.in.Applications)))
		}
		if len(platform) > 0 {
			found = platform
		}
		for _, a := range found {
			p.named[a] = p.named[a] || slices.Contains(p.options.Apps, want)
		}
	}
	return nil
}

// suggest returns a "did you mean" hint for an unknown app name.
func (p *planner) suggest(want string) string {
	return phrase.SuggestApp(want, inventory.OfApplications(p.in.Applications))
}

// findConflicts finds apps that several Applications deploy, and apps that would share an Application file.
func (p *planner) findConflicts() {
	p.shared, p.clashes, p.remote = map[app.ID][]string{}, map[app.ID]app.ID{}, map[app.ID]bool{}
	var all []app.ID
	for _, a := range p.in.Applications {
		class, _ := a.Class()
		id, err := a.ID()
		if class != argocd.Platform || err != nil {
			continue
		}
		p.shared[id] = append(p.shared[id], a.Name())
		p.remote[id] = p.remote[id] || a.Remote()
		all = append(all, id)
	}
	for _, names := range p.shared {
		slices.Sort(names)
	}
	// Include releases without an Application: their helmfile output files, named by app, can clash too.
	for r := range p.in.Registry.All() {
		if r.Present() {
			all = append(all, r.ID)
		}
	}
	for _, group := range layout.SharedApplications(all) {
		for i, id := range group {
			p.clashes[id] = group[(i+1)%len(group)]
		}
	}
}

// skipReason returns why an Application is skipped, or "" if it is not.
func (p *planner) skipReason(a *argocd.Application, id app.ID, idErr error) string {
	class, why := a.Class()
	named := p.named[a]
	switch {
	case class != argocd.Platform:
		return why
	case len(p.options.Apps) > 0 && !named && !p.belongsToNamedApp(id):
		return "not named"
	case !named && p.options.Selected != nil && !p.options.Selected(a.Labels()):
		return "does not match the selector"
	case idErr != nil:
		return ""
	case liveapps.IsOperator(id) && !named:
		return "operator: it upgrades itself through spec.source; name it to migrate it"
	case slices.Contains(p.gitHost, id) && !named && !p.hasMoved(a, id) && (p.withArtifacts || !p.isArtifacts(id)):
		return "git host: it serves the values repo, so Argo CD must be able to restore it without git; name it to migrate it"
	}
	if reason, ok := p.in.Config.Excluded(id); ok {
		return "excluded by " + layout.ConfigFile + ": " + reason
	}
	if reason := p.artifactsSkipReason(a, id); reason != "" {
		return reason
	}
	if p.applied != nil && a.HasSources() {
		_, moved := a.InNewForm()
		if _, written := applied.Of(a); !written && !moved {
			return applied.NoSource
		}
	}
	return ""
}

// notMovableNext returns the next step for a named app that is skipped.
func (p *planner) notMovableNext(id app.ID) string {
	if p.isArtifacts(id) && !p.withArtifacts {
		return "add --with-artifacts to move it as an app, or omit it from the command"
	}
	return "omit it from the command, or fix the cause"
}

// anythingToMove reports whether the plan includes at least one Application, rather than skipping all of them.
func (p *planner) anythingToMove() bool {
	return slices.ContainsFunc(p.in.Applications, func(a *argocd.Application) bool {
		id, err := a.ID()
		return p.skipReason(a, id, err) == ""
	})
}

// hasMoved reports whether an app reads its values from git, or will once the root app has applied its committed file.
func (p *planner) hasMoved(a *argocd.Application, id app.ID) bool {
	_, committed, _ := p.in.Repo.HeadFile(layout.ApplicationFile(id)) // A file that cannot be read counts as missing.
	return committed || a.HasSources()
}

// warnOfGitHost warns if an app that serves the values repo moves to git, or is there already.
func (d *decision) warnOfGitHost() {
	if !slices.Contains(d.gitHost, d.id) {
		return
	}
	next := finding.Prose("leave it out, so that it stays inline")
	if d.hasMoved(d.source, d.id) {
		next = "roll it back: " + finding.Command("kubectl apl rollback", d.id.String(), "--push")
	}
	d.add(finding.Finding{Rule: inventory.RuleGitHost, Severity: finding.Warning, Next: next,
		Message: "the app serves the values repo: once moved, Argo CD cannot restore it while git is down"})
}

// withoutApplication warns about installed releases that have no Application.
func (p *planner) withoutApplication() []finding.Finding {
	if len(p.options.Apps) > 0 {
		return nil
	}
	have := inventory.OfApplications(p.in.Applications)
	var out []finding.Finding
	for r := range p.in.Registry.All() {
		if r.Present() && !slices.Contains(have, r.ID) && !app.IsTeam(r.ID.Namespace) {
			out = append(out, finding.Finding{
				Rule: "release-without-application", Severity: finding.Warning, App: r.ID.String(),
				Message: "the release is installed but has no Application",
				Next:    "check that the input is complete: " + finding.Command("kubectl get applications.argoproj.io -A -o yaml"),
			})
		}
	}
	return out
}
