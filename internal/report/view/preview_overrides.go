package view

import (
	"fmt"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/report"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// overridesVerdict says what an upgrade does to the overrides of the apps that get another chart. It is empty for any
// other change.
func (v View) overridesVerdict(apps []result.App) (g report.Group) {
	var sum result.Overrides
	for _, a := range apps {
		if a.Overrides != nil {
			sum.Total += a.Overrides.Total
			sum.Affected += a.Overrides.Affected
			sum.Unchecked += a.Overrides.Unchecked
		}
	}
	part := func(count func(result.Overrides) int, verb string) string {
		names := appNames(apps, func(a result.App) bool { return a.Overrides != nil && count(*a.Overrides) > 0 })
		if names == nil {
			return ""
		}
		return fmt.Sprintf("%s %s in %s.", verb, finding.Count(count(sum), "override"), v.list(names))
	}
	switch fine := sum.Total - sum.Affected - sum.Unchecked; {
	case sum.Total == 0:
	case fine == sum.Total && fine == 1:
		g.Line("The only override still applies.")
	case fine == sum.Total:
		g.Line("All %d overrides still apply.", fine)
	default:
		review := part(func(o result.Overrides) int { return o.Affected }, "The upgrade affects")
		unchecked := part(func(o result.Overrides) int { return o.Unchecked }, "The preview could not check")
		others := ""
		if fine > 0 {
			others = "Nothing changes for " + finding.Count(fine, "other override") + "."
		}
		g.Line("%s", phrase.Join(" ", review, unchecked, others))
	}
	return g
}
