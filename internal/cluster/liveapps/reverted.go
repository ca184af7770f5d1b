package liveapps

import (
	"slices"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Enforced is a part of an app's values that the operator writes to the app's objects itself, in each round. If an
// override differs there, the operator and Argo CD undo each other's writes without end.
type Enforced struct {
	app app.ID
	// keys holds the paths of maps of quantities.
	keys []string
	// Effect says what the operator does, and Setting names the platform's setting that it takes the values from.
	Effect, Setting string
}

// enforced lists the writes of that kind (apl-core v6: checkArgoCdController in src/cmd/apply-as-apps.ts). The other
// writes of a round go to Applications, to the operator's own ConfigMaps, and to the namespaces of teams, which no
// moved app renders. Restarts and the steps of an upgrade happen once, and set no field that a value decides.
func enforced() []Enforced {
	return []Enforced{{
		app:     app.ID{Namespace: "argocd", Release: "argocd"},
		keys:    []string{"controller.resources.limits", "controller.resources.requests"},
		Effect:  "restarts Argo CD's application controller",
		Setting: "resources.controller in env/apps/argocd.yaml",
	}}
}

// Reverts reports whether the operator undoes an override, given the app's managed values.
func Reverts(id app.ID, managed map[string]any, override values.Leaf) (Enforced, bool) {
	overlaps := func(key string) bool {
		path, _ := values.ParsePath(key) // The table has valid paths.
		return override.Path.HasPrefix(path) || path.HasPrefix(override.Path)
	}
	for _, e := range enforced() {
		if e.app == id && slices.ContainsFunc(e.keys, overlaps) {
			return e, changes(managed, override)
		}
	}
	return Enforced{}, false
}

// changes reports whether an override gives the pod another quantity. The API server stores 2048Mi as 2Gi.
func changes(managed map[string]any, override values.Leaf) bool {
	if _, isEmptyMap := override.Value.(map[string]any); isEmptyMap { // Helm merges it, to no effect.
		return false
	}
	value, found := values.Lookup(managed, override.Path)
	if found && values.Equal(value, override.Value) {
		return false
	}
	theirs, isTheirsValid := quantityOf(value)
	ours, isOursValid := quantityOf(override.Value)
	return !isTheirsValid || !isOursValid || theirs.String() != ours.String()
}

func quantityOf(value any) (resource.Quantity, bool) {
	spellings := mask.Spellings(value)
	if len(spellings) == 0 {
		return resource.Quantity{}, false
	}
	return kubefields.ParseQuantity(spellings[0])
}
