package origin

import (
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Layers returns the names of the layers that users can select.
func Layers() []string { return []string{string(Default), string(Managed), string(Custom)} }

// Below reduces the report to the values at or below the given paths. In the lists r.Removed, r.Removable and
// r.Unknown, it also keeps the parents of those paths. A path into a list selects that item.
func (r *Report) Below(paths ...values.Path) {
	outside := func(at values.Path) bool { return !slices.ContainsFunc(paths, at.HasPrefix) }
	apart := func(at values.Path) bool {
		return outside(at) && !slices.ContainsFunc(paths, func(p values.Path) bool { return p.HasPrefix(at) })
	}
	key := func(k Key) bool { return apart(k.At) }
	r.Removable, r.Unknown = slices.DeleteFunc(r.Removable, key), slices.DeleteFunc(r.Unknown, key)
	r.Removed = slices.DeleteFunc(r.Removed, func(l Leaf) bool { return apart(l.At) })
	left := []Leaf{}
	for _, l := range r.Values {
		if !outside(l.At) {
			left = append(left, l)
			continue
		}
		for _, path := range paths {
			if path.HasPrefix(l.At) && path[len(l.At)].IsIndex {
				if item, ok := r.item(l, path[len(l.At):]); ok {
					left = append(left, item)
				}
			}
		}
	}
	r.Values = left
}

// Near returns a hint for a path that does not exist: up to three paths that end in the same key or index.
func (r *Report) Near(path values.Path) string {
	const most = 3
	var found []string
	for _, l := range r.Values {
		for i := range l.At { // the key can also name a map above the leaf
			if l.At[i] != path[len(path)-1] {
				continue
			}
			if at := l.Shown[:i+1].String(); len(found) <= most && !slices.Contains(found, at) {
				found = append(found, at)
			}
		}
	}
	switch {
	case len(found) == 0:
		return "omit --path to show all values"
	case len(found) > most:
		return "similar paths: " + strings.Join(found[:most], ", ") + " and more"
	}
	return "did you mean " + strings.Join(found, " or ") + "?"
}

// item returns a Leaf for a path inside a list. The Leaf has no overrides, because a list is replaced whole.
func (r *Report) item(l Leaf, inside values.Path) (Leaf, bool) {
	const list = "list"
	below := values.Path{{Key: list}}
	v, ok := values.Lookup(map[string]any{list: l.Value}, append(below, inside...))
	if !ok {
		return l, false
	}
	l.At, l.Shown = slices.Concat(l.At, inside), slices.Concat(l.Shown, inside)
	l.Path, l.Value, l.Overrides = l.Shown.String(), v, nil
	if len(l.entries) > 0 {
		e := l.entries[0]
		e.Path = slices.Concat(e.Path, inside)
		l.Origin.Line = r.reader.origin(e).Line
	}
	return l, true
}

// From reduces the report to the values that one layer sets.
func (r *Report) From(layer Layer) {
	leaf := func(l Leaf) bool { return l.Origin.Layer != layer }
	r.Values, r.Removed = slices.DeleteFunc(r.Values, leaf), slices.DeleteFunc(r.Removed, leaf)
	if layer != Custom {
		r.Removable, r.Unknown = nil, nil
	}
}
