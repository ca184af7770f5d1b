package appset

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// This file says which values the labels of a cluster can have, if git does not show that cluster.

// MaySelectLabel reports whether a set can select a cluster that has a value in a label which the paths of its template use. It
// reports false only if matchExpressions rule that out, as "env In [prod]" does for the value staging.
func MaySelectLabel(set map[string]any, value string) bool {
	uses := clusterMetadata.FindAllStringSubmatch(phrase.JSON(templatePaths(set)), -1)
	selectors := clusterSelectors(kubefields.Nested[[]any](set, "spec", "generators"))
	allows := func(selector object) bool {
		hasUnknownLabel := false
		for _, use := range uses {
			isLabel, name := use[1] == "labels", use[2]
			if isLabel && kubefields.NestedMap(selector, "matchLabels")[name] != nil {
				continue
			}
			if !isLabel || allowsLabel(selector, name, value) {
				return true
			}
			hasUnknownLabel = true
		}
		return !hasUnknownLabel
	}
	return len(selectors) == 0 || slices.ContainsFunc(selectors, allows)
}

// templatePaths returns the folders and the value files of the sources in a set's template.
func templatePaths(set object) (paths []string) {
	spec := kubefields.NestedMap(set, "spec", "template", "spec")
	for _, source := range append([]any{spec["source"]}, kubefields.Nested[[]any](spec, "sources")...) {
		paths = append(paths, kubefields.NestedString(source, "path"))
		paths = append(paths, kubefields.NestedStrings(source, "helm", "valueFiles")...)
	}
	return paths
}

// clusterSelectors returns the selector of each cluster generator, also of those in a matrix or a merge. A selector can be nil.
func clusterSelectors(generators []any) (selectors []object) {
	for _, item := range generators {
		if clusters, isClusters := kubefields.NestedMap(item)["clusters"]; isClusters {
			selectors = append(selectors, kubefields.NestedMap(clusters, "selector"))
		}
		for _, kind := range []string{"matrix", "merge"} {
			selectors = append(selectors, clusterSelectors(kubefields.Nested[[]any](item, kind, "generators"))...)
		}
	}
	return selectors
}

// allowsLabel reports whether the matchExpressions of a selector let a label have a value. The value can be made of several labels,
// as prod/europe is, and an expression in a matrix can have placeholders. Both count as allowed.
func allowsLabel(selector object, label, value string) bool {
	mayBePart := func(listed string) bool { return strings.Contains(value, listed) || placeholder.MatchString(listed) }
	for _, expression := range kubefields.Nested[[]any](selector, "matchExpressions") {
		if kubefields.NestedString(expression, "key") != label {
			continue
		}
		listed := kubefields.NestedStrings(expression, "values")
		operator := metav1.LabelSelectorOperator(kubefields.NestedString(expression, "operator"))
		isLeftOut := operator == metav1.LabelSelectorOpIn && !slices.ContainsFunc(listed, mayBePart)
		isExcluded := operator == metav1.LabelSelectorOpNotIn && slices.Contains(listed, value)
		if isLeftOut || isExcluded {
			return false
		}
	}
	return true
}
