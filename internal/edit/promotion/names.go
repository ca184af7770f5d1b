package promotion

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/environment"
)

// This file says which images, workloads and containers of two apps are the same.

// isSameImage reports whether two images differ only in the registry's host, in leading path segments that one of them lacks,
// and in words that name an environment. So billing/api and search/api are two images.
func isSameImage(a, b workload.Image) bool {
	pathA, pathB := "/"+plainPath(a), "/"+plainPath(b)
	return strings.HasSuffix(pathA, pathB) || strings.HasSuffix(pathB, pathA)
}

// plainPath returns the path of an image without the words that name an environment, unless it has no others. It finds the
// host itself, because an invalid image, such as one with a placeholder, has no Host.
func plainPath(image workload.Image) string {
	segments := strings.Split(image.Name, "/")
	if host := segments[0]; len(segments) > 1 && (strings.ContainsAny(host, ".:") || host == "localhost") {
		segments = segments[1:]
	}
	var plain []string
	for _, segment := range segments {
		if words := slices.DeleteFunc(environment.Words(segment), environment.Is); len(words) > 0 {
			plain = append(plain, strings.Join(words, "-"))
		}
	}
	if plain == nil {
		plain = segments
	}
	return strings.Join(plain, "/")
}

// plainName identifies a container without the prefix or the suffix of its app.
type plainName struct{ kind, workload, container string }

// plainNames returns the plainName of each container of an app, for a comparison with another app.
func plainNames(app, other App) map[Container]plainName {
	affix := AffixOf(app.Name, app.workloadNames(), other.workloadNames())
	names := map[Container]plainName{}
	for _, c := range app.Containers {
		names[c] = plainName{kind: c.Workload.Kind, workload: affix.Without(c.Workload.Name), container: affix.Without(c.Name)}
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
