package cause

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/facts"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster/live"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/render/helmtemplate"
	"github.com/kubectl-apl/kubectl-apl/internal/render/random"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// App is one state of an app. If it has Custom, its Values must be the values of Custom, merged over Below.
type App struct {
	helmtemplate.Input
	// Below holds the lower layers of Values. A removed key falls back to its value there. It may be nil.
	Below map[string]any
	// Custom is the layer in which causes are looked for. It may be nil.
	Custom *values.Document
	// Application says how the objects are sent, and names their project. It may be nil.
	Application *argocd.Application
	// Output is the app's pinned output, if the caller has rendered it already. It may be nil, unless the app has no chart.
	Output *random.Side
}

// NewApp returns an app as Argo CD renders it for a cluster, whose version and APIs may be unknown. The app must have
// an Application. The chart's schema is skipped, because package check has better findings for it.
func NewApp(a inventory.App, loaded *chart.Chart, cluster facts.Cluster) App {
	out := App{Custom: a.Custom, Application: a.Application}
	out.Chart = loaded
	if a.Managed != nil {
		// The platform's managed values are the layer below the user's custom values.
		out.Below = a.Managed.Values
	}
	out.Rendering = live.Rendering(a.Application, a.ID, values.Merge(out.Below, out.custom()), cluster.KubeVersion, cluster.APIVersions)
	out.SkipSchema = true
	return out
}

func (a App) custom() map[string]any {
	if a.Custom == nil {
		return nil
	}
	return a.Custom.Values
}

// Without returns the app's render input with the given keys removed from the values. A key that a.Below sets falls back
// to its value there.
func (a App) Without(keys ...values.Path) helmtemplate.Input {
	a.Values = values.Reset(a.Values, a.Below, keys)
	return a.Input
}

// removable returns the given keys that a.Values has. It leaves out paths into lists, because Helm replaces a list as a
// whole.
func (a App) removable(keys []values.Path) []values.Path {
	return slices.DeleteFunc(slices.Clone(keys), func(key values.Path) bool {
		_, has := values.Lookup(a.Values, key)
		leadsIntoList := slices.ContainsFunc(key, func(s values.Step) bool { return s.IsIndex })
		isMissing := !has || len(key) == 0
		return isMissing || leadsIntoList
	})
}
