package phrase

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// Suggest returns the end of an error message, which proposes the known word that is nearest in spelling. It returns ""
// if none is similar.
func Suggest(typed string, known []string) string {
	if nearest := Nearest(typed, known); nearest != typed {
		return question(nearest)
	}
	return ""
}

// SuggestApp is like Suggest for up to three apps: the nearest in spelling, then those with the namespace or release.
func SuggestApp(typed string, known []app.ID) string {
	namespace, release, _ := strings.Cut(typed, "/")
	var related, all []string
	for _, id := range known {
		all = append(all, id.String())
		if id.Release == release || id.Release == typed || id.Namespace == namespace {
			related = append(related, id.String())
		}
	}
	slices.Sort(all)
	slices.Sort(related)
	if nearest := Nearest(typed, all); nearest != "" { // move the best match to the front, so it is always shown
		related = slices.Insert(slices.DeleteFunc(related, func(name string) bool { return name == nearest }), 0, nearest)
	}
	related = slices.Compact(related)
	return question(strings.Join(related[:min(len(related), 3)], ", "))
}

func question(names string) string {
	if names == "" {
		return ""
	}
	return "; did you mean " + names + "?"
}
