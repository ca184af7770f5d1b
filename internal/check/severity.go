package check

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// checkRuleIDs returns an error if c sets the severity of a rule that Rules lacks.
func checkRuleIDs(c *config.Config) error {
	var known []string
	for _, r := range Rules() {
		known = append(known, r.ID)
	}
	return config.CheckRuleIDs(c, known, finding.Prose("valid rules: "+strings.Join(known, ", ")))
}

// withSeverities returns the findings with the configured severities, sorted and without duplicates.
func withSeverities(found []finding.Finding, configured config.Severities) []finding.Finding {
	found = configured.Apply(found)
	slices.SortFunc(found, finding.Compare)
	return slices.Compact(found)
}
