package workload

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/distribution/reference"
)

// mirror is an argument of set registry. Both prefixes begin with a host, and end without a slash.
type mirror struct{ from, to string }

// Mirrors holds the arguments of set registry.
type Mirrors []mirror

func parseMirrors(arguments []string, _ Flags) (edits []edit, err error) {
	seen := map[string]bool{}
	for _, text := range arguments {
		from, to, _ := strings.Cut(text, "=")
		m := mirror{from: strings.TrimSuffix(from, "/"), to: strings.TrimSuffix(to, "/")}
		if !isImagePrefix(m.from) || !isImagePrefix(m.to) { // The text is not quoted, because a URL can hold a password.
			return nil, errors.New("expected OLD=NEW, each a host with an optional path, and without https:// or a tag, as in docker.io=mirror.example.com/hub")
		}
		if seen[m.from] {
			return nil, fmt.Errorf("%s has two mirrors; leave one out", m.from)
		}
		seen[m.from] = true
		edits = append(edits, edit{mirror: &m})
	}
	return edits, nil
}

// NewMirrors returns the mirrors that have the given new prefix for each old one, and reports whether all are valid.
func NewMirrors(prefixes map[string]string) (mirrors Mirrors, areValid bool) {
	for _, from := range slices.Sorted(maps.Keys(prefixes)) {
		if !isImagePrefix(from) || !isImagePrefix(prefixes[from]) {
			return nil, false
		}
		mirrors = append(mirrors, mirror{from: from, to: prefixes[from]})
	}
	return mirrors, true
}

// Prefixes is the inverse of NewMirrors.
func (ms Mirrors) Prefixes() map[string]string {
	prefixes := map[string]string{}
	for _, m := range ms {
		prefixes[m.from] = m.to
	}
	return prefixes
}

// Then returns the mirrors that take an image where ms and then next do.
func (ms Mirrors) Then(next Mirrors) Mirrors {
	const sample = "/folder/name"
	prefixes := next.Prefixes()
	for _, m := range ms {
		prefixes[m.from] = strings.TrimSuffix(next.Move(m.to+sample), sample)
		for _, later := range next {
			if folder, isInside := strings.CutPrefix(later.from, m.to+"/"); isInside {
				prefixes[m.from+"/"+folder] = later.to
			}
		}
	}
	joined, _ := NewMirrors(prefixes) // Valid prefixes give valid ones.
	return joined
}

// OnlyFor returns the mirrors that move the repositories of some images as ms does, and no others.
func (ms Mirrors) OnlyFor(images []string) (narrowed Mirrors) {
	for _, image := range images {
		if named, err := reference.ParseNormalizedNamed(image); err == nil && ms.Move(image) != image {
			narrowed = append(narrowed, mirror{from: named.Name(), to: ms.Move(named.Name())})
		}
	}
	return narrowed
}

// isImagePrefix reports whether a text is a registry's host, with or without the first folders of a repository.
func isImagePrefix(text string) bool {
	sample := text + "/folder/name"
	named, err := reference.ParseNormalizedNamed(sample)
	return err == nil && named.Name() == sample
}

// Mirrors returns the mirrors of set registry, or nil for another subcommand.
func (c Change) Mirrors() (mirrors Mirrors) {
	for _, e := range c.edits {
		if e.mirror != nil {
			mirrors = append(mirrors, *e.mirror)
		}
	}
	return mirrors
}

// Sources returns the prefixes that the images move from.
func (ms Mirrors) Sources() (prefixes []string) {
	for _, m := range ms {
		prefixes = append(prefixes, m.from)
	}
	return prefixes
}

// injectedImage stands for the image that Istio's webhook chooses.
const injectedImage = "auto"

// Move returns the name of an image at its mirror, or else the image as it is. An image without a host is one of docker.io,
// as for the kubelet, so nginx:1 is docker.io/library/nginx:1. The longest prefix wins. An image that is at a mirror stays,
// also if the mirror is below the old prefix.
func (ms Mirrors) Move(image string) string {
	named, err := reference.ParseNormalizedNamed(image)
	if err != nil || image == injectedImage {
		return image
	}
	moved, longest := image, 0
	for _, m := range ms {
		if isBelow(named, m.from) && len(m.from) > longest {
			moved = m.to + strings.TrimPrefix(named.String(), m.from)
			longest = len(m.from)
		}
	}
	if slices.ContainsFunc(ms, func(m mirror) bool { return isBelow(named, m.to) && len(m.to) >= longest }) {
		return image
	}
	if usual := withUsualHost(image); longest == 0 && usual != image && ms.Move(usual) != usual {
		return ms.Move(usual)
	}
	return moved
}

// Holds reports whether an image is at one of the mirrors.
func (ms Mirrors) Holds(image string) bool {
	named, err := reference.ParseNormalizedNamed(image)
	return err == nil && slices.ContainsFunc(ms, func(m mirror) bool { return isBelow(named, m.to) })
}

// RegistryOf returns the host that an image is pulled from, or "" if the text names no image.
func RegistryOf(image string) string {
	named, err := reference.ParseNormalizedNamed(image)
	if err != nil || image == injectedImage {
		return ""
	}
	return reference.Domain(named)
}

// isBelow reports whether a prefix is an image's repository, or its first folders.
func isBelow(image reference.Named, prefix string) bool {
	return strings.HasPrefix(image.Name()+"/", prefix+"/")
}
