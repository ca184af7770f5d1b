package appedit

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// keepDigits handles large numbers in --set. Once such a number is in a file, templates print it like 3.108617e+06. So
// the number becomes a string if it is an image tag or replaces a string. Other numbers stay, because toYaml and schemas
// may need a number. The preview finds one that an object gets with an exponent.
func keepDigits(a App, assignments []values.Assignment) []values.Assignment {
	kept := slices.Clone(assignments)
	for i, assignment := range assignments {
		hasType := assignment.String || assignment.JSON
		switch {
		case hasType || !argocd.PrintsOtherwise(assignment.Value): // The user chose the type, or the value prints as it was typed.
		case strings.HasSuffix(strings.ToLower(assignment.Name), "tag"), replacesString(a, assignment):
			kept[i].String = true
		}
	}
	return kept
}

// replacesString reports whether an assignment replaces a string that is not empty. An empty string does not count,
// because charts use "" as the default of any type.
func replacesString(a App, assignment values.Assignment) bool {
	effective, _ := a.Effective() // The edit reports this error, and that of the assignment.
	assigned, err := (&values.Document{Values: effective}).Set([]values.Assignment{assignment})
	if err != nil {
		return false
	}
	firstChangedKey := values.Differences(effective, assigned.Values, 1) // The list has at most one key.
	return slices.ContainsFunc(firstChangedKey, func(key values.Path) bool {
		old, _ := values.Lookup(effective, key)
		text, _ := old.(string)
		return text != ""
	})
}
