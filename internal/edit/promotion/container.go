package promotion

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// Container is a container or an init container of a workload.
type Container struct {
	Workload manifest.ID
	// Name is the path of the field image in a custom resource of an unknown kind.
	Name string
	// Image has only a Name, with the whole text, if that is no valid image.
	Image workload.Image
	// RunsOnce is true for an init container, and for the containers of a job.
	RunsOnce bool
}

// Key returns a text that only this container of its app has, whatever its image.
func (c Container) Key() string { return c.Workload.String() + " " + c.Name }

// plainKind returns the kind of the container's workload. A Rollout counts as the Deployment whose place it takes.
func (c Container) plainKind() string {
	if workload.IsRollout(c.Workload) {
		return "Deployment"
	}
	return c.Workload.Kind
}

// mayKeepData reports whether the container is in a StatefulSet or a custom resource, as databases are.
func (c Container) mayKeepData() bool {
	return c.Workload.Kind == "StatefulSet" || (workload.IsCustom(c.Workload) && !workload.IsRollout(c.Workload))
}

// MayHaveContainers reports whether objects of a kind are workloads, or can be custom resources.
func MayHaveContainers(id manifest.ID) bool { return workload.Is(id) || workload.IsCustom(id) }

// ContainersOf returns the containers of an object that have an image.
func ContainersOf(o manifest.Object) (containers []Container) {
	isJob := strings.HasSuffix(o.ID.Kind, "Job") || strings.Contains(o.ID.Kind, "Workflow")
	for _, listed := range workload.ImagesOf(o) {
		image, isValid := workload.ParseImage(listed.Image)
		if !isValid {
			image.Name = listed.Image
		}
		containers = append(containers, Container{Workload: o.ID, Name: listed.Container, Image: image, RunsOnce: isJob || listed.IsInit})
	}
	for _, field := range ImageFields(o) {
		name := itempath.String(field.Path)
		image, _ := workload.ParseImage(field.Value.(string))
		containers = append(containers, Container{Workload: o.ID, Name: name, Image: image, RunsOnce: isJob || strings.Contains(name, "initContainers")})
	}
	return containers
}

// ImageFields returns the images in a custom resource of an unknown kind, such as a ScaledJob: each field image that has a tag or
// a digest. The values of an Application are no such fields.
func ImageFields(o manifest.Object) []itempath.Leaf {
	if workload.CanEdit(o) || strings.HasPrefix(o.ID.Kind, argocd.Kind) {
		return nil
	}
	return slices.DeleteFunc(itempath.Leaves(o.Tree, nil), func(leaf itempath.Leaf) bool {
		text, isText := leaf.Value.(string)
		if !isText || leaf.At[len(leaf.At)-1].Key != "image" {
			return true
		}
		image, isValid := workload.ParseImage(text)
		return !isValid || image.Version() == ""
	})
}
