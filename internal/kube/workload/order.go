package workload

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// IsUnordered reports whether the place of an item means nothing in a list of that name. CheckVariableOrder guards the variables
// that refer to others.
func IsUnordered(list string) bool {
	names := []string{"env", "volumes", "volumeMounts", "ports", "tolerations", "imagePullSecrets", "hostAliases", "topologySpreadConstraints"}
	return slices.Contains(names, list)
}

// InOldOrder returns a copy of a changed object in which the containers, and the items of unordered lists, stand as before, with
// the new ones last. A variable still comes after those that it refers to. Init containers run in their order, so they stay as they are.
func InOldOrder(before, after map[string]any) map[string]any {
	sorted := make(map[string]any, len(after))
	for key, value := range after {
		switch value := value.(type) {
		case map[string]any:
			sorted[key] = InOldOrder(kubefields.NestedMap(before, key), value)
		case []any:
			sorted[key] = itemsInOldOrder(key, kubefields.Nested[[]any](before, key), value)
		default:
			sorted[key] = value
		}
	}
	return sorted
}

// itemsInOldOrder is InOldOrder for the list of a name.
func itemsInOldOrder(list string, before, after []any) []any {
	partners := treediff.Pair(before, after)
	items := slices.Clone(after)
	var added []any
	for i, partner := range partners {
		if partner == treediff.None {
			added = append(added, items[i])
		} else if fields, isMap := items[i].(map[string]any); isMap {
			items[i] = InOldOrder(kubefields.NestedMap(before[partner]), fields)
		}
	}
	if list != "containers" && !IsUnordered(list) {
		return items
	}
	sorted := make([]any, 0, len(items))
	for old := range before {
		if i := slices.Index(partners, old); i >= 0 {
			sorted = append(sorted, items[i])
		}
	}
	sorted = append(sorted, added...)
	if list == "env" {
		return withNewVariablesBeforeUse(sorted, added)
	}
	return sorted
}

// withNewVariablesBeforeUse moves each added variable of a list before the first one that refers to it.
func withNewVariablesBeforeUse(variables, added []any) []any {
	for _, variable := range added {
		name := kubefields.NestedString(variable, "name")
		own := indexOf(variables, "name", name)
		user := slices.IndexFunc(variables, func(other any) bool { return slices.Contains(ReferencesOf(other), name) })
		if user >= 0 && user < own {
			variables = slices.Insert(slices.Delete(variables, own, own+1), user, variable)
		}
	}
	return variables
}
