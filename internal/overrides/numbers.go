package overrides

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/argo"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// keepDigits handles large numbers in --set. Once such a number is in a file, templates print it like 3.108617e+06. So
// the number becomes a string if it is an image tag or replaces a string. Other numbers only get a warning, because
// toYaml and schemas may need a number.
func (s *AppValues) keepDigits(assigned []values.Assignment) {
	for i, a := range assigned {
		if a.String || a.JSON || !argo.PrintsOtherwise(a.Value) {
			continue
		}
		effective, _ := s.chart.Effective(s.App.User()) // s.Report returns the error later
		isString := strings.HasSuffix(strings.ToLower(a.Name), "tag")
		if set, err := (&values.Document{Values: effective}).Set([]values.Assignment{a}); err == nil && !isString {
			isString = slices.ContainsFunc(values.Differences(effective, set.Values, 1), func(p values.Path) bool {
				old, _ := values.Lookup(effective, p)
				text, _ := old.(string)
				return text != "" // charts use "" as the default of any type
			})
		}
		assigned[i].String = isString
		if !isString {
			s.deps.Warn("--set %s: from a file, a template can print a number of a million or more as 1e+06; "+
				"if it is an id, use --set-string", a.Name)
		}
	}
}
