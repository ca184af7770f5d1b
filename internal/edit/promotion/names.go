package promotion

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/environment"
)

// This file says which images, workloads and containers of two apps are the same.

// matcher compares the containers of two apps.
type matcher struct {
	target, source App
	// environments holds those that the two apps name.
	environments []string
}

func newMatcher(target, source App) matcher {
	return matcher{target: target, source: source, environments: slices.Concat(target.environments(), source.environments())}
}

// environments returns those that the app's name or the namespace of one of its workloads has.
func (a App) environments() []string {
	words := []string{a.Name}
	for _, c := range a.Containers {
		words = append(words, c.Workload.Namespace)
	}
	return environment.In(strings.Join(group.Once(words), " "))
}

// isSameImage reports whether two images differ only in the registry's host, in the leading path segments of a mirror, and in the
// words for the two apps' environments. So billing/api and search/api are two images, and so are redis and vendor/redis.
func (m matcher) isSameImage(a, b workload.Image) bool {
	plainA, plainB := m.plainImage(a), m.plainImage(b)
	return plainA.path == plainB.path || plainA.mirrors(plainB) || plainB.mirrors(plainA)
}

// plainImage is the name of an image in a form to compare.
type plainImage struct {
	// host is "" for Docker Hub.
	host, path string
	// isOfficial is true for one of Docker Hub's official images, such as postgres, also below library/ of a mirror.
	isOfficial bool
}

// mirrors reports whether an image is another one below some folders of a second registry. Vendors publish their own builds under
// the name of an official image, so only the folder library shows a mirror of such an image.
func (p plainImage) mirrors(other plainImage) bool {
	isElsewhere := p.host != "" && p.host != other.host
	isBelowFolders := strings.HasSuffix(p.path, "/"+other.path)
	mayBeVendorBuild := other.isOfficial && !p.isOfficial
	return isElsewhere && isBelowFolders && !mayBeVendorBuild
}

// plainImage returns the name of an image without the words for the two apps' environments, unless it has no others. It finds the
// host itself, because an invalid image, such as one with a placeholder, has no Host.
func (m matcher) plainImage(image workload.Image) (plain plainImage) {
	segments := strings.Split(image.Repository(), "/")
	if host := segments[0]; len(segments) > 1 && (strings.ContainsAny(host, ".:") || host == "localhost") {
		plain.host = strings.TrimSuffix(host, "docker.io")
		segments = segments[1:]
	}
	if folder := len(segments) - 2; folder >= 0 && segments[folder] == "library" {
		plain.isOfficial = true
		segments = slices.Delete(segments, folder, folder+1)
	}
	var kept []string
	for _, segment := range segments {
		if words := slices.DeleteFunc(environment.Words(segment), m.isEnvironment); len(words) > 0 {
			kept = append(kept, strings.Join(words, "-"))
		}
	}
	if kept == nil {
		kept = segments
	}
	plain.path = strings.Join(kept, "/")
	return plain
}

func (m matcher) isEnvironment(word string) bool { return slices.Contains(m.environments, word) }

// wordOfSourceIn returns a word of a tag that ties a build to the source, as staging does in staging-9f8e7d6, or "". That is a word
// of the source's name or environment that the target lacks. If the source names no environment, any other than the target's counts.
func (m matcher) wordOfSourceIn(tag string) string {
	ofSource := slices.Concat(environment.Words(m.source.Name), m.source.environments())
	if len(m.source.environments()) == 0 {
		ofSource = append(ofSource, environment.In(tag)...)
	}
	ofTarget := slices.Concat(environment.Words(m.target.Name), m.target.environments())
	for _, word := range slices.Concat(environment.Words(tag), environment.In(tag)) {
		isName := environment.Is(word) || !strings.ContainsAny(word, "0123456789")
		if isName && slices.Contains(ofSource, word) && !slices.Contains(ofTarget, word) {
			return word
		}
	}
	return ""
}

// plainName identifies a container without the prefix or the suffix of its app.
type plainName struct{ kind, workload, container string }

// plainNames returns the plainName of each container of an app, for a comparison with another app.
func plainNames(app, other App) map[Container]plainName {
	affix := AffixOf(app.Name, app.workloadNames(), other.workloadNames())
	if len(group.Once(app.workloadNames())) == 1 { // One name does not show which of its words the whole app has.
		affix = group.Where(affix, func(word string) bool {
			return environment.Is(word) || slices.Contains(environment.Words(app.Name), word)
		})
	}
	names := map[Container]plainName{}
	for _, c := range app.Containers {
		names[c] = plainName{kind: c.plainKind(), workload: affix.Without(c.Workload.Name), container: affix.Without(c.Name)}
	}
	return names
}

func (a App) workloadNames() (names []string) {
	for _, c := range a.Containers {
		names = append(names, c.Workload.Name)
	}
	return names
}

// Affix holds the words that an app adds to the names of its objects, such as staging in staging-web.
type Affix []string

// AffixOf returns the affix of an app, given the names of its workloads and of those of another app. All its names begin or end
// with such a word, or the word is an environment in the app's own name. No workload of the other app has it.
func AffixOf(app string, workloads, others []string) Affix {
	var prefix, reversedSuffix []string
	for i, name := range workloads {
		words := environment.Words(name)
		reversed := slices.Clone(words)
		slices.Reverse(reversed)
		if i == 0 {
			prefix, reversedSuffix = words, reversed
		}
		prefix, reversedSuffix = commonStart(prefix, words), commonStart(reversedSuffix, reversed)
	}
	isInOther := func(word string) bool {
		return slices.ContainsFunc(others, func(name string) bool { return slices.Contains(environment.Words(name), word) })
	}
	return slices.DeleteFunc(slices.Concat(prefix, reversedSuffix, environment.In(app)), isInOther)
}

// Without returns the other words of a name, joined by dashes.
func (a Affix) Without(name string) string {
	words := environment.Words(name)
	rest := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return slices.Contains(a, word) })
	if len(rest) == 0 && slices.ContainsFunc(words, func(word string) bool { return !environment.Is(word) }) {
		return name // The only workloads of two apps, such as mail and web, need not be the same.
	}
	return strings.Join(rest, "-")
}

func commonStart(a, b []string) []string {
	for i := range a {
		if i == len(b) || a[i] != b[i] {
			return a[:i]
		}
	}
	return a
}
