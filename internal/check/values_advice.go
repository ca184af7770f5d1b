package check

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/schema"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// advice returns the next step for a violation. The last argument is the lowest layer of values that has the violation:
// 0 for the chart's defaults, 1 for the managed values, and -1 for the top layer.
func (j *schemaCheck) advice(v schema.Violation, top chart.Part, lowest int) string {
	// extra is true if the schema rejects the key itself rather than its value.
	extra := slices.Contains([]string{"additionalProperties", "propertyNames", "false"}, v.Keyword) &&
		(len(v.Path) == 0 || !v.Path[len(v.Path)-1].IsIndex)
	below := len(v.Path) > 0 && slices.ContainsFunc(top.Parts, func(p chart.Part) bool { return p.Name == v.Path[0].Key })
	switch {
	case extra && slices.ContainsFunc(j.loaded.Switches(), func(s values.Path) bool { return s.Compare(v.Path) == 0 }):
		return "ask the subchart's maintainers to allow this condition key; omit it if the subchart is on by default"
	case lowest == 0 && extra && below: // a null would not help: Helm keeps nulls in subcharts
		return "ask the chart's maintainers to allow it, or disable the subchart"
	case lowest == 0 && extra:
		return "set it to null in " + j.top().Name
	case lowest == 0:
		return "set it in " + j.top().Name
	case lowest > 0:
		return "fix it in the platform, or override it in " + j.top().Name
	case v.Keyword == "required":
		return "set the key; note that null removes the chart's default"
	case extra:
		return wrongKey
	}
	return "fix or remove the value"
}
