package output

import (
	"maps"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/check/syncrisk"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/rendered"
	"github.com/kubectl-apl/kubectl-apl/internal/preview/secrets"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ImageList lists the container images of the selected apps.
//
// It has the form of a Kubernetes list, so that kubectl's printers take it.
type ImageList struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `ImageList`.
	Kind string `json:"kind"`
	// Items has one entry for each image of each app.
	Items []Image `json:"items"`
}

// Image is an image of one app.
type Image struct {
	// APIVersion is always `kubectl-apl/v1`.
	APIVersion string `json:"apiVersion"`
	// Kind is always `Image`.
	Kind string `json:"kind"`
	// App is the name of the app.
	App string `json:"app"`
	// Image is the image reference.
	Image string `json:"image"`
	// Objects lists the objects that refer to the image, each as `Kind name`.
	Objects []string `json:"objects"`
	// PassedOn is true if the image appears only in an argument, an environment variable or a ConfigMap, and not in an `image`
	// field.
	PassedOn bool `json:"passedOn,omitempty"`
}

// ListImages returns the images of all apps.
func ListImages(apps []App) *ImageList {
	list := &ImageList{APIVersion: finding.APIVersion, Kind: "ImageList", Items: []Image{}}
	for _, a := range apps {
		for _, image := range a.Images {
			image.App = a.Name
			list.Items = append(list.Items, image)
		}
	}
	return list
}

// imagesOf returns the images of an app, sorted.
func imagesOf(c *rendered.Comparison, m *secrets.Masker) (images []Image) {
	objects, _ := manifest.Objects(c.After.WithoutCRDs()) // The comparison has parsed them.
	names := m.Valid(nil, secrets.Entries{})
	users := map[string][]string{}
	isRun := map[string]bool{}
	for _, o := range objects {
		own := syncrisk.Images(o.Tree)
		all := slices.Concat(own, syncrisk.PassedImages(o.Tree))
		slices.Sort(all)
		for _, image := range slices.Compact(all) {
			shown := names.Hide(image)
			users[shown] = append(users[shown], o.ID.Kind+" "+names.Hide(o.ID.Name))
			isRun[shown] = isRun[shown] || slices.Contains(own, image)
		}
	}
	for _, image := range slices.Sorted(maps.Keys(users)) {
		images = append(images, Image{APIVersion: finding.APIVersion, Kind: "Image", Image: image, Objects: users[image], PassedOn: !isRun[image]})
	}
	return images
}
