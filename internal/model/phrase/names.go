package phrase

import (
	"strings"
)

// Quote puts a name in quotes, so that a name such as "kept" is not read as a word of its sentence. It escapes nothing, because a
// masker must still recognise a secret in the name.
func Quote(name string) string { return `"` + name + `"` }

// Named returns a noun or a kind and the quoted name, as in `Deployment "web"`.
func Named(noun, name string) string { return noun + " " + Quote(name) }

// Names quotes the names up to the given limit, and counts the rest, as in `"web", "api" and 2 more`.
func Names(names []string, most int) string {
	var quoted []string
	for _, name := range names {
		quoted = append(quoted, Quote(name))
	}
	return And(quoted, most)
}

// AllNamed returns a noun and the names, as in `app "web"` or `apps "web" and "api"`. The plural of the noun must end in "s".
func AllNamed(noun string, names []string, most int) string {
	if len(names) != 1 {
		noun += "s"
	}
	return noun + " " + Names(names, most)
}

// And is like List, but also has "and" before the last part of a whole list, as in "a, b and c".
func And(parts []string, most int) string {
	last := len(parts) - 1
	if last < 1 || len(parts) > most {
		return List(parts, most)
	}
	return strings.Join(parts[:last], ", ") + " and " + parts[last]
}
