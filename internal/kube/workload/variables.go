package workload

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// variableReference matches $(NAME), and captures the name. It also matches $$, which keeps what follows as text.
var variableReference = regexp.MustCompile(`\$\$|\$\(([^()]+)\)`)

// ReferencesOf returns the names that an item of env refers to with $(NAME), apart from its own.
func ReferencesOf(variable any) (names []string) {
	for _, match := range variableReference.FindAllStringSubmatch(kubefields.NestedString(variable, "value"), -1) {
		if name := match[1]; name != "" && name != kubefields.NestedString(variable, "name") {
			names = append(names, name)
		}
	}
	return names
}

// HasReference reports whether the value of a variable refers to another with $(NAME).
func HasReference(value string) bool { return ReferencesOf(map[string]any{"value": value}) != nil }

// inOrderOfReferences sorts arguments of the form NAME=VALUE, so that each comes after those that it refers to.
func inOrderOfReferences(arguments []string) (sorted []string) {
	isSeen := make([]bool, len(arguments))
	var add func(i int)
	add = func(i int) {
		if i < 0 || isSeen[i] {
			return
		}
		isSeen[i] = true
		name, value, _ := strings.Cut(arguments[i], "=")
		for _, other := range ReferencesOf(map[string]any{"name": name, "value": value}) {
			add(slices.IndexFunc(arguments, func(argument string) bool { return strings.HasPrefix(argument, other+"=") }))
		}
		sorted = append(sorted, arguments[i])
	}
	for i := range arguments {
		add(i)
	}
	return sorted
}

// CheckVariableOrder returns an error if a change of an object puts a variable before one that it refers to. Kubernetes expands
// only the earlier variables, so the pod would get $(NAME) as text.
func CheckVariableOrder(before, after map[string]any) error {
	known := unexpandedIn(before)
	for _, r := range unexpandedIn(after) {
		isOld := slices.ContainsFunc(known, func(old unexpanded) bool { return old.variableUse == r.variableUse })
		if r.isListedLater && !isOld {
			const format = "%s would come before %s, but Kubernetes expands $(%[2]s) only in later variables; swap them by hand"
			return fmt.Errorf(format, r.variable, r.name)
		}
	}
	return nil
}

// variableUse is a reference to a name in the value of a container's variable.
type variableUse struct{ container, variable, value, name string }

// unexpanded is a reference to a name that no earlier variable has.
type unexpanded struct {
	variableUse
	isListedLater bool
}

// unexpandedIn returns the unexpanded references of each list named env, at any depth of a value.
func unexpandedIn(value any) (found []unexpanded) {
	variables := kubefields.Nested[[]any](value, "env")
	for i, variable := range variables {
		use := variableUse{container: kubefields.NestedString(value, "name"), variable: kubefields.NestedString(variable, "name"), value: kubefields.NestedString(variable, "value")}
		for _, name := range ReferencesOf(variable) {
			use.name = name
			if indexOf(variables[:i], "name", name) < 0 {
				found = append(found, unexpanded{variableUse: use, isListedLater: indexOf(variables, "name", name) >= 0})
			}
		}
	}
	fields := kubefields.NestedMap(value)
	for _, key := range values.Keys(fields, nil) {
		found = append(found, unexpandedIn(fields[key])...)
	}
	items, _ := value.([]any)
	for _, item := range items {
		found = append(found, unexpandedIn(item)...)
	}
	return found
}
