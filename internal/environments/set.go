package environments

import (
	"bytes"
	"cmp"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	ruleRepoDenied = "chart-repo-denied"
	ruleRequest    = "environment-request"
)

// Cluster holds the Argo CD objects of a cluster. Its zero value means that no cluster was read.
type Cluster struct {
	Applications []*argocd.Application
	Projects     cluster.Projects
}

// Set plans to merge fields into the chart block of APP or APP/ENV. If fields is empty, it removes the block.
func (f *Fleet) Set(target string, fields Reference, live Cluster) (*Plan, error) {
	subject := "Set the chart of " + target + " to " + fields.String()
	if len(fields) == 0 {
		subject = "Remove the chart override of " + target
	}
	return f.plan(subject, func(p *Plan) error {
		b := f.apps[target]
		affected := slices.DeleteFunc(slices.Clone(f.all), func(e *Environment) bool { return e.App != target && e.ID() != target })
		if strings.Contains(target, "/") {
			e, err := f.find(target)
			if err != nil {
				return err
			}
			b = e.editable()
		} else if b == nil {
			return fmt.Errorf("app %q not found in --apps%s", target, phrase.Suggest(target, slices.Sorted(maps.Keys(f.apps))))
		}
		want := fields
		if len(fields) > 0 && cmp.Or(fields[RepoURL], b.Chart[RepoURL]) == b.Chart[RepoURL] {
			want = fields.with(RepoURL, "").over(b.own).with(RepoURL, cmp.Or(fields[RepoURL], b.own[RepoURL]))
		}
		projects := sync.OnceValue(f.projectFiles)
		for _, e := range affected {
			if b == e.editable() || e.declared != nil && e.declared.own[RepoURL] == "" {
				p.checkRepo(e, fields[RepoURL], live, projects)
			}
			switch {
			case b == e.request && !maps.Equal(e.wanted(want, false), want):
				p.warn(e, e.declared.node, "cicd.yaml names another chart, so chart sync will undo this", "change it there too")
			case e.Tier == flight && b != e.request && e.declared != nil && !maps.Equal(want, b.own):
				p.warn(e, b.node, "a Flight environment changes only through its request", "run kubectl apl chart sync"+f.Args+", with --prune to drop a pin")
			}
		}
		p.setBlock(target, b, want)
		return nil
	})
}

// Sync plans to copy the chart settings in cicd.yaml into the request files of Flight environments.
func (f *Fleet) Sync(prune bool, live Cluster) (*Plan, error) {
	return f.plan("Sync the charts of Flight environments from cicd.yaml", func(p *Plan) error {
		projects := sync.OnceValue(f.projectFiles)
		for _, e := range f.all {
			switch {
			case e.Tier != flight || e.declared == nil: // there is no cicd.yaml to sync from
			case e.request != nil:
				want := e.wanted(e.request.own, prune)
				if !maps.Equal(want, e.declared.Overrides()) {
					p.Kept = append(p.Kept, Edit{Of: e.ID(), File: e.request.file.doc.Name, Before: e.request.own.String(), After: want.String()})
				}
				if want[RepoURL] != e.request.own[RepoURL] {
					p.checkRepo(e, want[RepoURL], live, projects)
				}
				p.setBlock(e.ID(), e.request, want)
			case len(e.declared.Overrides()) > 0:
				p.warn(e, e.declared.node, "there is no request to carry this chart into",
					"add an ApplicationEnvironment in tenants/"+e.App+"/xr-requests")
			}
		}
		return nil
	})
}

func (p *Plan) warn(e *Environment, at node, message, next string) {
	f := finding.Finding{Rule: ruleRequest, Severity: finding.Warning, App: e.ID(), Message: message, Next: next}
	p.Findings = append(p.Findings, at.finding(f))
}

// checkRepo reports a chart repo that the environment's AppProject does not allow. It uses the project of the live
// Application. If none is live, it uses the project named after the app, or the only project in the tenants repo.
func (p *Plan) checkRepo(e *Environment, url string, live Cluster, inRepo func() []argocd.Project) {
	if url == "" || url == p.fleet.defaults.Chart[RepoURL] {
		return
	}
	name := e.App
	a, isLive := argocd.Find(live.Applications, e.Application())
	if isLive {
		name = a.Project()
	} else if len(inRepo()) == 1 && p.fleet.apps[inRepo()[0].Name] == nil {
		name = inRepo()[0].Name
	}
	f := finding.Finding{Rule: ruleRepoDenied, Severity: finding.Warning, App: e.ID(),
		Message: "no AppProject found; cannot tell whether it allows " + url,
		Next:    "have the repo added to the project's sourceRepos first"}
	projects := slices.Concat(live.Projects.List, inRepo())
	if i := slices.IndexFunc(projects, func(project argocd.Project) bool { return project.Name == name }); i >= 0 {
		if projects[i].Permits(url) {
			return
		}
		if f.Message = "AppProject " + name + " does not allow " + url; !live.Projects.Inherited {
			f.Severity = finding.Error
		}
	}
	p.Findings = append(p.Findings, f)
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
