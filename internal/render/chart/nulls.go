package chart

import (
	"slices"

	"helm.sh/helm/v3/pkg/chart"
	"k8s.io/apimachinery/pkg/util/version"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// NullsOf describes how a Helm version handles nulls in values differently from Helm 3.19.4, whose results the built-in Helm 3
// gives. The description is "" if there is no difference or the version is invalid. The boolean is true if nulls in a chart's
// defaults can trigger the difference, and false if only nulls in user values can.
//
// The results come from running TestNulls on 3.19.5 and on the versions that Argo CD bundles (3.10.3 to 3.19.4, 4.2.1
// and 4.3.1). Coalescing changed in helm/helm#31919 and helm/helm#32093. Judging by Helm's coalesce.go and
// dependencies.go, 3.20.0 behaves like 3.19.5, and 3.20.1 like 3.22. Other 4.x and later versions are untested and are
// reported as different.
func NullsOf(helm string) (differs string, charts bool) {
	const (
		subchart = "uses a subchart's default for a null instead of deleting the key"
		lacks    = "drops a null for a key the chart lacks instead of passing it to templates"
		kept     = "keeps a null over a null default, and a nested null of a subchart, instead of dropping it"
		own      = "drops a null in chart defaults instead of keeping it or deleting the subchart's default"
		unknown  = "is a different major version with untested null handling"
	)
	v, err := version.ParseGeneric(helm)
	older := func(than string) bool { return v.LessThan(version.MustParseGeneric(than)) }
	switch {
	case err != nil:
		return "", false
	case older("3.17"):
		return subchart, false
	case older("3.19.5"):
		return "", false
	case older("3.20.1"):
		return lacks, false
	case older("4.0"):
		return kept, true
	case !older("4.2") && older("4.4"):
		return own, true
	}
	return unknown, true
}

// DefaultNulls returns the keys that are null in the defaults of the chart or of a subchart. Helm 4 drops those. It also reports whether
// one of them can remove the default of a subchart, which then comes back.
func (c *Chart) DefaultNulls() (keys []values.Path, reachesSubchart bool) {
	var visit func(part *chart.Chart, at values.Path)
	visit = func(part *chart.Chart, at values.Path) {
		for _, key := range nullsIn(part.Values, nil) {
			keys = append(keys, slices.Concat(at, key))
			isGlobal := key[0].Key == "global" && hasSubcharts(part)
			reachesSubchart = reachesSubchart || isGlobal || subchart(part, key[0].Key) != nil
		}
		for _, sub := range part.Dependencies() {
			visit(sub, at.Key(keysOf(part, sub)[0]))
		}
	}
	visit(c.chart, nil)
	slices.SortFunc(keys, values.Path.Compare)
	return keys, reachesSubchart
}

func nullsIn(tree map[string]any, at values.Path) (keys []values.Path) {
	for key, value := range tree {
		if value == nil {
			keys = append(keys, at.Key(key))
		}
		if below, isMap := value.(map[string]any); isMap {
			keys = append(keys, nullsIn(below, at.Key(key))...)
		}
	}
	return keys
}
