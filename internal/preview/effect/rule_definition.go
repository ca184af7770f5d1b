package effect

import (
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
)

// breakingDefinition finds the changes to a CRD that its stored objects do not survive.
func breakingDefinition(c change) (risks []Risk) {
	for _, d := range c.differences {
		if d.Breaking != "" {
			risks = append(risks, newRisk(result.BreakingCRD, d.Breaking, ""))
		}
	}
	return risks
}
