package workload

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// TakesVariablesFrom reports whether a container of a workload has a ConfigMap in its envFrom.
func TakesVariablesFrom(o manifest.Object, configMap string) bool {
	pod, isKnown := PodOf(o)
	if !isKnown {
		pod.Template = kubefields.NestedMap(o.Tree, "spec", "template")
	}
	isNamed := func(source any) bool { return kubefields.NestedString(source, "configMapRef", "name") == configMap }
	return slices.ContainsFunc(containersOf(pod.Template), func(container any) bool {
		return slices.ContainsFunc(kubefields.Nested[[]any](container, "envFrom"), isNamed)
	})
}

// Inherited is a variable that a container takes from a ConfigMap.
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
	container := cmp.Or(c.container, layout.DefaultContainer())
	for _, e := range c.edits {
		isListed := layout.ListedVariable(container, e.variable) != nil
		_, isSet := c.Literals[e.variable]
		if e.variable == "" || (isListed && isSet) {
			continue
		}
		if variable, isInherited := layout.Inherits(container, e.variable, dataOf); isInherited {
			variable.IsHidden = isListed
			found = append(found, variable)
		}
	}
	return found
}

// ListedVariable returns the place of a variable in the env of a container, or nil. Of two with one name, the last wins.
func (l Layout) ListedVariable(container, name string) values.Path {
	list := l.ContainerField(container, values.PathOf("env"))
	items, _ := valueAt(l.object, list).([]any)
	for i, item := range slices.Backward(items) {
		if kubefields.NestedString(item, "name") == name {
			return list.Index(i)
		}
	}
	return nil
}

// Inherits returns the ConfigMap in the envFrom of a container that has a variable, and reports whether there is one. Even if
// there is none, MayBeOverridden says whether a source with unknown keys can have it.
func (l Layout) Inherits(container, name string, dataOf func(configMap string) map[string]any) (Inherited, bool) {
	variable := Inherited{Variable: name}
	sources, _ := valueAt(l.object, l.ContainerField(container, values.PathOf("envFrom"))).([]any)
	for _, source := range slices.Backward(sources) {
		var hasPrefix bool
		variable.ConfigMap = kubefields.NestedString(source, "configMapRef", "name")
		variable.Key, hasPrefix = strings.CutPrefix(name, kubefields.NestedString(source, "prefix"))
		data := dataOf(variable.ConfigMap)
		if hasPrefix && data[variable.Key] != nil {
			return variable, true
		}
		variable.MayBeOverridden = variable.MayBeOverridden || (hasPrefix && data == nil)
	}
	return variable, false
}

// Without returns the change without its edit of a variable.
func (c Change) Without(variable string) Change {
	c.edits = slices.DeleteFunc(slices.Clone(c.edits), func(e edit) bool { return e.variable == variable })
	return c
}
