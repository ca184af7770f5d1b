package workload

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// This file reads the arguments of set image.

// Retag is an argument IMAGE=TAG, which gives an image another version wherever it runs.
type Retag struct {
	// Image has a tag or a digest if only that version is meant.
	Image Image
	// Tag and Digest take the place of both the old ones. Either can be "".
	Tag, Digest string
}

// Matches reports whether an image is the retag's, in any spelling.
func (r Retag) Matches(other Image) bool {
	isOtherTag := r.Image.Tag != "" && r.Image.Tag != other.Tag
	isOtherDigest := r.Image.Digest != "" && r.Image.Digest != other.Digest
	return r.Image.Repository() == other.Repository() && !isOtherTag && !isOtherDigest
}

// Apply returns an image with the retag's version.
func (r Retag) Apply(image Image) Image {
	image.Tag, image.Digest = r.Tag, r.Digest
	return image
}

// Retags returns the arguments IMAGE=TAG of set image, or nil.
func (c Change) Retags() (retags []Retag) {
	for _, e := range c.edits {
		if e.retag != nil {
			retags = append(retags, *e.retag)
		}
	}
	return retags
}

// Containers returns the names and patterns in the arguments CONTAINER=IMAGE of set image, or nil.
func (c Change) Containers() (names []string) {
	for _, e := range c.edits {
		if e.container != "" {
			names = append(names, e.container)
		}
	}
	return names
}

// ForContainers returns the change with only the arguments for some of its Containers.
func (c Change) ForContainers(names ...string) Change {
	c.edits = group.Where(c.edits, func(e edit) bool { return slices.Contains(names, e.container) })
	return c
}

// parseImages reads arguments that are all CONTAINER=IMAGE, or all IMAGE=TAG. The name of a container has no slash.
func parseImages(arguments []string, _ Flags) (edits []edit, err error) {
	for _, text := range arguments {
		left, right, _ := strings.Cut(text, "=")
		if left == "" || right == "" || strings.ContainsAny(right, " \t\n") {
			return nil, errors.New("expected CONTAINER=IMAGE, as in wiki=registry.example.com/wiki:2.1")
		}
		parse := parseContainerImage
		if strings.Contains(left, "/") {
			parse = parseRetag
		}
		parsed, err := parse(left, right)
		if err != nil {
			return nil, err
		}
		edits = append(edits, parsed)
	}
	if retags := (Change{edits: edits}).Retags(); len(retags) > 0 && len(retags) < len(edits) {
		return nil, errors.New("IMAGE=TAG cannot be used with CONTAINER=IMAGE; run a command for each")
	}
	return edits, nil
}

// versionAlone matches what people use as a tag, and nobody as the name of an image: 7.4.2, v2, a commit, main-4711 or latest.
var versionAlone = regexp.MustCompile(`^(v?\d.*|.*\d\.\d.*|[0-9a-f]{7,}|(sha|pr|rc|build|release|main|master)[-_.].*\d.*|latest|stable|main|master)$`)

// parseContainerImage reads CONTAINER=IMAGE. Its errors quote no invalid image, because a URL can hold a password.
func parseContainerImage(container, text string) (edit, error) {
	parsed, isImage := ParseImage(text)
	if !isImage {
		return edit{}, errors.New("the image's name is invalid; write [HOST/]NAME[:TAG][@DIGEST], with a name in lower case, and only letters, digits, _, . and - in the tag")
	}
	isBareWord := parsed.Tag == "" && !strings.Contains(parsed.Name, "/")
	if (isBareWord && versionAlone.MatchString(parsed.Name)) || parsed.Name == "sha256" {
		return edit{}, errors.New("a version alone is not an image; write CONTAINER=IMAGE:TAG, or IMAGE=TAG with a slash in IMAGE, as in docker.io/library/redis=7.4.2")
	}
	return edit{container: container, apply: func(p place) {
		if p.get() != WithDockerHub(text) {
			p.put(text)
		}
	}}, nil
}

// parseRetag reads IMAGE=TAG. The right side can also be TAG@DIGEST, or a digest with or without its @.
func parseRetag(name, version string) (edit, error) {
	old, isImage := ParseImage(name)
	if !isImage {
		return edit{}, errors.New("the image before = is invalid; write [HOST/]NAME in lower case, as in docker.io/library/redis=7.4.2")
	}
	switch {
	case strings.HasPrefix(version, "sha256:"):
		version = "@" + version
	case !strings.HasPrefix(version, "@"):
		version = ":" + version
	}
	retagged, isImage := ParseImage(old.Name + version)
	if !isImage || retagged.Name != old.Name {
		return edit{}, finding.Errorf("IMAGE=TAG takes only a tag or a digest after =; for another image write CONTAINER=IMAGE, or use %s",
			finding.Command("kubectl apl set registry"))
	}
	return edit{retag: &Retag{Image: old, Tag: retagged.Tag, Digest: retagged.Digest}}, nil
}
