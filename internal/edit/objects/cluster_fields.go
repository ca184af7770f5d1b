package objects

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// This file keeps the fields that a cluster maintains out of git.

// refusalOfClusterFields returns a refusal that names each field which only the cluster sets and to which a change gives a value.
// It returns "" if there is none.
func refusalOfClusterFields(changes []treediff.Change) string {
	var fields []string
	for _, change := range changes {
		if field := clusterField(change.Path); field != nil && !values.IsEmpty(change.After) {
			fields = append(fields, itempath.String(field))
		}
	}
	fields = group.Once(fields)
	switch len(fields) {
	case 0:
		return ""
	case 1:
		return "the cluster sets " + fields[0] + ", which does not belong in git; leave that field out"
	}
	return "the cluster sets " + phrase.List(fields, len(fields)) + ", which do not belong in git; leave those fields out"
}

// clusterField returns the start of a path that only the cluster sets, such as status for status.replicas, or nil.
func clusterField(path treediff.Path) treediff.Path {
	ofServer := []string{"uid", "resourceVersion", "generation", "creationTimestamp", "deletionTimestamp", "managedFields", "selfLink"}
	switch {
	case keyAt(path, 0) == "status":
		return path[:1]
	case keyAt(path, 0) != "metadata":
		return nil
	case slices.Contains(ofServer, keyAt(path, 1)):
		return path[:2]
	case keyAt(path, 1) == "annotations" && isClusterAnnotation(keyAt(path, 2)):
		return path[:3]
	}
	return nil
}

// isClusterAnnotation reports whether a controller, kubectl or Argo CD keeps its own records in an annotation.
func isClusterAnnotation(key string) bool {
	further := []string{
		argocd.TrackingID, "argocd.argoproj.io/installation-id", "rollout.argoproj.io/revision", "pv.kubernetes.io/bound-by-controller",
		"volume.kubernetes.io/storage-provisioner", "volume.beta.kubernetes.io/storage-provisioner", "volume.kubernetes.io/selected-node",
	}
	return slices.Contains(further, key) || kubefields.FromCluster(map[string]any{"annotations": map[string]any{key: "set"}})
}

// withoutBlankStatus returns a saved object without the status that kubectl create --dry-run=client prints, which has only
// zeros and empty values. The status stays if the rendered object has one too.
func withoutBlankStatus(saved, rendered map[string]any) map[string]any {
	if _, isRendered := rendered["status"]; isRendered {
		return saved
	}
	hasValue := func(leaf itempath.Leaf) bool {
		return !values.IsEmpty(leaf.Value) && !slices.Contains([]string{"0", `""`, "false"}, phrase.JSON(leaf.Value))
	}
	if slices.ContainsFunc(itempath.Leaves(map[string]any{"": saved["status"]}, nil), hasValue) {
		return saved
	}
	return values.Without(saved, values.PathOf("status"))
}
