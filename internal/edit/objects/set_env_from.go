package objects

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/edit/argoapps"
	"github.com/kubectl-apl/kubectl-apl/internal/edit/promotion"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/references"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/mask"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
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
	return change.Inherited(t.Object, t.dataOf)
}

// dataOf returns the data of a ConfigMap of the target's app and namespace, or nil.
func (t Target) dataOf(configMap string) map[string]any {
	return kubefields.NestedMap(t.configMap(configMap).Object.Tree, "data")
}

// isOnlyReaderOf reports whether no other object refers to a ConfigMap, in the target's app or in one that may be beside it.
func (t Target) isOnlyReaderOf(ctx context.Context, configMap string) bool {
	isOther := func(reader Target) bool { return reader.Object.ID != t.Object.ID }
	if slices.ContainsFunc(t.app.readersOf(configMap), isOther) {
		return false
	}
	readsIt := func(other *argoapps.App) bool { return t.mayBeReadBy(ctx, other, configMap) }
	return t.app.Argo == nil || !slices.ContainsFunc(t.app.Argo.Mentioning(configMap), readsIt)
}

// readersOf returns the workloads that refer to a ConfigMap of a name.
func (r *renderedApp) readersOf(configMap string) []Target {
	isToIt := func(r references.Reference) bool { return r.Kind == "ConfigMap" && r.Name == configMap }
	return group.Where(r.objects(promotion.MayHaveContainers), func(t Target) bool {
		return workload.TakesVariablesFrom(t.Object, configMap) || slices.ContainsFunc(references.From(t.Object), isToIt)
	})
}

// mayBeReadBy reports whether another app can use a ConfigMap of the target's namespace. One that has its own of that name does not.
func (t Target) mayBeReadBy(ctx context.Context, other *argoapps.App, configMap string) bool {
	rendered := &renderedApp{}
	rendered.input.Namespace = other.Namespace()
	mayBeBeside := func(o Target) bool {
		isMadeUp := func(a *argoapps.App, namespace string) bool {
			return a.IsAssumed() && namespace == a.Namespace() && a.Pair.StandsFor == nil
		}
		return o.namespace() == t.namespace() || isMadeUp(other, o.namespace()) || isMadeUp(t.app.Argo, t.namespace())
	}
	var err error
	rendered.output.Texts, err = other.Objects(ctx)
	if err != nil {
		return mayBeBeside(Target{app: rendered})
	}
	isItsOwn := func(o Target) bool { return o.Object.ID.Name == configMap && mayBeBeside(o) }
	hasOwn := slices.ContainsFunc(rendered.objects(func(id manifest.ID) bool { return id.Kind == "ConfigMap" }), isItsOwn)
	usesIt := func(o Target) bool {
		return mayBeBeside(o) && mask.HasWord(phrase.JSON(o.Object.Tree["spec"]), configMap)
	}
	return !hasOwn && slices.ContainsFunc(rendered.objects(func(manifest.ID) bool { return true }), usesIt)
}

// inConfigMaps returns the wanted workloads with each inherited variable changed in its ConfigMap instead, where only that
// workload reads it. It returns nil if there is no such variable.
func inConfigMaps(ctx context.Context, change workload.Change, workloads []wantedObject) (wanted []wantedObject) {
	for _, w := range workloads {
		rest, edited := change, map[string]map[string]any{}
		for _, v := range w.inherited(change) {
			belongsInEnv := v.IsHidden || workload.HasReference(change.Literals[v.Variable]) // Kubernetes expands nothing in a ConfigMap.
			if w.refusal != "" || belongsInEnv || !w.isOnlyReaderOf(ctx, v.ConfigMap) {
				continue
			}
			if edited[v.ConfigMap] == nil {
				source := w.configMap(v.ConfigMap)
				edited[v.ConfigMap] = values.Copy(source.Object.Tree)
				wanted = append(wanted, wantedObject{Target: source, want: source.wantAs(edited[v.ConfigMap])})
			}
			data := kubefields.NestedMap(edited[v.ConfigMap], "data")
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
			command := finding.Command("kubectl apl edit", "configmap/"+v.ConfigMap)
			if w.app.Argo != nil { // Each environment can have a ConfigMap of that name.
				command = command.With("--app", w.app.Name)
			}
			w.refusal = finding.Advicef("it reads %s from a ConfigMap; remove it there, with %s", v.Variable, command).Map(w.app.hide)
		}
	}
	return w
}

// inheritedNotes returns a sentence for each variable that a workload takes from a ConfigMap.
func inheritedNotes(ctx context.Context, change workload.Change, workloads []wantedObject) (notes []string) {
	for _, w := range workloads {
		for _, v := range w.inherited(change) {
			if w.isOnlyReaderOf(ctx, v.ConfigMap) {
				notes = append(notes, w.inheritedNote(v))
			} else {
				notes = append(notes, w.inheritedNote(v, "which other workloads also read"))
			}
		}
	}
	return notes
}

// inheritedNote returns the sentence that names the ConfigMap of a variable, with further clauses about that ConfigMap.
func (t Target) inheritedNote(v workload.Inherited, more ...string) string {
	clauses := append([]string{fmt.Sprintf("%s reads %s from configmap/%s", t.Name(), v.Variable, v.ConfigMap)}, more...)
	if v.IsHidden {
		clauses[0] += " from now on"
	}
	if v.MayBeOverridden {
		clauses = append(clauses, "unless a later envFrom entry sets the same variable")
	}
	return t.app.hide(strings.Join(clauses, ", ") + ".")
}
