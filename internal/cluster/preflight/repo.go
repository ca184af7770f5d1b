package preflight

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// valuesRepo warns if Argo CD may lack credentials for the values repo. It is silent if an Application already uses the
// repo, or if a registered repository or credential template is a prefix of the URL (as in Argo CD's
// getRepositoryCredentialIndex).
func (c *checker) valuesRepo() {
	if c.Cluster == nil || c.valuesRepoInUse() {
		return
	}
	url := argocd.NormalURL(c.ValuesRepoURL)
	known := slices.ContainsFunc(c.Cluster.ArgoCD.Repositories, func(repo string) bool {
		return strings.HasPrefix(url, argocd.NormalURL(repo))
	})
	if known {
		return
	}
	c.add(finding.Warning, RuleRepo, "if it is private, add it with argocd repo add or a repository Secret",
		"repository %s is not registered in Argo CD, so apps may stop syncing", argocd.RedactURL(c.ValuesRepoURL))
}

// valuesRepoInUse reports whether a live Application has the values repo among its sources.
func (c *checker) valuesRepoInUse() bool {
	return slices.ContainsFunc(c.Applications, func(a *argocd.Application) bool {
		return slices.ContainsFunc(a.RepoURLs(), func(url string) bool { return argocd.SameRepo(url, c.ValuesRepoURL) })
	})
}

// projects checks that each app's AppProject permits the values repo. Argo CD checks every source, including one that
// is only a $ref, and reports InvalidSpecError otherwise.
func (c *checker) projects() {
	if c.Cluster == nil || c.Cluster.Projects.Unknown != "" {
		return
	}
	apps := map[string][]string{}
	for _, a := range c.Moving {
		apps[a.Project()] = append(apps[a.Project()], label(a))
	}
	severity, but := finding.Error, ""
	if c.Cluster.Projects.Inherited {
		severity, but = finding.Warning, " (globalProjects in argocd-cm not checked)"
	}
	for _, project := range c.Cluster.Projects.List {
		members := apps[project.Name]
		if len(members) > 0 && project.SyncWindows > 0 {
			c.windows(project, members)
		}
		if len(members) == 0 || project.Permits(c.ValuesRepoURL) {
			continue
		}
		c.add(severity, RuleProject, finding.Prose("add the URL to spec.sourceRepos of AppProject "+project.Name+", or leave those apps out"),
			"AppProject %s (used by %s) does not permit the values repo %s%s",
			project.Name, nameList(members), argocd.RedactURL(c.ValuesRepoURL), but)
	}
}

// windows adds a finding about a project's sync windows. A commit pushed while a window is closed may never be synced.
func (c *checker) windows(project argocd.Project, members []string) {
	severity := finding.Info
	if c.Push {
		severity = finding.Warning
	}
	c.add(severity, RuleWindows, finding.Prose("push while syncs are allowed (argocd proj windows list "+project.Name+"), then check ")+
		finding.Command("kubectl apl status"),
		"AppProject %s (used by %s) has %s, so a push may not be synced",
		project.Name, nameList(members), finding.Count(project.SyncWindows, "sync window"))
}
