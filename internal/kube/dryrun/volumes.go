package dryrun

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// VolumeSizes returns the fields that give the size of a volume in every object of a kind.
func VolumeSizes(id manifest.ID) (sizes []values.Path) {
	if id.Group == "" && id.Kind == "PersistentVolumeClaim" {
		return []values.Path{values.Path{}.Key("spec").Key("resources").Key("requests").Key("storage")}
	}
	for _, volume := range workload.Volumes(manifest.Object{ID: id}) {
		sizes = append(sizes, volume.Size)
	}
	return sizes
}

// PostgresGroup is the API group of CloudNativePG.
const PostgresGroup = "postgresql.cnpg.io"

// isPostgres reports whether an object is a database of CloudNativePG, as those of the platform are.
func isPostgres(id manifest.ID) bool { return id.Group == PostgresGroup && id.Kind == "Cluster" }

// shrunkVolumes returns a problem for each volume of a database that an update makes smaller. CloudNativePG's webhook
// refuses that, which its CRD does not show.
func shrunkVolumes(change Change) (problems []Problem) {
	if !isPostgres(change.ID) {
		return nil
	}
	for _, at := range VolumeSizes(change.ID) {
		before, hadSize := quantityAt(change.Before, at)
		after, hasSize := quantityAt(change.Object, at)
		if hadSize && hasSize && after.Cmp(before) < 0 {
			message := fmt.Sprintf("a volume cannot shrink from %s to %s", &before, &after)
			problems = append(problems, Problem{Type: Immutable, At: at, Message: message})
		}
	}
	return problems
}

func quantityAt(tree map[string]any, at values.Path) (resource.Quantity, bool) {
	value, _ := values.Lookup(tree, at)
	return kubefields.ParseQuantity(value)
}
