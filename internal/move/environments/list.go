package environments

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/move/migrate"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// The labels that the ApplicationSets of config/charts put on each Application.
const (
	appLabel  = "kubectl-apl/app"
	tierLabel = "kubectl-apl/tier"
)

const ruleLeftOver = "environment-left-over"

// List lists the chart of each environment. A chart is a map with `repoURL`, `targetRevision`, and either `path` or `chart`.
type List struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `ChartList`.
	Kind string `json:"kind"`
	// Default is the default chart.
	Default Reference `json:"default"`
	// Environments has one entry for each environment.
	Environments []*Environment `json:"environments"`
	// Requested lists the Flight environments that someone has requested with an ApplicationEnvironment file, but that do not have
	// an `identity.yaml` yet.
	Requested []*Environment `json:"requested,omitempty"`
	// Findings lists the problems and notes that the checks have found.
	Findings []finding.Finding `json:"findings"`
}

// List returns all environments or, if pinned is true, only those that override the default chart. live may be nil.
func (f *Fleet) List(live []*argocd.Application, pinned bool) *List {
	l := &List{APIVersion: migrate.APIVersion, Kind: "ChartList", Environments: []*Environment{}}
	l.Findings = append([]finding.Finding{}, f.Findings...)
	if f.defaults != nil {
		l.Default = f.defaults.Chart
	}
	known := map[string]*Environment{}
	for _, e := range f.all {
		if e.exists() {
			known[e.Application()] = e
		}
		switch {
		case pinned && len(e.Overrides()) == 0 && e.Pending == nil:
		case e.exists():
			l.Environments = append(l.Environments, e)
		default:
			l.Requested = append(l.Requested, e)
		}
	}
	for _, a := range live {
		// Report a leftover Application only if the files of its tier were read without errors.
		wasRead := a.Label(tierLabel) == flight && len(f.Tenants) > 0 || a.Label(tierLabel) == ground && f.apps[a.Label(appLabel)] != nil
		if e := known[a.Name()]; e != nil {
			e.Live = liveChart(a)
		} else if wasRead && len(f.Findings) == 0 {
			l.Findings = append(l.Findings, finding.Finding{
				Rule: ruleLeftOver, Severity: finding.Warning, App: a.Name(),
				Message: "the Application is still live, but its environment is gone",
				Next:    "pull your repos; if it is gone for good, delete the Application, which deletes its workloads",
			})
		}
	}
	return l
}

// liveChart returns the chart of the first source that renders objects. A later source only adds RBAC for deploying.
func liveChart(a *argocd.Application) Reference {
	sources, _, _ := a.Sources() // empty on an error
	for _, s := range sources {
		if s.Renders() {
			return Reference{RepoURL: argocd.RedactURL(s.RepoURL), Revision: s.TargetRevision}.with(Path, s.Path).with(Chart, s.Chart)
		}
	}
	return nil
}
