package workload

import (
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
)

// ContainerImage is an image as a manifest has it, with the name of its container.
type ContainerImage struct {
	Container, Image string
	IsInit           bool
}

// ImagesOf returns the images of an object's own pods that set image can change, those of init containers too. It leaves out a
// container whose image an operator chooses.
func ImagesOf(o manifest.Object) (images []ContainerImage) {
	k, hasPods := kindToEdit(o)
	if !hasPods {
		return nil
	}
	if k.template == nil {
		own := k.operator.containers[0]
		if text, _ := valueAt(o.Tree, inSpec(own.fields[string(image)])).(string); text != "" {
			images = append(images, ContainerImage{Container: own.name, Image: text})
		}
		return images
	}
	pod := kubefields.NestedMap(o.Tree, k.template...)
	regular := len(kubefields.Nested[[]any](pod, "spec", "containers"))
	for i, container := range containersOf(pod) {
		if text := kubefields.NestedString(container, string(image)); text != "" {
			images = append(images, ContainerImage{Container: k.containerName(container), Image: text, IsInit: i >= regular})
		}
	}
	return images
}

// ChangeOfImages returns the change that gives some containers their images. Without images, it changes nothing.
func ChangeOfImages(images []ContainerImage) Change {
	change := Change{field: image}
	for _, wanted := range images {
		change.edits = append(change.edits, edit{container: wanted.Container, apply: func(p place) { p.put(wanted.Image) }})
	}
	return change
}
