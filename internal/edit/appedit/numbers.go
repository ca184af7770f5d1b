package appedit

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/appspec"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// keepDigits handles large numbers in --set. Once such a number is in a file, templates print it like 3.108617e+06. So
// the number becomes a string if it is an image tag or replaces a string. Other numbers only get a warning, because
// toYaml and schemas may need a number.
func keepDigits(a App, assignments []values.Assignment) (kept []values.Assignment, warnings []string) {
	kept = slices.Clone(assignments)
	for i, assignment := range assignments {
		hasType := assignment.String || assignment.JSON
		switch {
		case hasType || !appspec.PrintsOtherwise(assignment.Value): // The user chose the type, or the value prints as it was typed.
		case strings.HasSuffix(strings.ToLower(assignment.Name), "tag"), replacesString(a, assignment):
			kept[i].String = true
		default:
			warnings = append(warnings, "--set "+assignment.Name+": from a file, a template can print a number of a million or more as 1e+06; "+
				"if it is an id, use --set-string")
		}
	}
	return kept, warnings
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
