package preview

import (
	"cmp"
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// removed describes an object that is no longer rendered.
func removed(ctx context.Context, p *pair, id manifest.ID, o manifest.Object) objectEffect {
	f := p.fateOf(ctx, o.Tree)
	if o.Hook && !isSkipped(o.Tree) && p.after != nil {
		f = fate{kept: "a hook is not pruned"}
	}
	out := objectEffect{id: id, change: manifest.Removed, hook: o.Hook, kept: f.kept}
	if f.isFinal() {
		return out
	}
	condition, cause := p.conditionOf(f)
	deletion := deletionRisk(id, o.Tree)
	if o.Hook {
		if deletion.Kind != DataLoss {
			return out
		}
		condition = phrase.Join(", ", condition, "if it exists")
	}
	if keptByHelm(o.Tree) {
		cause = "despite helm.sh/resource-policy: keep"
	}
	out.risks = []risk{newRisk(deletion.Kind, phrase.Join("; ", cause, deletion.Detail), condition)}
	return out
}

// PruningLosesData reports whether an app loses data, without a confirmation, once it stops rendering an object.
func PruningLosesData(app *argocd.Application, o manifest.Object) bool {
	isKept := o.Hook || hasOption(o.Tree, neverPrune) || hasOption(o.Tree, confirmPrune)
	return prunes(app) && !isKept && deletionRisk(o.ID, o.Tree).Kind == DataLoss
}

// deletionRisk returns the risk of deleting an object.
func deletionRisk(id manifest.ID, tree object) Risk {
	isVolume := id.Kind == "PersistentVolume" && id.Group == ""
	switch {
	case hasClaims(id, tree) && retention(tree, "whenDeleted") == "Delete":
		return Risk{Kind: DataLoss, Detail: "its claims go with it (whenDeleted: Delete)"}
	case hasClaims(id, tree):
		return Risk{Kind: Prune, Detail: "its claims stay, but a StatefulSet with another name does not get them"}
	case isVolume && cmp.Or(kube.NestedString(tree, "spec", "persistentVolumeReclaimPolicy"), "Retain") == "Retain":
		return Risk{Kind: Prune, Detail: "its storage stays"}
	case id.Group != argoGroup && dryrun.HoldsData(id):
		return Risk{Kind: DataLoss}
	}
	return Risk{Kind: Prune}
}

func hasClaims(id manifest.ID, tree object) bool {
	return id.Group == "apps" && id.Kind == "StatefulSet" && len(kube.Nested[[]any](tree, "spec", "volumeClaimTemplates")) > 0
}

func retention(tree object, when string) string {
	return kube.NestedString(tree, "spec", "persistentVolumeClaimRetentionPolicy", when)
}

// unknownLoss returns the risk of deleting an app or set whose objects are unknown.
func unknownLoss(ctx context.Context, c *comparison) []Risk {
	f := c.pair.fateOf(ctx, nil)
	if f.isFinal() || kube.Nested[bool](c.before.tree, "spec", "syncPolicy", "preserveResourcesOnDeletion") {
		return nil
	}
	condition, _ := c.pair.conditionOf(f)
	if errors.Is(c.before.failed, errNoCluster) {
		condition = phrase.Join(", ", condition, "if it has apps for other clusters")
	}
	return []Risk{{Kind: DataLoss, Detail: "all that it deployed, which could not be rendered", Condition: condition}}
}
