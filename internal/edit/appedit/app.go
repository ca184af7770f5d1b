package appedit

import (
	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmengine"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// App is one release of a chart on one cluster. Nothing modifies an App: an edit returns another one.
type App struct {
	// Name is what reports call the app.
	Name string
	// ID has the name and the namespace of the release.
	ID app.ID
	// Application can be nil if Chart is. Source is its source of the chart.
	Application *argocd.Application
	Source      argocd.Source
	// Chart is nil if it was not loaded. The app then has only the values of its layers, and is never rendered.
	Chart *chart.Chart
	// Layers holds the user-supplied values, lowest precedence first.
	Layers []Layer
	// Managed counts the first layers, which the platform computes. The others are the user's.
	Managed int
	// Defaults is the values.yaml of a chart in this repo, where the users of a wrapper chart keep their values. It has no
	// Document for any other chart.
	Defaults Layer
	// EditFile is the file that takes a new key, or else that of the last layer.
	EditFile string
	// Cluster is what is known of the cluster that the app is rendered for.
	Cluster facts.Cluster
	// Argo is nil for an app of a values repo. An app of another tool than Helm has no layers, and gets its objects from here.
	Argo *argoapps.App
	Rules

	// platform is nil unless App Platform computes the first layer.
	platform *platformApp
	// stack is nil unless Argo is a chart.
	stack *argoapps.Stack
	// parsedByHelm holds the layers that decide which numbers are integers.
	parsedByHelm []render.Layer
	// editedDefaults is nil unless an edit has set keys in Defaults.
	editedDefaults *editedDefaults
	// cache is nil unless the app is rendered several times without an edit.
	cache *renderCache
}

// renderCache keeps what one render of an app can spare the next. It is not safe for concurrent use.
type renderCache struct {
	parsed helmengine.Parsed
	// output holds the documents of the app as it is, once renderErrors has rendered them.
	output []chart.Document
}

// Rules holds what the values of an app are read and checked with.
type Rules struct {
	// Config is .apl.yaml, with the Helm version of the run.
	Config   *config.Config
	Detector *secret.Detector
	Checks   *check.Custom
	// Definitions finds the CRDs, projects and namespaces that the app's objects are judged by.
	Definitions *cause.Repo
}

// NewRules returns the rules of a configuration. The schemas can be nil.
func NewRules(settings *config.Config, schemas *schema.Cache, definitions *cause.Repo) Rules {
	detector := secret.New()
	return Rules{Config: settings, Detector: detector, Checks: check.NewCustom(settings, detector, schemas), Definitions: definitions}
}

// Release returns the app as Argo CD renders it on its cluster. Every render of this package starts from it. It is empty if
// the app has no chart.
func (a App) Release() cause.App {
	if a.Chart == nil {
		return cause.App{}
	}
	release := cause.NewApp(a.split(), a.Chart, a.Cluster)
	release.Rendering = render.WithOptions(release.Rendering, a.Source.HelmOptions())
	release.Values = a.TypedForHelm(a.Supplied())
	release.SkipSchema = true // Checks has better findings for the schema.
	if a.cache != nil {
		release.Engine.Parsed = &a.cache.parsed
		release.Known = a.cache.output
	}
	return release
}

// Supplied returns the values of all layers, merged as by helm -f first -f next.
func (a App) Supplied() map[string]any {
	return values.Overlay(a.Name, DocumentsOf(a.Layers)...).Values
}

// Effective returns the values that the app's templates see.
func (a App) Effective() (map[string]any, error) {
	if a.Chart == nil {
		return a.Supplied(), nil
	}
	return a.Chart.Effective(a.Supplied())
}

// Stack returns the layers as the repository has them. It is nil unless Argo is a chart.
func (a App) Stack() *argoapps.Stack { return a.stack }

// TypedForHelm gives user-supplied values the types that Helm parses them to: a number that a parameter sets is an integer.
func (a App) TypedForHelm(supplied map[string]any) map[string]any {
	return render.WithIntegers(supplied, a.parsedByHelm)
}

// applicationName returns the name of the app's Application. If the app has no Application, it returns the name that the
// platform would give it.
func (a App) applicationName() string {
	if a.Application == nil {
		return a.ID.Name()
	}
	return a.Application.Name()
}

// applicationFile returns the path of the file of the app's Application. If the app has no Application, it returns the path
// that the platform would use.
func (a App) applicationFile() string {
	if a.Application == nil {
		return layout.ApplicationFile(a.ID)
	}
	return a.Application.File
}

// HasWholeChart reports whether the chart is loaded with all its subcharts. Only then does a render show all objects.
func (a App) HasWholeChart() bool { return a.Chart != nil && a.Chart.Incomplete() == nil }
