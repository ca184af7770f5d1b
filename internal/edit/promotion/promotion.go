// Package promotion finds the partner that each container of an app has in another app, for set image --from. A tag on the wrong
// container can upgrade a database, so a pair is certain, or it has an uncertainty. Nothing is ranked.
package promotion

import (
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
)

// App is an Application with the containers of all its sources.
type App struct {
	Name       string
	Containers []Container
}

// Pair is a container of the target, with its partners in the source.
type Pair struct {
	Target Container
	// Partners is nil if only the target has the container. They all have the same tag and digest, unless there is an Uncertainty.
	Partners []Container
	// Uncertainty says why the target must not get the tag of its partners, or is "".
	Uncertainty string
	// Restores is true if the partners are the target itself in an earlier commit. It then gets their whole image.
	Restores bool
	// WordOfSource is a word of the partners' tag that says that the build is for the source, such as staging. It is mostly "".
	WordOfSource string
}

// Differs reports whether the promotion has to change the target, or has to stop at it. A target keeps its digest if the
// partners have the same tag without one.
func (p Pair) Differs() bool {
	present := p.Target.Image
	if p.Restores && p.Promoted().Repository() != present.Repository() {
		return true
	}
	keepsDigest := present.Tag != "" && allHaveVersion(p.Partners, workload.Image{Tag: present.Tag}.Version())
	return p.Uncertainty != "" || (!allHaveVersion(p.Partners, present.Version()) && !keepsDigest)
}

// Promoted returns the image that the target is to get. Unless the pair restores another image, that is its own with the tag and
// the digest of its partners. The pair must have a partner.
func (p Pair) Promoted() workload.Image {
	image := p.Target.Image
	if earlier := p.Partners[0].Image; p.Restores && earlier.Repository() != image.Repository() {
		return earlier
	}
	image.Tag = p.Partners[0].Image.Tag
	image.Digest = p.Partners[0].Image.Digest
	return image
}

func allHaveVersion(containers []Container, version string) bool {
	return !slices.ContainsFunc(containers, func(c Container) bool { return c.Image.Version() != version })
}

func haveOneVersion(containers []Container) bool {
	return allHaveVersion(containers, containers[0].Image.Version())
}

// Pairs returns a pair for each container of the target app.
func Pairs(target, source App) (pairs []Pair) {
	m := newMatcher(target, source)
	targetNames, sourceNames := plainNames(target, source), plainNames(source, target)
	byName := map[plainName][]Container{}
	for _, c := range source.Containers {
		byName[sourceNames[c]] = append(byName[sourceNames[c]], c)
	}
	isPaired := map[plainName]bool{}
	for _, name := range targetNames {
		isPaired[name] = true
	}
	unpaired := group.Where(source.Containers, func(c Container) bool { return !isPaired[sourceNames[c]] })
	for _, c := range target.Containers {
		var pair Pair
		if partners := byName[targetNames[c]]; partners != nil {
			pair = m.pairByName(c, partners)
		} else {
			pair = m.pairByImage(c, unpaired)
		}
		if pair.Partners != nil {
			pair.WordOfSource = m.wordOfSourceIn(pair.Partners[0].Image.Tag)
		}
		pairs = append(pairs, pair)
	}
	return pairs
}

// PairsWithPast is like Pairs for an earlier version of the same app. A container that is newer has no partner, whatever its image.
func PairsWithPast(target, earlier App) (pairs []Pair) {
	m := newMatcher(target, earlier)
	targetNames, earlierNames := plainNames(target, earlier), plainNames(earlier, target)
	byKey := map[string]Container{}
	for _, c := range earlier.Containers {
		byKey[c.Key()] = c
	}
	stillExists := map[string]bool{}
	for _, c := range target.Containers {
		stillExists[c.Key()] = true
	}
	gone := group.Where(earlier.Containers, func(c Container) bool { return !stillExists[c.Key()] })
	for _, c := range target.Containers {
		if partner, existed := byKey[c.Key()]; existed {
			pairs = append(pairs, Pair{Target: c, Partners: []Container{partner}, Restores: true})
		} else {
			pairs = append(pairs, m.pairWithGone(c, targetNames[c], gone, earlierNames))
		}
	}
	return pairs
}

// pairWithGone pairs a container that an earlier version lacks with one that is gone since, if it may be that one under another name.
func (m matcher) pairWithGone(target Container, name plainName, gone []Container, names map[Container]plainName) Pair {
	if partners := group.Where(gone, func(c Container) bool { return names[c] == name }); len(partners) > 0 {
		return m.pairByName(target, partners)
	}
	candidates := group.Where(m.withImageOf(target, gone), func(c Container) bool { return c.RunsOnce == target.RunsOnce })
	inWorkload := group.Where(candidates, func(c Container) bool { return names[c].kind == name.kind && names[c].workload == name.workload })
	switch {
	case len(inWorkload) > 0:
		return m.pairByName(target, inWorkload)
	case len(candidates) > 0 && !allHaveVersion(candidates, target.Image.Version()):
		return Pair{Target: target, Partners: candidates, Uncertainty: "a workload with this image no longer exists, and may have been renamed"}
	}
	return Pair{Target: target}
}

// pairByName pairs a container with the same container of the same workload.
func (m matcher) pairByName(target Container, partners []Container) Pair {
	pair := Pair{Target: target, Partners: partners}
	switch {
	case len(m.withImageOf(target, partners)) < len(partners):
		pair.Uncertainty = "the same container runs a different image there"
	case !haveOneVersion(partners):
		pair.Uncertainty = "several workloads of that name have different tags or digests"
	}
	return pair
}

// pairByImage pairs a container that the source lacks, if each app runs its image at one tag. Otherwise the container is held
// on purpose, unless one of the source's unpaired containers may be the same under another name.
func (m matcher) pairByImage(target Container, unpaired []Container) Pair {
	candidates := m.withImageOf(target, m.source.Containers)
	canTakeTag := m.mayPairByImage(target)
	canGiveTag := func(c Container) bool {
		isJobForServer := c.RunsOnce && !target.RunsOnce // A job that runs psql says nothing about the version of a database.
		return canTakeTag && m.mayPairByImage(c) && !isJobForServer
	}
	partners := group.Where(candidates, canGiveTag)
	if len(partners) > 0 && haveOneVersion(candidates) && haveOneVersion(m.withImageOf(target, m.target.Containers)) {
		return Pair{Target: target, Partners: partners}
	}
	pair := Pair{Target: target}
	mayBeRenamed := func(c Container) bool {
		return canGiveTag(c) || (c.plainKind() == target.plainKind() && c.RunsOnce == target.RunsOnce)
	}
	if renamed := group.Where(m.withImageOf(target, unpaired), mayBeRenamed); len(renamed) > 0 {
		pair.Partners = renamed
	}
	if pair.Differs() {
		pair.Uncertainty = "no workload there has the same name, and the image does not identify one"
	}
	return pair
}

// mayPairByImage reports whether a container's image can say which workload it is. An app can run postgres for many purposes.
func (m matcher) mayPairByImage(c Container) bool {
	return !c.mayKeepData() && !m.plainImage(c.Image).isOfficial
}

// withImageOf returns those of some containers that run the same image as one, at any tag.
func (m matcher) withImageOf(c Container, others []Container) []Container {
	return group.Where(others, func(other Container) bool { return m.isSameImage(c.Image, other.Image) })
}
