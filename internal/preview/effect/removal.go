package effect

import (
	"cmp"
	"context"
	"errors"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/graph"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// removed describes an object that is no longer rendered.
func removed(ctx context.Context, c *rendered.Comparison, id manifest.ID, o manifest.Object) Object {
	p := c.Pair
	if p.After == nil && p.Fate.Kept == "" && p.Before.RunsOnDeletion(o.Tree) {
		return Object{ID: id, Change: manifest.Added, Hook: true, RunsOnDeletion: true}
	}
	f := p.FateOf(ctx, o.Tree)
	if o.Hook && !graph.HasSkipHook(o.Tree) && p.After != nil {
		f = graph.Fate{Kept: "a hook is not pruned"}
	}
	out := Object{ID: id, Change: manifest.Removed, Hook: o.Hook, Kept: f.Kept}
	if f.IsFinal() {
		return out
	}
	condition, cause := p.ConditionOf(f)
	deletion := deletionRisk(id, o.Tree)
	if volume := retainedVolume(o, c.Before.Texts); volume != "" {
		deletion = result.Risk{Kind: result.Prune, Detail: "its data stays in the volume " + volume + ", which has the reclaim policy Retain"}
	}
	if o.Hook {
		if deletion.Kind != result.DataLoss {
			return out
		}
		condition = phrase.Join(", ", condition, "if it exists")
	}
	if graph.KeptByHelm(o.Tree) {
		cause = "despite helm.sh/resource-policy: keep"
	}
	out.Risks = []Risk{newRisk(deletion.Kind, phrase.Join("; ", cause, deletion.Detail), condition)}
	return out
}

// retainedVolume returns the name of a claim's volume, if the app has that volume and it outlives its claim.
func retainedVolume(claim manifest.Object, texts []manifest.Text) string {
	name := kube.NestedString(claim.Tree, "spec", "volumeName")
	if claim.ID.Group != "" || claim.ID.Kind != "PersistentVolumeClaim" || name == "" {
		return ""
	}
	for _, o := range graph.ObjectsWith(texts, "PersistentVolume") {
		if o.ID.Kind == "PersistentVolume" && o.ID.Name == name && deletionRisk(o.ID, o.Tree).Kind == result.Prune {
			return name
		}
	}
	return ""
}

// PruningLosesData reports whether an app loses data, without a confirmation, once it stops rendering an object.
func PruningLosesData(app *argocd.Application, o manifest.Object) bool {
	isKept := o.Hook || graph.HasOption(o.Tree, graph.NeverPrune) || graph.HasOption(o.Tree, graph.ConfirmPrune)
	return graph.Prunes(app) && !isKept && deletionRisk(o.ID, o.Tree).Kind == result.DataLoss
}

// deletionRisk returns the risk of deleting an object.
func deletionRisk(id manifest.ID, tree object) result.Risk {
	isVolume := id.Kind == "PersistentVolume" && id.Group == ""
	switch {
	case hasClaims(id, tree) && retention(tree, "whenDeleted") == "Delete":
		return result.Risk{Kind: result.DataLoss, Detail: "its claims go with it (whenDeleted: Delete)"}
	case hasClaims(id, tree):
		return result.Risk{Kind: result.Prune, Detail: "its claims stay, but a StatefulSet with another name does not get them"}
	case isVolume && cmp.Or(kube.NestedString(tree, "spec", "persistentVolumeReclaimPolicy"), "Retain") == "Retain":
		return result.Risk{Kind: result.Prune, Detail: "its storage stays"}
	case id.Group != graph.ArgoGroup && dryrun.HoldsData(id):
		return result.Risk{Kind: result.DataLoss}
	}
	return result.Risk{Kind: result.Prune}
}

func hasClaims(id manifest.ID, tree object) bool {
	return id.Group == "apps" && id.Kind == "StatefulSet" && len(kube.Nested[[]any](tree, "spec", "volumeClaimTemplates")) > 0
}

func retention(tree object, when string) string {
	return kube.NestedString(tree, "spec", "persistentVolumeClaimRetentionPolicy", when)
}

// UnknownLoss returns the risk of deleting an app or set whose objects are unknown.
func UnknownLoss(ctx context.Context, c *rendered.Comparison) []result.Risk {
	f := c.Pair.FateOf(ctx, nil)
	if f.IsFinal() || kube.Nested[bool](c.Before.Tree, "spec", "syncPolicy", "preserveResourcesOnDeletion") {
		return nil
	}
	condition, _ := c.Pair.ConditionOf(f)
	if errors.Is(c.Before.Failed, graph.ErrNoCluster) {
		condition = phrase.Join(", ", condition, "if it has apps for other clusters")
	}
	return []result.Risk{{Kind: result.DataLoss, Detail: "all that it deployed, which could not be rendered", Condition: condition}}
}
