package chart

import (
	"helm.sh/helm/v3/pkg/chart"

	"github.com/kubectl-apl/kubectl-apl/internal/model/helmversion"
)

// outsideRef returns an external reference from the schema of c or a subchart, or "".
func outsideRef(c *chart.Chart) string {
	if ref := helmversion.OutsideRef(c.Schema); ref != "" {
		return ref
	}
	for _, sub := range c.Dependencies() {
		if ref := outsideRef(sub); ref != "" {
			return ref
		}
	}
	return ""
}
