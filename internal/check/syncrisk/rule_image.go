package syncrisk

import (
	"cmp"
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// newImages finds the containers that get another image, or pass another one on. It lists each pair of images once.
func newImages(c change) (risks []Risk) {
	if len(c.differences) == 0 {
		return nil
	}
	was := passedImages(c.before.Tree, images(c.before.Tree, "", map[string][]string{}))
	is := passedImages(c.after.Tree, images(c.after.Tree, "", map[string][]string{}))
	listed := map[string]bool{}
	for _, container := range slices.Sorted(maps.Keys(is)) {
		gone := slices.DeleteFunc(slices.Clone(was[container]), func(image string) bool { return slices.Contains(is[container], image) })
		for _, image := range is[container] {
			if slices.Contains(was[container], image) {
				continue
			}
			risk := newRisk(Image, image, "")
			if len(gone) > 0 {
				risk.Detail = gone[0] + " → " + image
				risk.NewVersion = newVersion(gone[0], image)
				gone = gone[1:]
			}
			if !listed[risk.Detail] {
				listed[risk.Detail] = true
				risks = append(risks, risk)
			}
		}
	}
	return risks
}

// newVersion returns the NewVersion of a change from one image to another, or "" if only the name changes.
func newVersion(old, image string) string {
	const shortDigest = len("sha256:") + 12
	before, _ := workload.ParseImage(old) // An invalid image has no version.
	after, _ := workload.ParseImage(image)
	switch {
	case after.Tag != before.Tag && after.Tag != "":
		return after.Tag
	case after.Digest != before.Digest:
		return after.Digest[:min(len(after.Digest), shortDigest)]
	}
	return ""
}

// Images returns the images of an object, sorted and each once.
func Images(tree object) []string { return distinct(images(tree, "", map[string][]string{})) }

// IsImageField reports whether a field has one of the names under which Images looks for an image.
func IsImageField(field values.Path) bool {
	name := field[len(field)-1].Key
	return name == "image" || name == "imageName"
}

// PassedImages is like Images for those in arguments, variables and the data of a ConfigMap.
func PassedImages(tree object) []string { return distinct(passedImages(tree, map[string][]string{})) }

func distinct(byPlace map[string][]string) []string {
	all := slices.Concat(slices.Collect(maps.Values(byPlace))...)
	slices.Sort(all)
	return slices.Compact(all)
}

// images adds the images below a value to a map, by the path of their container, and returns the map. The items of a list
// without names share a path. It also finds the images of custom resources, which use the same field names.
func images(value any, at string, found map[string][]string) map[string][]string {
	switch v := value.(type) {
	case []any:
		for _, item := range v {
			images(item, at+"/"+kubefields.NestedString(item, "name"), found)
		}
	case object:
		if image := cmp.Or(kubefields.NestedString(v, "image"), kubefields.NestedString(v, "imageName")); image != "" {
			found[at] = append(found[at], image)
		}
		for key, item := range v {
			if key != "data" && key != "stringData" && key != "metadata" {
				images(item, at+"/"+key, found)
			}
		}
	}
	return found
}
