package move

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/Masterminds/semver/v3"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

const maxSubject = 72 - len(" [ci skip]")

// detail is how much a subject names.
type detail struct {
	names, keys int
	objects     bool // Keys are cut to the names of their objects.
}

// subject summarizes the changes of a commit. It gives up keys, and then the names of apps, until it fits.
func subject(changes []appChange) (text string) {
	for _, most := range []detail{
		{names: 3, keys: 3}, {names: 3, keys: 3, objects: true}, {names: 3, keys: 2}, {names: 3, keys: 1}, {names: 3, keys: 1, objects: true},
		{names: 1, keys: 1}, {names: 3}, {names: 1}, {},
	} {
		var clauses []string
		if slices.ContainsFunc(changes, appChange.followsRepo) {
			clauses = append(clauses, "follow the moved values repo")
		}
		for _, verb := range []string{"upgrade", "downgrade", "switch", "update", "restore", "remove"} {
			group := slices.DeleteFunc(slices.Clone(changes), func(c appChange) bool { return c.verb != verb })
			if len(group) > 0 {
				clauses = append(clauses, verb+" "+clause(group, most))
			}
		}
		text = strings.Join(clauses, "; ")
		if utf8.RuneCountInString(text) <= maxSubject {
			break
		}
	}
	return phrase.Cut(strings.ToUpper(text[:1])+text[1:], maxSubject)
}

// clause names or counts apps, and adds the revision or the keys if all of them have the same.
func clause(group []appChange, most detail) string {
	first := group[0]
	keys := first.keys
	if most.objects {
		keys = first.objects
	}
	text := finding.Count(len(group), "app")
	var names []string
	sameRevision := true
	sameKeys := true
	for _, c := range group {
		names = append(names, c.id.Release)
		sameRevision = sameRevision && c.to == first.to
		sameKeys = sameKeys && slices.Equal(c.keys, first.keys)
	}
	if len(names) <= most.names {
		text = strings.Join(names, ", ")
	}
	switch {
	case first.to != "" && sameRevision:
		return text + " to " + argocd.ShortRevision(first.to)
	case first.to != "" || !sameKeys || len(keys) == 0 || most.keys == 0:
		return text
	case len(keys) > most.keys:
		return text + ": " + strings.Join(keys[:most.keys], ", ") + " and more"
	}
	return text + ": " + strings.Join(keys, ", ")
}

// direction returns the verb for a change of a chart's revision. Branches and commits have no order.
func direction(from, to string) string {
	a, errA := semver.NewVersion(argocd.ShortRevision(from))
	b, errB := semver.NewVersion(argocd.ShortRevision(to))
	switch {
	case errA != nil || errB != nil || a.Equal(b):
		return "switch"
	case a.LessThan(b):
		return "upgrade"
	}
	return "downgrade"
}
