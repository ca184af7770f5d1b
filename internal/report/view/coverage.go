package view

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// Coverage returns lines that say how many apps validate has rendered, and how many objects it has checked. The summary counts
// the failed renders too, but not the unchecked apps.
func Coverage(s finding.Summary, failedRenders, uncheckedApps int) (lines []string) {
	if total := s.Apps + uncheckedApps; total > 0 {
		apps := fmt.Sprintf("Rendered %d of %s.", s.Rendered-failedRenders, finding.Count(total, "app"))
		if uncheckedApps > 0 {
			apps += " " + finding.Count(uncheckedApps, "app") + " could not be checked."
		}
		lines = append(lines, apps)
	}
	if s.Objects == nil {
		return lines
	}
	lines = append(lines, objectCounts(s.Objects)...)
	if s.Objects.Unchecked[dryrun.NoDefinition] > 0 {
		lines = append(lines, "To check custom resources, pass their CRDs with -f.")
	}
	return lines
}

// objectCounts returns a line that counts the checked objects. If some were not checked, a second line gives the reasons, the most
// frequent first.
func objectCounts(o *finding.Objects) []string {
	reasons := slices.SortedFunc(maps.Keys(o.Unchecked), func(a, b string) int {
		return cmp.Or(o.Unchecked[b]-o.Unchecked[a], strings.Compare(a, b))
	})
	total := o.Checked
	for i, reason := range reasons {
		total += o.Unchecked[reason]
		reasons[i] = uncheckedObjects(o.Unchecked[reason], reason)
	}
	checked := fmt.Sprintf("Checked %d of %s as an API server would.", o.Checked, finding.Count(total, "object"))
	if o.Checked == 0 && total > 0 {
		checked = "Checked 0 of " + finding.Count(total, "object") + "."
	}
	if len(reasons) == 0 {
		return []string{checked}
	}
	return []string{checked, "Skipped " + phrase.And(reasons, len(reasons)) + "."}
}

// uncheckedObjects counts the objects that were not checked for one reason, as in "2 CRDs".
func uncheckedObjects(count int, reason string) string {
	objects := finding.Count(count, "object")
	switch reason {
	case syncrisk.IsDefinition:
		return finding.Count(count, "CRD")
	case dryrun.NoDefinition:
		return finding.Count(count, "custom resource") + " with a missing CRD"
	case dryrun.NoValidation:
		return objects + " of an unsupported kind"
	case dryrun.OnlyMetadata:
		return objects + " with no fields other than metadata"
	}
	return objects + " (" + reason + ")"
}
