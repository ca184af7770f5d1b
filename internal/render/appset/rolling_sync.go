package appset

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

// HasLaterStep reports whether the step of a RollingSync that selects an app with some labels is followed by another step.
func HasLaterStep(set map[string]any, labels map[string]string) bool {
	steps := kubefields.Nested[[]any](set, "spec", "strategy", "rollingSync", "steps")
	own := slices.IndexFunc(steps, func(step any) bool {
		isSelected, _ := selects(step, labels)
		return isSelected
	})
	return own >= 0 && own < len(steps)-1
}

// RollingSync reports whether a set starts the syncs of its app with some labels. If the set's strategy holds the app instead,
// so that only a person can sync it, the cause is returned. A set without steps does neither, and its apps keep their own
// automated sync. A label that has an UnknownPart never holds an app.
func RollingSync(set map[string]any, labels map[string]string) (syncs bool, hold string) {
	strategy := kubefields.NestedMap(set, "spec", "strategy")
	steps := kubefields.Nested[[]any](strategy, "rollingSync", "steps")
	if strategy["type"] != "RollingSync" || len(steps) == 0 {
		return false, ""
	}
	for i, step := range steps {
		isSelected, isSure := selects(step, labels)
		if !isSelected {
			continue
		}
		// The first step that selects an app decides. Any other text, even "0", lets one app update at a time.
		maxUpdate := phrase.JSON(kubefields.NestedMap(step)["maxUpdate"])
		isHeld := maxUpdate == "0" || maxUpdate == `"0%"`
		if isHeld && isSure {
			return false, fmt.Sprintf("the app is in step %d of its ApplicationSet's RollingSync, which has maxUpdate: %s", i+1, maxUpdate)
		}
		return true, ""
	}
	return false, "the app is in no step of its ApplicationSet's RollingSync"
}

// selects reports whether a step can select an app, and whether that rests only on known labels. It follows the controller's
// buildAppDependencyList, in which a missing label fails only the operator In.
func selects(step any, labels map[string]string) (isSelected, isSure bool) {
	isSure = true
	for _, expression := range kubefields.Nested[[]any](step, "matchExpressions") {
		operator := kubefields.NestedString(expression, "operator")
		value, hasLabel := labels[kubefields.NestedString(expression, "key")]
		isListed := slices.Contains(kubefields.NestedStrings(expression, "values"), value)
		matchesIn := operator == "In" && isListed
		matchesNotIn := operator == "NotIn" && !isListed
		matches := matchesIn || matchesNotIn
		switch {
		case UnknownPart.MatchString(value):
			isSure = false
		case hasLabel && !matches, !hasLabel && operator == "In":
			return false, true
		}
	}
	return true, isSure
}
