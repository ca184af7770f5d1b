package argoproject

import (
	"fmt"
	"maps"
	"path"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// MayRefuseMore reports whether a project may refuse an object of an Application that an earlier version permits.
func (p Project) MayRefuseMore(earlier Project) bool {
	const namespacedKinds = "namespaceResourceWhitelist" // Without this list, all are permitted.
	permits := func(of Project, key string) []any {
		if key == namespacedKinds && of.Spec[key] == nil {
			return []any{map[string]any{"group": "*", "kind": "*"}}
		}
		return slices.DeleteFunc(slices.Clone(kubefields.Nested[[]any](of.Spec, key)), isDenial)
	}
	for _, key := range []string{"destinations", "clusterResourceWhitelist", namespacedKinds} {
		if !includesAll(permits(p, key), permits(earlier, key)) {
			return true
		}
	}
	for _, key := range []string{"clusterResourceBlacklist", "namespaceResourceBlacklist"} {
		if !includesAll(kubefields.Nested[[]any](earlier.Spec, key), kubefields.Nested[[]any](p.Spec, key)) {
			return true
		}
	}
	denials := func(of Project) []any {
		return group.Where(kubefields.Nested[[]any](of.Spec, "destinations"), isDenial)
	}
	return !includesAll(denials(earlier), denials(p))
}

// isDenial reports whether an entry of spec.destinations has a negated pattern.
func isDenial(entry any) bool {
	return slices.ContainsFunc([]string{"name", "server", "namespace"}, func(key string) bool { return denies(kubefields.NestedString(entry, key)) })
}

// includesAll reports whether each of some entries of a project's list is in another list, or fits the wildcards of one there.
func includesAll(list, entries []any) bool {
	for _, entry := range entries {
		includes := func(other any) bool {
			return maps.EqualFunc(kubefields.NestedMap(other), kubefields.NestedMap(entry), func(wide, narrow any) bool {
				fits, _ := path.Match(fmt.Sprint(wide), fmt.Sprint(narrow)) // An invalid pattern matches nothing.
				return fits || wide == "*" || values.Equal(wide, narrow)
			})
		}
		if !slices.ContainsFunc(list, includes) {
			return false
		}
	}
	return true
}
