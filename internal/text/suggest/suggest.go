// Package suggest proposes corrections for mistyped names. Its results are suffixes for an error message, and are ""
// when no name is similar.
package suggest

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/app"
	"github.com/kubectl-apl/kubectl-apl/pkg/schema"
)

// Word suggests the known word that is nearest in spelling.
func Word(typed string, known []string) string {
	if nearest := schema.Nearest(typed, known); nearest != typed {
		return question(nearest)
	}
	return ""
}

// App suggests up to three apps: the nearest in spelling, then those that share the namespace or the release.
func App(typed string, known []app.ID) string {
	namespace, release, _ := strings.Cut(typed, "/")
	var related, all []string
	for _, id := range known {
		if all = append(all, id.String()); id.Release == release || id.Release == typed || id.Namespace == namespace {
			related = append(related, id.String())
		}
	}
	slices.Sort(all)
	slices.Sort(related)
	if nearest := schema.Nearest(typed, all); nearest != "" { // move the best match to the front, so it is always shown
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
