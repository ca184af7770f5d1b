package drift

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// disabledSubcharts returns the values paths of the topmost subcharts that the old chart enables but the new does not.
func disabledSubcharts(before, after chart.Part, at values.Path) []values.Path {
	var out []values.Path
	for _, sub := range before.Parts {
		if sub.Library {
			continue
		}
		path := at.Key(sub.Name)
		i := slices.IndexFunc(after.Parts, func(p chart.Part) bool { return p.Name == sub.Name })
		if i < 0 {
			out = append(out, path)
			continue
		}
		out = append(out, disabledSubcharts(sub, after.Parts[i], path)...)
	}
	return out
}

// subchartOff returns the finding for a subchart that the upgrade disables.
func subchartOff() finding.Finding {
	return finding.Finding{Rule: "subchart-off", Severity: finding.Error, Message: "the new chart no longer enables this subchart: pruning deletes its resources",
		Next: "enable it, or back up its data before upgrading"}
}
