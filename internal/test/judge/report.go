package judge

import (
	"slices"
	"strings"
)

// report is what the judge reads of the output of "diff --base -o json".
type report struct {
	Kind string
	Apps []entry
}

// entry is an Application, a set or a file.
type entry struct {
	Name, Set, File       string
	Result, Reason, Cause string
	Untouched             bool
	Assumptions           []assumption
	Risks                 []risk
	Objects, Hooks        []listing
	Findings              []struct{ Rule string }
}

// listing is an object of an entry.
type listing struct {
	Kind, Namespace, Name string
	Change, Kept          string
	Hook, Recreated       bool
	Risks                 []risk
	Fields                []field
}

type field struct{ Path, Before string }

type risk struct{ Kind, Condition string }

type assumption struct{ Kind string }

// assumesApplication reports whether the entry rests on an Application that is not in git, whose namespace and values are
// unknown.
func (e entry) assumesApplication() bool {
	return slices.Contains(e.Assumptions, assumption{"application"})
}

// The results, changes and risks that the judge tells apart.
const (
	added    = "added"
	removed  = "removed"
	same     = "same"
	dataLoss = "data-loss"
	prune    = "prune"
)

func (l listing) key() string { return Key(l.Kind, l.Namespace, l.Name) }

// formerKey returns the key of the generated object that this one replaces with another hash in its name, or "".
func (l listing) formerKey() string {
	for _, f := range l.Fields {
		if f.Path == "metadata.name" {
			return Key(l.Kind, l.Namespace, strings.Trim(f.Before, `"`))
		}
	}
	return ""
}

// wasHook reports whether the object stops being a hook. It does not exist yet if no sync has run that hook.
func (l listing) wasHook() bool {
	return slices.ContainsFunc(l.Fields, func(f field) bool {
		return f.Before != "" && (strings.Contains(f.Path, argoHook) || strings.Contains(f.Path, helmHook))
	})
}

// isAbout reports whether the entry is that of the Application or the set with this key.
func (e entry) isAbout(key string) bool {
	return key == applicationKey(e.Name) || key == setKey(e.Name)
}

// lists reports whether any app lists the object in a way that matches.
func (r *report) lists(key string, matches func(listing) bool) bool {
	return slices.ContainsFunc(r.Apps, func(e entry) bool {
		isRun := func(hook listing) bool { return hook.key() == key && matches(listing{Hook: true}) }
		return slices.ContainsFunc(e.Hooks, isRun) || slices.ContainsFunc(e.Objects, func(l listing) bool { return l.key() == key && matches(l) })
	})
}

// supersedes reports whether any app lists a generated object that takes the place of the one with this key.
func (r *report) supersedes(key string) bool {
	return slices.ContainsFunc(r.Apps, func(e entry) bool {
		return slices.ContainsFunc(e.Objects, func(l listing) bool { return l.formerKey() == key })
	})
}

// hasEntry reports whether an Application, a set or one of a set's apps has an entry with this result. An empty result
// matches all.
func (r *report) hasEntry(key, result string) bool {
	return slices.ContainsFunc(r.Apps, func(e entry) bool {
		return (e.isAbout(key) || key == setKey(e.Set)) && (result == "" || e.Result == result)
	})
}

func hasRisk(risks []risk, kind string) bool {
	return slices.ContainsFunc(risks, func(r risk) bool { return r.Kind == kind })
}

// isCertain reports whether there is a risk of this kind that has no condition.
func isCertain(risks []risk, kind string) bool { return slices.Contains(risks, risk{Kind: kind}) }
