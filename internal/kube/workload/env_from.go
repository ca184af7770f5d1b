package workload

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// TakesVariablesFrom reports whether a container of a workload has a ConfigMap in its envFrom.
func TakesVariablesFrom(o manifest.Object, configMap string) bool {
	pod, _ := PodOf(o)
	isNamed := func(source any) bool { return kube.NestedString(source, "configMapRef", "name") == configMap }
	return slices.ContainsFunc(containersOf(pod.Template), func(container any) bool {
		return slices.ContainsFunc(kube.Nested[[]any](container, "envFrom"), isNamed)
	})
}

// Inherited is a variable of set env that a container takes from a ConfigMap.
type Inherited struct {
	Variable, ConfigMap, Key string
	// IsHidden is true if the container lists the variable too, until the change removes it there.
	IsHidden bool
	// MayBeOverridden is true if a later source of envFrom has keys that are not known, as a Secret has.
	MayBeOverridden bool
}

// Inherited returns the variables of the change that its one container takes from envFrom, or will then. The function
// returns the data of a ConfigMap, or nil.
func (c Change) Inherited(o manifest.Object, dataOf func(configMap string) map[string]any) (found []Inherited) {
	layout, hasPods := LayoutOf(o, "")
	if c.field != env || !hasPods {
		return nil
	}
	listOf := func(name string) []any {
		items, _ := valueAt(o.Tree, layout.ContainerField(cmp.Or(c.container, layout.DefaultContainer()), tree.Path(name))).([]any)
		return items
	}
	for _, e := range c.edits {
		isListed := slices.ContainsFunc(listOf("env"), func(item any) bool { return kube.NestedString(item, "name") == e.variable })
		_, isSet := c.Literals[e.variable]
		if e.variable == "" || (isListed && isSet) {
			continue
		}
		variable := Inherited{Variable: e.variable, IsHidden: isListed}
		for _, source := range slices.Backward(listOf("envFrom")) {
			var hasPrefix bool
			variable.ConfigMap = kube.NestedString(source, "configMapRef", "name")
			variable.Key, hasPrefix = strings.CutPrefix(e.variable, kube.NestedString(source, "prefix"))
			data := dataOf(variable.ConfigMap)
			if hasPrefix && data[variable.Key] != nil {
				found = append(found, variable)
				break
			}
			variable.MayBeOverridden = variable.MayBeOverridden || (hasPrefix && data == nil)
		}
	}
	return found
}

// Without returns the change without its edit of a variable.
func (c Change) Without(variable string) Change {
	c.edits = slices.DeleteFunc(slices.Clone(c.edits), func(e edit) bool { return e.variable == variable })
	return c
}
