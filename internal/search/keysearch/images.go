package keysearch

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// isImage reports whether the goal's field is the image of a container or of a custom resource.
func (g *goal) isImage() bool {
	name := g.Path[len(g.Path)-1].Key
	return name == "image" || name == "imageName"
}

func (p *probe) isNamedForRegistry() bool {
	return fitting("registry")(p.valuesPath[len(p.valuesPath)-1].Key)
}

// spanTest reports whether a key that has a text now may get the bytes of a line from start to end.
type spanTest func(key *probe, now string, start, end int) bool

// keepsPartsOf returns the test for a line that is a wanted image, or nil for any other line. A key never ends inside the host
// or the digest, and one that holds a part of the name takes no tag or digest. The next update of the tag would break the image.
func (g *goal) keepsPartsOf(before, line string) spanTest {
	old, _ := workload.ParseImage(before)
	image, isImage := workload.ParseImage(line)
	if !g.isImage() || !isImage {
		return nil
	}
	return func(key *probe, now string, start, end int) bool {
		endsInDigest := len(line)-len(image.Digest) < end && end < len(line)
		holdsName := now != "" && start < len(image.Name) && strings.Contains(old.Name, now)
		holdsHost := key.isNamedForRegistry() || (now != "" && now == old.Host)
		switch {
		case endsInDigest:
			return strings.HasSuffix(now, "@sha256") // The values are split there already.
		case end < len(image.Host):
			return line[end] != ':'
		case holdsName && end > len(image.Name):
			return false
		case start == 0 && holdsHost && image.Host == "":
			return now != "" && old.Host == "" // The key holds a folder already.
		}
		return true
	}
}

// movesRegistry reports whether an option of a bulk search sets the chart's key for the registry that the image has today. What
// else that key reaches names the same registry, so it is meant to move too. Bulk.Check guards the other images.
func (g *goal) movesRegistry(o option) bool {
	if !g.isInBulk || len(o.steps) != 1 {
		return false
	}
	first := o.steps[0]
	return first.isNamedForRegistry() && isPart(first.probe)
}

// mayLack reports whether an image can do without one of its keys: the registry, the tag or the digest.
func (p pattern) mayLack(key int, now string) bool {
	isRegistry := key == 0 && strings.HasPrefix(p.literals[1], "/")
	return now == "" || isRegistry || strings.ContainsAny(p.literals[key], ":@-")
}

// hiddenRegistries returns the probes for one more render of a bulk search, if the marker of an unset key for the whole name
// may have hidden each key for the registry.
func (g *goal) hiddenRegistries() []*probe {
	if !g.isInBulk || slices.ContainsFunc(g.sources, (*probe).isNamedForRegistry) {
		return nil
	}
	registries := group.Where(g.probes, func(p *probe) bool { return p.isRead && !p.refused && p.isNamedForRegistry() })
	return g.withParts(registries, func(p *probe) bool { return p.isSet })
}
