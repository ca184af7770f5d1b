package artifact

import (
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// The raw chart puts these labels on every object. They contain the release name but not its namespace.
const (
	instanceLabel  = "app.kubernetes.io/instance"
	managedByLabel = "app.kubernetes.io/managed-by"
	chartLabel     = "helm.sh/chart"
	rawPrefix      = "raw-"
)

// Owner returns the release name from the labels that the raw chart sets, or "" if the object lacks them.
func (o Object) Owner() (string, error) {
	metadata, err := o.metadata()
	if err != nil {
		return "", err
	}
	return owner(metadata), nil
}

func owner(metadata map[string]any) string {
	labels := stringMap(metadata["labels"])
	if labels[managedByLabel] != "Helm" || !strings.HasPrefix(labels[chartLabel], rawPrefix) {
		return ""
	}
	return labels[instanceLabel]
}

// stringMap returns the entries of the map v that have string values.
func stringMap(v any) map[string]string {
	tree, _ := v.(map[string]any)
	out := make(map[string]string, len(tree))
	for key, value := range tree {
		if text, ok := value.(string); ok {
			out[key] = text
		}
	}
	return out
}

// Kind returns the object's group and kind.
func (o Object) Kind() GroupKind { return GroupKind{o.ID.Group, o.ID.Kind} }

// Place returns the object's name as used in findings and .apl.yaml: Kind.group/namespace/name, or Kind.group/name if
// it has no namespace.
func (o Object) Place() string { return PlaceOf(o.ID) }

// appOf returns id as a string, or "" if the release name is unknown.
func appOf(id app.ID) string {
	if id.Release == "" {
		return ""
	}
	return id.String()
}
