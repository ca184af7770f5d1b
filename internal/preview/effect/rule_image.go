package effect

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/result"
	"github.com/kubectl-apl/kubectl-apl/internal/text/phrase"
)

// newImages finds the containers that get another image. It lists each pair of images once.
func newImages(c change) (risks []Risk) {
	if len(c.differences) == 0 {
		return nil
	}
	was := images(c.before.Tree, "", map[string]string{})
	is := images(c.after.Tree, "", map[string]string{})
	listed := map[string]bool{}
	for _, container := range slices.Sorted(maps.Keys(is)) {
		detail := phrase.Join(" → ", was[container], is[container])
		if was[container] != is[container] && !listed[detail] {
			listed[detail] = true
			risks = append(risks, newRisk(result.Image, detail, ""))
		}
	}
	return risks
}

// images adds the images below a value to a map, by the path of their container, and returns the map. It also finds
// those of custom resources, which use the same field name.
func images(value any, at string, found map[string]string) map[string]string {
	switch v := value.(type) {
	case []any:
		for _, item := range v {
			images(item, at+"/"+kube.NestedString(item, "name"), found)
		}
	case object:
		if image := kube.NestedString(v, "image"); image != "" {
			found[at] = image
		}
		for key, item := range v {
			if key != "data" && key != "stringData" && key != "metadata" {
				images(item, at+"/"+key, found)
			}
		}
	}
	return found
}
