package environments

import (
	"bytes"
	"cmp"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const ruleRepoDenied = "chart-repo-denied"

// Cluster holds the Argo CD objects of a cluster. Its zero value means that no cluster was read.
type Cluster struct {
	Applications []*argocd.Application
	Projects     cluster.Projects
}

// projectCheck decides for every command whether an environment's AppProject allows the repo of its chart.
type projectCheck struct {
	fleet  *Fleet
	live   Cluster
	inRepo func() []argocd.Project
}

func (f *Fleet) newProjectCheck(live Cluster) projectCheck {
	return projectCheck{fleet: f, live: live, inRepo: sync.OnceValue(f.projectFiles)}
}

// HasOwnRepo reports whether an environment of the app takes its chart from another repo than the default's.
func (f *Fleet) HasOwnRepo(app string) bool {
	return slices.ContainsFunc(f.all, func(e *Environment) bool {
		return e.App == app && slices.ContainsFunc(e.blocks(), f.isOwnRepo)
	})
}

func (f *Fleet) isOwnRepo(b *block) bool {
	return b != nil && b.Chart[RepoURL] != f.defaults.Chart[RepoURL]
}

// all checks the repos that any file names, if the tenants repos hold AppProjects. A missing project is only a note,
// because validate reads no cluster.
func (c projectCheck) all() (found []finding.Finding) {
	for _, e := range c.fleet.all {
		if !slices.ContainsFunc(e.blocks(), c.fleet.isOwnRepo) || len(c.inRepo()) == 0 {
			continue
		}
		found = append(found, c.environment(e, e.blocks(), finding.Info)...)
	}
	return found
}

// changedSince checks the repos of the charts that differ from those of the earlier fleet.
func (c projectCheck) changedSince(before *Fleet) (found []finding.Finding) {
	for _, e := range c.fleet.all {
		oldBlocks := cmp.Or(before.byID[e.ID()], &Environment{}).blocks()
		for i, b := range e.blocks() {
			old := cmp.Or(oldBlocks[i], &block{})
			if b == nil || maps.Equal(b.Chart, old.Chart) {
				continue
			}
			ifUnknown := finding.Warning
			if b.Chart[RepoURL] == old.Chart[RepoURL] {
				ifUnknown = finding.Info
			}
			found = append(found, c.environment(e, []*block{b}, ifUnknown)...)
		}
	}
	return found
}

// environment reports each repo of the blocks once, unless the project is known to allow it.
func (c projectCheck) environment(e *Environment, blocks []*block, ifUnknown finding.Severity) (found []finding.Finding) {
	seen := map[string]bool{}
	for _, b := range blocks {
		if !c.fleet.isOwnRepo(b) || seen[b.Chart[RepoURL]] {
			continue
		}
		url := b.Chart[RepoURL]
		seen[url] = true
		at := b.From[RepoURL]
		f := finding.Finding{Rule: ruleRepoDenied, Severity: finding.Error, App: e.ID(), File: at.File, Line: at.Line,
			Next: "ask the AppProject's owner to add the repository to sourceRepos first"}
		project, isKnown := c.projectOf(e)
		switch {
		case !isKnown:
			f.Severity = ifUnknown
			f.Message = "no AppProject found; cannot tell whether it allows " + url
		case project.Permits(url):
			continue
		default:
			f.Message = "AppProject " + project.Name + " does not allow " + url
			if c.live.Projects.Inherited {
				f.Severity = finding.Warning
			}
		}
		found = append(found, f)
	}
	return found
}

// projectOf returns the environment's AppProject. The cluster's copy wins over one in a tenants repo.
func (c projectCheck) projectOf(e *Environment) (argocd.Project, bool) {
	projects := slices.Concat(c.live.Projects.List, c.inRepo())
	for _, name := range c.projectNames(e) {
		if i := slices.IndexFunc(projects, func(p argocd.Project) bool { return p.Name == name }); i >= 0 {
			return projects[i], true
		}
	}
	return argocd.Project{}, false
}

// projectNames returns the names that the environment's project can have, the likeliest first. Only a live Application
// tells for certain, because the Application of an ApplicationSet chart can override the defaults.
func (c projectCheck) projectNames(e *Environment) []string {
	if a, isLive := argocd.Find(c.live.Applications, e.Application()); isLive {
		return []string{a.Project()}
	}
	if c.fleet.project != "" {
		return []string{strings.ReplaceAll(c.fleet.project, "{app}", e.App), e.App}
	}
	projects := c.inRepo()
	if len(projects) == 1 && !c.fleet.hasApp(projects[0].Name) {
		return []string{projects[0].Name}
	}
	return []string{e.App}
}

// hasApp reports whether any input knows an app of this name.
func (f *Fleet) hasApp(name string) bool {
	_, isListed := f.appIdentities[name]
	return isListed || f.apps[name] != nil || slices.ContainsFunc(f.all, func(e *Environment) bool { return e.App == name })
}

// projectFiles reads the AppProjects that the tenants repos hold as plain manifests. It skips what it cannot read.
func (f *Fleet) projectFiles() (projects []argocd.Project) {
	for _, repo := range f.Tenants {
		projects = append(projects, projectsIn(repo)...)
	}
	return projects
}

func projectsIn(repo string) (projects []argocd.Project) {
	_ = fs.WalkDir(os.DirFS(repo), ".", func(name string, _ fs.DirEntry, _ error) error {
		if ext := filepath.Ext(name); ext != ".yaml" && ext != ".yml" {
			return nil
		}
		text, _ := readFile(repo, name)
		read, _ := artifact.Read(bytes.NewReader(text))
		for _, o := range cmp.Or(read, &artifact.Stream{}).Objects {
			if o.ID.Kind == "AppProject" {
				object, _ := values.DecodeObject(name, o.Text) // parsed above, so it cannot fail
				repos, _, _ := unstructured.NestedStringSlice(object, "spec", "sourceRepos")
				projects = append(projects, argocd.Project{Name: o.ID.Name, SourceRepos: repos})
			}
		}
		return nil
	})
	return projects
}
