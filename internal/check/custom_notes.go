package check

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Notes returns the findings that the Chart method omits, for the custom values at the given paths. It reports type
// mismatches as values-type. It reports each path that no schema checks as schema-missing, always with severity info.
func (c *Custom) Notes(source argocd.Source, loaded *chart.Chart, id app.ID, custom *values.Document, paths []values.Path) []finding.Finding {
	unchecked, types := c.newCheck(id, nil), c.newCheck(id, nil)
	list := keyFindings{check: unchecked, doc: custom, rule: RuleSchemaMissing, severity: finding.Info}
	for _, path := range paths {
		at, described := c.run.knownOf(loaded), false
		for _, step := range path {
			_, described = at.schema.Key(step.Key)
			at, _ = at.key(step.Key)
		}
		if !described || source.HelmOptions().SkipSchemaValidation {
			list.addKey(path, "this value was not validated, because no schema covers it", "compare it with the chart's values.yaml")
		}
	}
	list.close("values that no schema checked")
	if c.severities[ruleType] != finding.Error { // otherwise, the Chart method reports the type mismatches
		types.types(loaded, custom)
	}
	elsewhere := func(f finding.Finding) bool {
		return !slices.ContainsFunc(paths, func(p values.Path) bool { return strings.HasPrefix(c.run.safePath(p)+".", f.Path+".") })
	}
	return append(slices.DeleteFunc(c.findings(types), elsewhere), unchecked.findings...)
}
