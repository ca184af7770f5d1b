package inventory

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// IsPattern reports whether a name has a wildcard, * or ?.
func IsPattern(name string) bool { return strings.ContainsAny(name, "*?") }

// Matcher returns a function that reports whether a typed name or pattern fits one of an app's names. Unlike in a shell,
// * also stands for a slash.
func Matcher(typed string) func(names ...string) bool {
	pattern := strings.NewReplacer(`\*`, ".*", `\?`, ".").Replace(regexp.QuoteMeta(typed))
	compiled, err := regexp.Compile("^" + pattern + "$")
	if err != nil || typed == "" { // After an error, the name is not UTF-8.
		return func(...string) bool { return false }
	}
	return func(names ...string) bool { return slices.ContainsFunc(names, compiled.MatchString) }
}

// AppsMatching is like Matches, but also takes a pattern, which is tried on all three names of each app.
func AppsMatching(typed string, known []app.ID) []app.ID {
	if !IsPattern(typed) {
		return AppsNamed(typed, known)
	}
	fits := Matcher(typed)
	return sorted(group.Where(known, func(id app.ID) bool { return fits(id.String(), id.Name(), id.Release) }))
}

// WithoutPatterns returns some names, with the apps that a pattern fits in its place. A pattern that fits none stays.
func WithoutPatterns(typed []string, known []app.ID) (names []string) {
	for _, name := range typed {
		if fitting := AppsMatching(name, known); IsPattern(name) && len(fitting) > 0 {
			names = append(names, phrase.Strings(fitting)...)
		} else {
			names = append(names, name)
		}
	}
	return names
}
