package objects

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/deepcopy"
	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// This file is for a variable of set env that a container takes from a ConfigMap with envFrom.

// configMap returns a ConfigMap of the target's app and namespace. It has no tree if there is none.
func (t Target) configMap(name string) Target {
	for _, other := range t.app.objects(func(id manifest.ID) bool { return id.Kind == "ConfigMap" }) {
		if other.Object.ID.Name == name && other.namespace() == t.namespace() {
			return other
		}
	}
	return Target{}
}

func (t Target) inherited(change workload.Change) []workload.Inherited {
	return change.Inherited(t.Object, func(name string) map[string]any { return kube.NestedMap(t.configMap(name).Object.Tree, "data") })
}

// isOnlyReaderOf reports whether no other object of the app refers to a ConfigMap, and no app beside it has its name.
func (t Target) isOnlyReaderOf(configMap string) bool {
	isToIt := func(r references.Reference) bool { return r.Kind == "ConfigMap" && r.Name == configMap }
	for _, other := range t.app.objects(workload.Is) {
		reads := workload.TakesVariablesFrom(other.Object, configMap) || slices.ContainsFunc(references.From(other.Object), isToIt)
		if reads && other.Object.ID != t.Object.ID {
			return false
		}
	}
	return t.app.Argo == nil || !t.app.Argo.HasNeighbourWith(configMap)
}

// inConfigMaps returns the wanted workloads with each inherited variable changed in its ConfigMap instead, where only that
// workload reads it. It returns nil if there is no such variable.
func inConfigMaps(change workload.Change, workloads []wantedObject) (wanted []wantedObject) {
	for _, w := range workloads {
		rest, edited := change, map[string]map[string]any{}
		for _, v := range w.inherited(change) {
			if w.refusal != "" || v.IsHidden || !w.isOnlyReaderOf(v.ConfigMap) {
				continue
			}
			if edited[v.ConfigMap] == nil {
				source := w.configMap(v.ConfigMap)
				edited[v.ConfigMap] = deepcopy.Of(source.Object.Tree)
				wanted = append(wanted, wantedObject{Target: source, want: source.wantAs(edited[v.ConfigMap])})
			}
			data := kube.NestedMap(edited[v.ConfigMap], "data")
			delete(data, v.Key)
			if value, isSet := change.Literals[v.Variable]; isSet {
				data[v.Key] = value
			}
			rest = rest.Without(v.Variable)
		}
		if len(edited) > 0 {
			w, _ = w.changedBy(rest) // The whole change applies to it.
		}
		wanted = append(wanted, refuseInheritedRemoval(rest, w))
	}
	if len(wanted) == len(workloads) {
		return nil
	}
	return wanted
}

// refuseInheritedRemoval refuses a workload that is to lose a variable which it does not list, and would go on inheriting.
func refuseInheritedRemoval(change workload.Change, w wantedObject) wantedObject {
	for _, v := range w.inherited(change) {
		if _, isSet := change.Literals[v.Variable]; !isSet && !v.IsHidden {
			w.refusal = w.app.hide(fmt.Sprintf("it takes %s from a ConfigMap; remove it there, with kubectl apl edit configmap/%s", v.Variable, v.ConfigMap))
		}
	}
	return w
}

// inheritedNotes returns a sentence for each variable that a workload takes from a ConfigMap.
func inheritedNotes(change workload.Change, workloads []wantedObject) (notes []string) {
	for _, w := range workloads {
		for _, v := range w.inherited(change) {
			clauses := []string{fmt.Sprintf("%s takes %s from configmap/%s", w.Name(), v.Variable, v.ConfigMap)}
			if v.IsHidden {
				clauses[0] += " from now on"
			}
			if !w.isOnlyReaderOf(v.ConfigMap) {
				clauses = append(clauses, "which others read too")
			}
			if v.MayBeOverridden {
				clauses = append(clauses, "unless a later source of its envFrom has that name")
			}
			notes = append(notes, w.app.hide(strings.Join(clauses, ", ")+"."))
		}
	}
	return notes
}
