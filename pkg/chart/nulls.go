package chart

import (
	"slices"
	"strconv"
	"strings"
)

// NullsOf describes how a Helm version handles nulls in values differently from HelmVersion. The description is "" if
// there is no difference or the version is invalid. The boolean is true if nulls in a chart's defaults can trigger the
// difference, and false if only nulls in user values can.
//
// The results come from running TestNulls on 3.19.5 and on the versions that Argo CD bundles (3.10.3 to 3.19.4, 4.2.1
// and 4.3.1). Coalescing changed in helm/helm#31919 and helm/helm#32093. Judging by Helm's coalesce.go and
// dependencies.go, 3.20.0 behaves like 3.19.5, while 3.20.1, 3.20.2, 3.21 and 3.22 behave like HelmVersion. Other
// 4.x and later versions are untested and are reported as different.
func NullsOf(version string) (differs string, charts bool) {
	const (
		kept     = "drops a null set over a null default instead of keeping it"
		subchart = "uses a subchart's default for a null instead of deleting the key"
		lacks    = "drops a null for a key the chart lacks instead of passing it to templates"
		own      = "drops a null in chart defaults instead of keeping it or deleting the subchart's default"
		unknown  = "is a different major version with untested null handling"
	)
	v := parseVersion(version)
	older := func(than ...int) bool { return slices.Compare(v, than) < 0 }
	switch {
	case v == nil:
		return "", false
	case older(3, 17):
		return subchart + ", and " + kept, false
	case older(3, 19, 5):
		return kept, false
	case older(3, 20, 1):
		return lacks + ", and " + kept, false
	case older(4):
		return "", false
	case !older(4, 2) && older(4, 4):
		return own, true
	}
	return unknown, true
}

func parseVersion(version string) []int {
	var out []int
	core, _, _ := strings.Cut(strings.TrimPrefix(version, "v"), "-")
	for part := range strings.SplitSeq(core, ".") {
		n, err := strconv.Atoi(part)
		if err != nil {
			return nil
		}
		out = append(out, n)
	}
	return out
}
