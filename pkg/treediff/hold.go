package treediff

import (
	"maps"
	"slices"
)

// Hold merges a new version of a value with edits that conflict with it. The result has every edit, and each change from old
// to now that causes no conflict. base is old with those changes, so that the edits still turn it into the result. In a
// command line, where any change is a conflict, base is old. Hold reports false if the edits do not fit old either.
//
// For example, the edits set b to 5, old is {a: 1, b: 1} and now is {a: 2, b: 2}. The result is {a: 2, b: 5}, and base is {a: 2, b: 1}.
func Hold(edits []Edit, old, now any) (result, base any, ok bool) {
	last, conflicts := Apply(edits, old)
	if len(conflicts) > 0 {
		return nil, nil, false
	}
	_, conflicts = Apply(edits, now)
	if !slices.ContainsFunc(conflicts, func(c Conflict) bool { return c.Cause == CommandLine }) {
		result, base = hold(edits, old, now)
		return result, base, true
	}
	oldOptions := withOptions(old)
	result, _ = hold(Diff(oldOptions, withOptions(last)), oldOptions, withOptions(now))
	return withArguments(result), old, true
}

// hold asks Apply about each change, so that only Apply decides what a conflict is.
func hold(edits []Edit, old, now any) (result, base any) {
	base = advance(old, now, func(candidate any) bool {
		_, conflicts := Apply(edits, candidate)
		return len(conflicts) == 0
	})
	result, _ = Apply(edits, base)
	return result, base
}

// advance makes as many of the changes from old to now as the function accepts allows. It must accept old.
func advance(old, now any, accepts func(any) bool) any {
	if equal(old, now) || accepts(now) {
		return now
	}
	if oldFields, nowFields, areMaps := both[map[string]any](old, now); areMaps {
		return advanceFields(oldFields, nowFields, accepts)
	}
	if oldItems, nowItems, areLists := both[[]any](old, now); areLists {
		return advanceItems(oldItems, nowItems, accepts)
	}
	if oldText, nowText, areStrings := both[string](old, now); areStrings && isText(old) {
		return advanceLines(oldText, nowText, accepts)
	}
	return old
}

// advanceFields adds no field to a map that has to keep a removed one. The new field can be its replacement, as valueFrom is for value.
func advanceFields(old, now map[string]any, accepts func(any) bool) map[string]any {
	fields := old
	advanceField := func(key string) {
		value := advance(FieldOf(old, key), FieldOf(now, key), func(candidate any) bool { return accepts(withField(fields, key, candidate)) })
		fields = withField(fields, key, value)
	}
	for _, key := range keys(old, nil) {
		advanceField(key)
	}
	if len(keys(fields, now)) > len(now) {
		return fields
	}
	for _, key := range keys(now, nil) {
		if IsAbsent(FieldOf(old, key)) {
			advanceField(key)
		}
	}
	return fields
}

// withField returns a copy of a map in which a key has a value, or is gone if that is Absent.
func withField(fields map[string]any, key string, value any) map[string]any {
	copied := map[string]any{}
	maps.Copy(copied, fields)
	copied[key] = value
	if IsAbsent(value) {
		delete(copied, key)
	}
	return copied
}

func advanceItems(old, now []any, accepts func(any) bool) []any {
	s := &sequence{parts: itemParts(old, now), accepts: func(items []any) bool { return accepts(items) }}
	if !s.accepts(s.items()) { // The parts have the new order, which is in conflict itself.
		return old
	}
	s.advance(s.parts)
	return s.items()
}

func advanceLines(old, now string, accepts func(any) bool) string {
	join := func(items []any) string {
		lines := make([]string, len(items))
		for i, item := range items {
			lines[i], _ = item.(string)
		}
		return joinLike(lines, old)
	}
	isOnTheWay := onTheWay(old, now)
	s := &sequence{parts: lineParts(SplitLines(old), SplitLines(now))}
	s.accepts = func(lines []any) bool { return accepts(join(lines)) && isOnTheWay(join(lines)) }
	s.advance(s.parts)
	return join(s.items())
}

// onTheWay returns a function that reports whether the YAML in a text has only changes that lead from old to now. Some of the
// changed lines alone can mean something else: half of a move leaves an item twice. Any text passes if these two are not YAML.
func onTheWay(old, now string) func(string) bool {
	before, wasYAML := structureOf(old)
	after, isYAML := structureOf(now)
	if !wasYAML || !isYAML {
		return func(string) bool { return true }
	}
	wanted := Changes(before, after)
	isUnwanted := func(c Change) bool {
		return !slices.ContainsFunc(wanted, func(w Change) bool {
			arrives := equal(c.After, w.After) || isText(w.After) // A text in the YAML can arrive in part.
			return len(c.Path) == len(w.Path) && equal(c.Before, w.Before) && arrives
		})
	}
	return func(content string) bool {
		parsed, isValid := structureOf(content)
		return isValid && !slices.ContainsFunc(Changes(before, parsed), isUnwanted)
	}
}

// sequence is a list or a text whose parts advance from their old items to their new ones.
type sequence struct {
	parts   []part
	accepts func(items []any) bool
}

func (s *sequence) items() []any {
	items := []any{}
	for _, p := range s.parts {
		items = append(items, p.has...)
	}
	return items
}

// advance gives a range of s.parts their new items. It halves a range that is not accepted, so one conflict takes few tries.
func (s *sequence) advance(parts []part) {
	if !slices.ContainsFunc(parts, part.changes) {
		return
	}
	before := slices.Clone(parts)
	for i := range parts {
		parts[i].has = parts[i].wants
	}
	if s.accepts(s.items()) {
		return
	}
	copy(parts, before)
	switch p := &parts[0]; {
	case len(parts) > 1:
		s.advance(parts[:len(parts)/2])
		s.advance(parts[len(parts)/2:])
	case p.isOneItem:
		item := advance(p.has[0], p.wants[0], func(candidate any) bool {
			p.has = []any{candidate}
			return s.accepts(s.items())
		})
		p.has = []any{item}
	}
}
