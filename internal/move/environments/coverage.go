package environments

import (
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// leftOut reports all that may follow the default chart, but that an upgrade cannot compare with these inputs.
func (f *Fleet) leftOut(live []*argocd.Application) []finding.Finding {
	found := f.requestsWithoutIdentity()
	if f.Apps == "" || len(f.Tenants) == 0 {
		return append(found, finding.Finding{Rule: ruleUnproven, Severity: finding.Warning,
			Message: "only one tier was compared, but the default applies to both", Next: "pass both --apps and --tenants"})
	}
	return slices.Concat(found, f.appsWithoutClone(), f.unknownApplications(live))
}

// requestsWithoutIdentity reports the Flight environments that are requested for this cluster, and have no identity.yaml.
// They are either new, or in a tenants repo that was not passed.
func (f *Fleet) requestsWithoutIdentity() (found []finding.Finding) {
	if len(f.Tenants) == 0 {
		return nil
	}
	for _, e := range f.all {
		wanted := cmp.Or(e.request, e.declared)
		if e.exists() || wanted.Overrides()[Revision] != "" || f.placementOf(e) == onOtherCluster {
			continue
		}
		found = append(found, finding.Finding{Rule: ruleUnproven, Severity: finding.Warning, App: e.ID(),
			Message: "the environment was not compared: --tenants has no identity.yaml for it",
			Next:    "if it already runs on this cluster, add the repo that has the file with --tenants"})
	}
	return found
}

// appsWithoutClone reports the apps of the tenants repos whose cicd.yaml was not read.
func (f *Fleet) appsWithoutClone() (found []finding.Finding) {
	names := slices.Collect(maps.Keys(f.appIdentities))
	for _, e := range f.all {
		names = append(names, e.App)
	}
	slices.Sort(names)
	for _, name := range slices.Compact(names) {
		var appName, url string
		identity, isListed := f.appIdentities[name]
		if isListed {
			appName = identity.child("appName").text()
			url = identity.child("appRepoUrl").text()
		}
		if f.apps[name] != nil || f.apps[appName] != nil {
			continue
		}
		missing := finding.Finding{Rule: ruleUnproven, Severity: finding.Warning, App: name,
			Message: "the app's Ground environments were not compared: --apps has no " + AppFile + " for it",
			Next:    finding.Prose("if it has any, add its repo to " + f.Apps)}
		// An app that names no repo, or whose repo has no cicd.yaml, may well have no Ground environments.
		if url != "" && !f.hasClone(name) && !f.hasClone(repoName(url)) {
			missing.Severity = finding.Error
			missing.Next = finding.Prose("clone " + argocd.RedactURL(url) + " beside the other apps, and pass their folder as --apps")
			missing = identity.child("appRepoUrl").finding(missing)
		}
		found = append(found, missing)
	}
	return found
}

// hasClone reports whether --apps has a git repo in the folder.
func (f *Fleet) hasClone(folder string) bool {
	if f.Apps == "" || !filepath.IsLocal(folder) {
		return false
	}
	_, err := os.Stat(filepath.Join(f.Apps, folder, ".git"))
	return err == nil
}

// unknownApplications reports the live Applications of our sets that run the default revision, and that no input has.
func (f *Fleet) unknownApplications(live []*argocd.Application) (found []finding.Finding) {
	known := map[string]bool{}
	for _, e := range f.all {
		known[e.Application()] = true
	}
	for _, a := range live {
		if a.Label(tierLabel) == "" || known[a.Name()] {
			continue
		}
		runs := liveChart(a)
		if runs[RepoURL] == f.defaults.Chart[RepoURL] && runs[Revision] == f.defaults.Chart[Revision] {
			found = append(found, finding.Finding{Rule: ruleUnproven, Severity: finding.Warning, App: a.Name(),
				Message: "the Application runs the default chart, but was not compared: no input has its environment",
				Next:    "pull your repos, and add a missing one to --apps or --tenants"})
		}
	}
	return found
}
