// Package imageupdater reads which Applications and images Argo CD Image Updater is configured for.
package imageupdater

import (
	"cmp"
	"encoding/json"
	"path"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// Group and Kind are those of a Resource. ImageList is the annotation that version 0.x uses instead.
const (
	Group     = "argocd-image-updater.argoproj.io"
	Kind      = "ImageUpdater"
	ImageList = Group + "/image-list"
)

// Resource is the object by which version 1.x selects Applications.
type Resource struct {
	Metadata struct{ Name, Namespace string }
	Spec     struct {
		Namespace       string // only in early versions
		ApplicationRefs []applicationRef
	}
}

type applicationRef struct {
	NamePattern    string
	LabelSelectors metav1.LabelSelector
	Images         []struct{ ImageName string }
}

// Decode converts a list of objects.
func Decode(objects any) (resources []Resource, err error) {
	data, err := json.Marshal(objects)
	if err != nil {
		return nil, err
	}
	err = json.Unmarshal(data, &resources)
	return resources, err
}

func (ref applicationRef) selects(a *argocd.Application) bool {
	named, _ := path.Match(ref.NamePattern, a.Name()) // A bad pattern selects nothing.
	selector, err := metav1.LabelSelectorAsSelector(&ref.LabelSelectors)
	return named && err == nil && selector.Matches(labels.Set(a.Labels()))
}

// Selects reports whether a live resource is for an Application.
func (r Resource) Selects(a *argocd.Application) bool {
	isNamed := slices.ContainsFunc(r.Spec.ApplicationRefs, func(ref applicationRef) bool { return ref.selects(a) })
	return isNamed && cmp.Or(r.Spec.Namespace, r.Metadata.Namespace) == a.Namespace()
}

// Updates reports whether an Application's annotation, or one of some resources, names an image. It ignores namespaces, which
// manifests often leave out.
func Updates(a *argocd.Application, resources []Resource, image workload.Image) bool {
	entries := strings.Split(a.Annotation(ImageList), ",")
	for _, r := range resources {
		for _, ref := range r.Spec.ApplicationRefs {
			for _, listed := range ref.Images {
				if ref.selects(a) {
					entries = append(entries, listed.ImageName)
				}
			}
		}
	}
	return slices.ContainsFunc(entries, func(entry string) bool { return repositoryOf(entry) == image.Repository() })
}

// repositoryOf reads [ALIAS=]IMAGE[:CONSTRAINT], whose constraint can be a range such as >=1.2.
func repositoryOf(entry string) string {
	folder, last := path.Split(strings.TrimSpace(entry))
	last, _, _ = strings.Cut(last, ":")
	name := folder + last
	return workload.Image{Name: name[strings.Index(name, "=")+1:]}.Repository()
}
