package dryrun

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/resource"

	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// VolumeSizes returns the fields of an object that give the size of a volume.
func VolumeSizes(id manifest.ID) []values.Path {
	spec := values.Path{}.Key("spec")
	switch {
	case id.Group == "" && id.Kind == "PersistentVolumeClaim":
		return []values.Path{spec.Key("resources").Key("requests").Key("storage")}
	case isPostgres(id):
		return []values.Path{spec.Key("storage").Key("size"), spec.Key("walStorage").Key("size")}
	}
	return nil
}

// isPostgres reports whether an object is a database of CloudNativePG, as those of the platform are.
func isPostgres(id manifest.ID) bool { return id.Group == "postgresql.cnpg.io" && id.Kind == "Cluster" }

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
	quantity, err := resource.ParseQuantity(fmt.Sprint(value))
	return quantity, err == nil
}
