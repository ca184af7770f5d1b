package syncrisk

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// keptClaims finds the changes of a custom resource's volumes that sync, and do not reach the existing claims. For a
// StatefulSet, the API server refuses the same changes.
func keptClaims(before, after manifest.Object) (problems []dryrun.Problem) {
	if !workload.IsOperated(after.ID) {
		return nil
	}
	volumes := workload.Volumes(after)
	for _, old := range workload.Volumes(before) {
		if _, existed := values.Lookup(before.Tree, old.At); !existed {
			continue
		}
		i := slices.IndexFunc(volumes, func(v workload.Volume) bool { return v.Name == old.Name })
		if i < 0 {
			problems = append(problems, dryrun.Problem{
				Type: dryrun.Suspect, At: old.At[:2], Message: "the new pods do not get the existing PVCs, so they start without their data",
				Next: "keep the volume claim template and its name, or copy the data",
			})
			continue
		}
		problems = slices.Concat(problems, keptSize(before, after, old, volumes[i]), keptClass(before, after, old, volumes[i]))
	}
	return problems
}

func keptSize(before, after manifest.Object, old, now workload.Volume) []dryrun.Problem {
	was, _ := values.Lookup(before.Tree, old.Size)
	is, _ := values.Lookup(after.Tree, now.Size)
	oldSize, hadSize := kubefields.ParseQuantity(was)
	size, hasSize := kubefields.ParseQuantity(is)
	isResized := hadSize && hasSize && !size.Equal(oldSize)
	if now.Grows || !isResized {
		return nil
	}
	problem := dryrun.Problem{Type: dryrun.Suspect, At: now.Size, Message: "the existing PVCs keep their size, since the operator does not resize them"}
	problem.Next = "expand each PVC by hand, which needs a StorageClass with allowVolumeExpansion"
	claims := old.Claims(before)
	switch {
	case size.Cmp(oldSize) < 0:
		problem.Next = "a PVC cannot shrink, so only new PVCs get this size"
	case claims != nil:
		problem.Next += ": " + patchClaimsCommand(after.ID.Namespace, claims, size.String())
	}
	return []dryrun.Problem{problem}
}

// keptClass passes over a class that only one side names, because that can be the cluster's default.
func keptClass(before, after manifest.Object, old, now workload.Volume) []dryrun.Problem {
	was, _ := values.Lookup(before.Tree, old.Class)
	is, _ := values.Lookup(after.Tree, now.Class)
	if was == nil || is == nil || values.Equal(was, is) {
		return nil
	}
	return []dryrun.Problem{{
		Type: dryrun.Suspect, At: now.Class, Message: "the existing PVCs keep their StorageClass",
		Next: "only new PVCs get this StorageClass; back up the data before you replace a PVC",
	}}
}

// addKeptClaims warns about the claims that an update leaves as they are.
func addKeptClaims(e *Edit) {
	if e.Change != manifest.Changed || e.Answer.Refused() {
		return
	}
	e.Answer.Suspect = slices.Concat(e.Answer.Suspect, keptClaims(e.PlacedBefore(), e.Placed()))
}
