package appset

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file says which paths the labels of a cluster can lead to, if git does not show that cluster.

// UsesLabels reports whether a set uses a label or an annotation of its clusters.
func UsesLabels(set map[string]any) bool {
	return clusterMetadata.MatchString(phrase.JSON(set["spec"]))
}

// MaySelectLabel reports whether a set can select a cluster that has a value in a label which the paths of its template use. It
// reports false only if matchExpressions rule that out, as "env In [prod]" does for the value staging.
func MaySelectLabel(set map[string]any, value string) bool {
	uses := clusterMetadata.FindAllStringSubmatch(phrase.JSON(pathsOf(kubefields.NestedMap(set, "spec", "template", "spec"))), -1)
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

// labelCondition matches the start of an if or an else if whose condition uses the metadata of a cluster. It captures that condition.
var labelCondition = regexp.MustCompile(`\{\{-?\s*(?:else\s+)?(if\s[^}]*\.metadata\.[^}]*?)\s*-?\}\}`)

// maxConditions limits the conditions that withEachBranch decides, since each takes a run of the generators.
const maxConditions = 8

// withEachBranch returns a copy of a set for each labelCondition in the paths of its template, in which only that one holds. In a
// further copy, none does. It returns nil if the paths have no such condition.
func withEachBranch(set object) (copies []object) {
	var conditions []string
	for _, path := range pathsOf(kubefields.NestedMap(set, "spec", "template", "spec")) {
		for _, match := range labelCondition.FindAllStringSubmatch(path, -1) {
			conditions = append(conditions, match[1])
		}
	}
	if conditions == nil {
		return nil
	}
	for _, holding := range append(group.Once(conditions[:min(len(conditions), maxConditions)]), "") {
		decide := func(action string) string {
			condition := labelCondition.FindStringSubmatch(action)[1]
			return strings.Replace(action, condition, "if "+strconv.FormatBool(condition == holding), 1)
		}
		copies = append(copies, values.Rewrite(set, func(_ values.Path, value any) (any, bool) {
			if text, isText := value.(string); isText {
				return labelCondition.ReplaceAllStringFunc(text, decide), true
			}
			return value, true
		}))
	}
	return copies
}

// pathsOf returns the folders and the value files of the sources in the spec of an Application.
func pathsOf(spec object) (paths []string) {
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
