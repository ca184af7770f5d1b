package compare

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// RulePruned means that a sync with pruning would delete an object that should probably be kept.
const RulePruned = "object-pruned"

// reportPruned warns about objects that exist only in the cluster and that are risky to prune.
func (o *objectComparer) reportPruned(r *appReader, left []outcome, differ []Object) {
	for _, l := range left {
		if why := pruneRisk(l); why != "" {
			for _, other := range differ {
				if other.Change == Added && other.Kind == l.id.Kind && other.Group == l.id.Group && other.Namespace == l.id.Namespace {
					why += "; possibly renamed to " + o.texts.Hide(other.ID.String())
					break
				}
			}
			r.add(finding.Finding{Rule: RulePruned, Severity: finding.Warning,
				Message: o.texts.Hide(l.id.String()) + ": would be pruned, " + why,
				Next:    "to keep it, first annotate it with argocd.argoproj.io/sync-options: Prune=false"})
		}
	}
}

// pruneRisk returns why an object should not be pruned. It returns "" if there is no known risk, or if the object has
// Prune=false.
func pruneRisk(o outcome) string {
	metadata, _ := o.live["metadata"].(map[string]any)
	annotations, _ := metadata["annotations"].(map[string]any)
	spec, _ := o.live["spec"].(map[string]any)
	claims := spec["volumeClaimTemplates"]
	has := func(key, want string) bool {
		text, _ := annotations[key].(string)
		return slices.ContainsFunc(strings.Split(text, ","), func(option string) bool { return strings.TrimSpace(option) == want })
	}
	switch {
	case has("argocd.argoproj.io/sync-options", "Prune=false"):
		return ""
	case has("helm.sh/resource-policy", "keep"):
		return "despite helm.sh/resource-policy: keep"
	case o.id.Kind == "StatefulSet" && o.id.Group == "apps" && claims != nil:
		return "and a renamed StatefulSet does not reuse its volumes"
	case artifact.GeneratesSecret(o.live):
		return "and its generated Secret lost"
	case artifact.GroupKind{Group: o.id.Group, Kind: o.id.Kind}.HoldsData():
		return "and its data lost"
	}
	return ""
}
