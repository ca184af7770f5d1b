package syncrisk

import (
	"cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/artifact"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/model/syncrules"
)

// removed describes an object that is no longer rendered.
func (s *syncing) removed(id manifest.ID, o manifest.Object) Object {
	f := s.fateOf(o)
	if f.Runs {
		return Object{ID: id, Change: manifest.Added, Hook: true, RunsOnDeletion: true}
	}
	out := Object{ID: id, Change: manifest.Removed, Hook: o.Hook, Kept: f.Kept}
	if f.IsFinal() {
		return out
	}
	condition, cause := f.Condition, f.Cause
	deletion := deletionRisk(id, o.Tree)
	if volume := retainedVolume(o, s.Before.Texts); volume != "" {
		deletion = Risk{Kind: Prune, Detail: "its data stays in the volume " + volume + ", which has the reclaim policy Retain"}
	}
	if o.Hook {
		if deletion.Kind != DataLoss {
			return out
		}
		condition = phrase.Join(", ", condition, "if it exists")
	}
	if syncrules.KeptByHelm(o.Tree) {
		cause = "despite helm.sh/resource-policy: keep"
	}
	out.Risks = []Risk{newRisk(deletion.Kind, phrase.Join("; ", cause, deletion.Detail), condition)}
	return out
}

// fateOf returns the fate of a removed object, with all that its deletion depends on.
func (s *syncing) fateOf(o manifest.Object) Fate {
	if s.Deletion != nil {
		return s.Deletion(o.Tree)
	}
	f := s.pruning.FateOf(o.Tree)
	if o.Hook && !syncrules.IsSkipped(o.Tree) {
		f = Fate{Kept: "a hook is not pruned"}
	}
	if !f.IsFinal() {
		f.Condition = phrase.Join(", ", s.Condition, f.Condition)
	}
	return f
}

// retainedVolume returns the name of a claim's volume, if the app has that volume and it outlives its claim.
func retainedVolume(claim manifest.Object, texts []manifest.Text) string {
	name := kubefields.NestedString(claim.Tree, "spec", "volumeName")
	if claim.ID.Group != "" || claim.ID.Kind != "PersistentVolumeClaim" || name == "" {
		return ""
	}
	for _, o := range ObjectsWith(texts, "PersistentVolume") {
		if o.ID.Kind == "PersistentVolume" && o.ID.Name == name && deletionRisk(o.ID, o.Tree).Kind == Prune {
			return name
		}
	}
	return ""
}

// deletionRisk returns the risk of deleting an object.
func deletionRisk(id manifest.ID, tree object) Risk {
	isVolume := id.Kind == "PersistentVolume" && id.Group == ""
	switch {
	case hasClaims(id, tree) && retention(tree, "whenDeleted") == "Delete":
		return Risk{Kind: DataLoss, Detail: "its PVCs are deleted too (whenDeleted: Delete)"}
	case hasClaims(id, tree):
		return Risk{Kind: Prune, Detail: "its PVCs stay, but a StatefulSet with a different name does not use them"}
	case isVolume && cmp.Or(kubefields.NestedString(tree, "spec", "persistentVolumeReclaimPolicy"), "Retain") == "Retain":
		return Risk{Kind: Prune, Detail: "its storage stays"}
	case artifact.GeneratesSecret(tree):
		return Risk{Kind: DataLoss, Detail: "its generated Secret is deleted too, and git has no copy"}
	case id.Group != argoGroup && dryrun.HoldsData(id):
		return Risk{Kind: DataLoss}
	}
	return Risk{Kind: Prune}
}

func hasClaims(id manifest.ID, tree object) bool {
	return workload.HasClaimTemplates(manifest.Object{ID: id, Tree: tree})
}

func retention(tree object, when string) string {
	return kubefields.NestedString(tree, "spec", "persistentVolumeClaimRetentionPolicy", when)
}
