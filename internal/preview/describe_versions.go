package preview

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const ruleVersionDiffers = "argocd-differs"

// noteVersions reports why only some versions of Argo CD render the app. What the base has too is a note.
func (c *description) noteVersions() {
	old := c.Pair.Before.VersionWarnings()
	for _, message := range c.Pair.After.VersionWarnings() {
		f := finding.Finding{Rule: ruleVersionDiffers, Severity: finding.Warning, App: c.Name, Message: c.mask.Hide(message), Next: graph.VersionAdvice}
		if slices.Contains(old, message) && !c.isValidation {
			f.Severity = finding.Info
		}
		c.Findings = append(c.Findings, f)
	}
}
