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
	affix := affixOf(app, other)
	without := func(name string) string {
		words := environment.Words(name)
		rest := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return slices.Contains(affix, word) })
		if len(rest) == 0 && slices.ContainsFunc(words, func(word string) bool { return !environment.Is(word) }) {
			return name // The only workloads of two apps, such as mail and web, need not be the same.
		}
		return strings.Join(rest, "-")
	}
	names := map[Container]plainName{}
	for _, c := range app.Containers {
		names[c] = plainName{kind: c.Workload.Kind, workload: without(c.Workload.Name), container: without(c.Name)}
	}
	return names
}

// affixOf returns the words that an app adds to the names of its workloads. All those names begin or end with them, or they
// are environments in the app's own name. No workload of the other app has such a word.
func affixOf(app, other App) []string {
	var prefix, reversedSuffix []string
	for i, c := range app.Containers {
		words := environment.Words(c.Workload.Name)
		reversed := slices.Clone(words)
		slices.Reverse(reversed)
		if i == 0 {
			prefix, reversedSuffix = words, reversed
		}
		prefix, reversedSuffix = commonStart(prefix, words), commonStart(reversedSuffix, reversed)
	}
	isInOther := func(word string) bool {
		return slices.ContainsFunc(other.Containers, func(c Container) bool { return slices.Contains(environment.Words(c.Workload.Name), word) })
	}
	return slices.DeleteFunc(slices.Concat(prefix, reversedSuffix, environment.In(app.Name)), isInOther)
}

func commonStart(a, b []string) []string {
	for i := range a {
		if i == len(b) || a[i] != b[i] {
			return a[:i]
		}
	}
	return a
}
