// Package promotion finds the partner that each container of an app has in another app, for set image --from.
package promotion

import (
	"path"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

// Container is a container or an init container of a workload.
type Container struct {
	Workload manifest.ID
	Name     string
	// Image has only a Name, with the whole text, if that is no valid image.
	Image workload.Image
}

// ContainersOf returns the containers of an object that have an image.
func ContainersOf(o manifest.Object) (containers []Container) {
	for _, listed := range workload.ImagesOf(o) {
		image, isValid := workload.ParseImage(listed.Image)
		if !isValid {
			image.Name = listed.Image
		}
		containers = append(containers, Container{Workload: o.ID, Name: listed.Container, Image: image})
	}
	return containers
}

// imageName returns the last part of the image's name, such as web for registry.example.com/shop/web:1.
func (c Container) imageName() string { return path.Base(c.Image.Name) }

// Pair is a container of the target, with its partners in the source.
type Pair struct {
	Target Container
	// Partners holds the containers that match best. They all have the same tag and digest, unless there is an Uncertainty.
	Partners []Container
	// Uncertainty says why the target must not get the tag of its partners, or is "".
	Uncertainty string
}

// Differs reports whether a partner has another tag or digest than the target.
func (p Pair) Differs() bool { return !allHaveVersion(p.Partners, p.Target.Image.Version()) }

// Promoted returns the target's image with the tag and the digest of its partners. The pair must have a partner.
func (p Pair) Promoted() workload.Image {
	image := p.Target.Image
	image.Tag = p.Partners[0].Image.Tag
	image.Digest = p.Partners[0].Image.Digest
	return image
}

func allHaveVersion(containers []Container, version string) bool {
	return !slices.ContainsFunc(containers, func(c Container) bool { return c.Image.Version() != version })
}

// Pairs returns a pair for each container of the target app.
//
// A container whose partner matches another container better is an extra, such as a CronJob that only production has. An extra
// follows if it has the same image as that other container today. Otherwise it is pinned on purpose, and has no partner.
func Pairs(targets, sources []Container) (pairs []Pair) {
	matches := bestMatches(targets, sources)
	for _, m := range matches {
		pair := Pair{Target: m.target}
		isContested := false
		for _, source := range m.sources {
			rival := m.bestRival(source, matches)
			if rival > m.rank {
				continue
			}
			pair.Partners = append(pair.Partners, source)
			isContested = isContested || rival == m.rank
		}
		pair.Uncertainty = pair.uncertainty(isContested)
		pairs = append(pairs, pair)
	}
	return pairs
}

func (p Pair) uncertainty(isContested bool) string {
	switch {
	case !p.Differs():
		return ""
	case !allHaveVersion(p.Partners, p.Partners[0].Image.Version()):
		return "the candidates have different tags or digests"
	case isContested:
		return "a container with another image matches the candidate as well"
	case !areRelated(p.Target.imageName(), p.Partners[0].imageName()):
		return "the candidate's image has another name"
	}
	return ""
}

// areRelated reports whether two images can be builds of one program, as web-staging and web-prod can, unlike redis and valkey.
func areRelated(a, b string) bool {
	sharesWord := slices.ContainsFunc(wordsOf(a), func(word string) bool { return slices.Contains(wordsOf(b), word) })
	return sharesWord || strings.Contains(a, b) || strings.Contains(b, a)
}

func wordsOf(name string) []string {
	return strings.FieldsFunc(name, func(r rune) bool { return strings.ContainsRune("-_.:", r) })
}

// rank says how well two containers match. A higher rank wins.
type rank int

const (
	noMatch rank = iota
	// byImage is for the same last part of the image's name. The next two ranks need that too.
	byImage
	// byOneName is for the same name of either the container or its workload, apart from a prefix or a suffix.
	byOneName
	byBothNames
	// byExactNames is for the same container of the same workload, whatever its image.
	byExactNames
)

// match is a container of the target, with the containers of the source that have the highest rank for it.
type match struct {
	target  Container
	sources []Container
	rank    rank
}

func bestMatches(targets, sources []Container) (matches []match) {
	targetStems, sourceStems := stemsOf(targets, sources), stemsOf(sources, targets)
	for _, target := range targets {
		best := match{target: target}
		for _, source := range sources {
			r := rankOf(target, source, targetStems[target] == sourceStems[source])
			if r > best.rank {
				best = match{target: target, rank: r}
			}
			if r == best.rank && r != noMatch {
				best.sources = append(best.sources, source)
			}
		}
		matches = append(matches, best)
	}
	return matches
}

func rankOf(target, source Container, hasSameStem bool) rank {
	hasSameName := target.Name == source.Name
	hasSameKind := target.Workload.Kind == source.Workload.Kind
	isSameWorkload := hasSameKind && target.Workload.Name == source.Workload.Name
	isSimilarWorkload := hasSameKind && hasSameStem
	switch {
	case isSameWorkload && hasSameName:
		return byExactNames
	case target.imageName() != source.imageName():
		return noMatch
	case isSimilarWorkload && hasSameName:
		return byBothNames
	case isSimilarWorkload || hasSameName:
		return byOneName
	}
	return byImage
}

// bestRival returns the highest rank at which a container with another image than the match's own has a source container.
func (m match) bestRival(source Container, all []match) (best rank) {
	for _, other := range all {
		if other.target.Image != m.target.Image && slices.Contains(other.sources, source) {
			best = max(best, other.rank)
		}
	}
	return best
}

// stemsOf returns the name of each container's workload without the words of its environment. Such a word is in the names of all
// workloads of the app that have the image, and in none of the other app's. So staging-web and staging-worker become web and worker.
func stemsOf(own, other []Container) map[Container]string {
	stems := map[Container]string{}
	for _, sameImage := range group.By(own, Container.imageName) {
		name := sameImage[0].imageName()
		inOther := group.Where(other, func(c Container) bool { return c.imageName() == name })
		isOfEnvironment := func(word string) bool {
			return countWithWord(sameImage, word) == len(sameImage) && countWithWord(inOther, word) == 0
		}
		for _, c := range sameImage {
			stems[c] = strings.Join(slices.DeleteFunc(wordsOf(c.Workload.Name), isOfEnvironment), "-")
		}
	}
	return stems
}

// countWithWord counts the containers whose workload has a word in its name.
func countWithWord(containers []Container, word string) (count int) {
	for _, c := range containers {
		if slices.Contains(wordsOf(c.Workload.Name), word) {
			count++
		}
	}
	return count
}
