package workload

import (
	"cmp"
	"strings"

	"github.com/distribution/reference"

	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

const dockerHub = "docker.io"

// Image holds the parts of an image as they are written. Only Name is never empty.
type Image struct {
	// Name includes the Host. The image team/web has no host.
	Host, Name, Tag, Digest string
}

// ParseImage reports whether a text is an image, and returns its parts.
func ParseImage(text string) (image Image, isImage bool) {
	named, err := reference.ParseNormalizedNamed(text)
	if err != nil {
		return Image{}, false
	}
	image.Name, image.Digest, _ = strings.Cut(text, "@")
	if tagged, hasTag := named.(reference.Tagged); hasTag {
		image.Tag = tagged.Tag()
		image.Name = strings.TrimSuffix(image.Name, ":"+image.Tag)
	}
	if first, _, hasFolder := strings.Cut(image.Name, "/"); hasFolder && strings.HasSuffix(first, reference.Domain(named)) {
		image.Host = first
	}
	return image, true
}

// String returns the image as a manifest has it.
func (i Image) String() string { return phrase.Join("@", phrase.Join(":", i.Name, i.Tag), i.Digest) }

// Version returns the tag with the digest, as in 1.2@sha256:abc. It is "" if the image has neither.
func (i Image) Version() string {
	return strings.TrimPrefix(strings.TrimPrefix(i.String(), i.Name), ":")
}

// PulledVersion returns the digest or the tag by which a node pulls the image.
func (i Image) PulledVersion() string { return cmp.Or(i.Digest, i.Tag, "latest") }

// Repository returns the same text for each spelling of the image's name.
func (i Image) Repository() string {
	named, err := reference.ParseNormalizedNamed(withUsualHost(i.Name))
	if err != nil {
		return i.Name
	}
	return named.Name()
}

// WithDockerHub adds the host to an image that has none, as a chart does that always prints a registry.
func WithDockerHub(text string) string {
	if image, isImage := ParseImage(text); isImage && image.Host == "" {
		return dockerHub + "/" + text
	}
	return text
}

// withUsualHost replaces the other hosts of Docker Hub, of which the library knows only index.docker.io.
func withUsualHost(image string) string {
	if host, rest, _ := strings.Cut(image, "/"); host == "registry-1.docker.io" || host == "registry.hub.docker.com" {
		return dockerHub + "/" + rest
	}
	return image
}
