package drift

import (
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// effects reports the custom values whose effect changes with the new chart.
func (u *appCheck) effects() {
	// Compute the effective values without the custom file. If that fails, no key is reported as custom-droppable.
	oldBase, _, _ := u.in.Old.Chart.Judged(u.managed.Values)
	newBase, _, _ := u.in.New.Chart.Judged(u.managed.Values)
	reported := map[string]bool{}
	for _, leaf := range values.Leaves(u.custom.Values, nil) {
		path := leaf.Path
		if len(path) == 0 || slices.ContainsFunc(u.refused, func(r values.Path) bool { return path.HasPrefix(r) || r.HasPrefix(path) }) {
			continue // the file is empty, or the path is already reported
		}
		if leaf.Value == nil && u.reportNull(path) {
			continue
		}
		if u.reportRetyped(path, reported) || u.reportUnknown(path, reported) {
			continue
		}
		if was, ok := values.Lookup(newBase, path); ok && leaf.Value != nil && values.Equal(was, leaf.Value) {
			if old, had := values.Lookup(oldBase, path); !had || !values.Equal(old, leaf.Value) {
				u.effect("custom-droppable", finding.Info, path, "same as the new default", "remove it, unless you want to pin the value")
			}
		}
	}
}

func (u *appCheck) effect(rule string, severity finding.Severity, path values.Path, message string, next finding.Advice) {
	f := finding.Finding{Severity: severity, Message: message, Next: next}
	f.Rule = rule
	u.place(&f, u.custom, path)
	u.add(f)
}

// reportNull warns if a null removed a default of the old chart, but the new chart has no such default. The null then
// reaches the templates. The result is true if a warning was added.
func (u *appCheck) reportNull(path values.Path) bool {
	if u.was.err != nil || u.is.err != nil {
		return false
	}
	_, was := values.Lookup(u.was.tree, path)
	v, is := values.Lookup(u.is.tree, path)
	if was || !is || v != nil {
		return false
	}
	f := finding.Finding{Rule: "null-without-effect", Severity: finding.Warning,
		Message: fmt.Sprintf("the new chart has no default for null to remove, so .Values.%s is now null", u.after.maskedPath(path)),
		Next:    finding.Prose(u.suggest(path, "remove it"))}
	u.place(&f, u.custom, path)
	u.add(f)
	return true
}

// reportRetyped warns if a default changed its type and the custom value still has the old type. It skips values that a
// schema covers. It warns once, for the topmost key, and reports whether the path is affected.
func (u *appCheck) reportRetyped(path values.Path, reported map[string]bool) bool {
	for n := range path {
		at := path[:n+1]
		mine, _ := values.Lookup(u.custom.Values, at)
		was, had := values.Lookup(u.before.defaults, at)
		is, has := values.Lookup(u.after.defaults, at)
		switch {
		case !had || !has || was == nil || is == nil || mine == nil:
			return false
		case kindOf(is) == kindOf(mine):
			continue
		case kindOf(was) != kindOf(mine) || u.after.hasSchema(at) || kubefields.BothQuantities(at, mine, is):
			return false
		case !reported[at.String()]:
			reported[at.String()] = true
			u.effect("custom-retyped", finding.Warning, at, fmt.Sprintf("the default changed from a %s to a %s", kindOf(mine), kindOf(is)), "check that the value still works")
		}
		return true
	}
	return false
}

// reportUnknown adds a finding and returns true, unless both charts use the path. Nested keys share one finding, at the
// topmost affected key.
func (u *appCheck) reportUnknown(path values.Path, reported map[string]bool) bool {
	inOld, inNew := u.before.accepts(path), u.after.accepts(path)
	if inOld && inNew {
		return false
	}
	for n := 1; n < len(path); n++ {
		if above := path[:n]; u.before.accepts(above) == inOld && u.after.accepts(above) == inNew {
			path = above
			break
		}
	}
	if reported[path.String()] {
		return true
	}
	reported[path.String()] = true
	switch {
	case inOld:
		u.effect("custom-without-effect", finding.Warning, path, "the new chart no longer reads this key, so your value has no effect", finding.Prose(u.suggest(path, "remove or replace it")))
	case inNew:
		u.effect("custom-takes-effect", finding.Info, path, "now takes effect: the new chart added this key", "check that you still want it")
	default:
		u.effect("custom-unknown", finding.Info, path, "unknown key in both charts", finding.Prose(u.suggest(path, "remove it")))
	}
	return true
}

// suggest proposes a replacement for an unknown key: a new key with the same name under another parent, or a sibling
// with a similar name. If there is none, it returns the fallback text.
func (u *appCheck) suggest(path values.Path, fallback string) string {
	last := path[len(path)-1]
	if last.IsIndex {
		return fallback
	}
	parent := path[:len(path)-1]
	var moved, siblings []string
	for _, known := range u.after.allKeys() {
		end := len(known) - 1
		switch {
		case known.Compare(path) == 0:
		case known[:end].Compare(parent) == 0:
			siblings = append(siblings, known[end].Key)
		case known[end] == last && !u.before.accepts(known):
			moved = append(moved, u.after.maskedPath(known))
		}
	}
	slices.Sort(moved)
	slices.Sort(siblings)
	if moved = slices.Compact(moved); len(moved) == 1 {
		return fmt.Sprintf("did you mean the new key %s?", moved[0])
	}
	if near := phrase.Nearest(last.Key, siblings); near != "" {
		return fmt.Sprintf("did you mean %s?", u.after.maskedPath(parent.Key(near)))
	}
	return fallback
}

// allKeys returns the paths of all keys in the chart's schemas and defaults.
func (f *chartInterface) allKeys() []values.Path {
	if f.paths != nil {
		return f.paths
	}
	var walk func(tree map[string]any, at values.Path)
	walk = func(tree map[string]any, at values.Path) {
		for key, v := range tree {
			path := at.Key(key)
			f.paths = append(f.paths, path)
			if m, ok := v.(map[string]any); ok {
				walk(m, path)
			}
		}
	}
	walk(f.defaults, nil)
	for _, part := range f.partPaths {
		for _, key := range f.keys[part.String()] {
			if key.Keys != nil {
				f.paths = append(f.paths, append(slices.Clip(part), key.Keys...))
			}
		}
	}
	slices.SortFunc(f.paths, values.Path.Compare)
	f.paths = slices.CompactFunc(f.paths, func(a, b values.Path) bool { return a.Compare(b) == 0 })
	return f.paths
}
