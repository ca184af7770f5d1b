package templatereads

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// Field says what a template reads for one field of an object. In each list, the keys nearest to the field come first.
type Field struct {
	// Printed holds the keys whose values the template prints in the field, or as a map or a list around it.
	Printed []Key
	// Ranged holds the maps and lists for whose entries it prints items, entries or lines, in the field or around it.
	Ranged []Key
	// Tested holds the keys of the conditions in the field and around it.
	Tested []Key
	Place
}

// Key is a key of the values. The values need not have it.
type Key struct {
	Path treediff.Path
	// Depth counts the steps of the field's path that the key stands for. If the template prints the key resources as the
	// field spec.resources, the depth is 2, also for the field spec.resources.limits.cpu.
	Depth int
	// Guards counts the other keys that decide whether the key is printed.
	Guards int
	// HasNames is true for a ranged map whose names are printed.
	HasNames bool
}

// Place is the line of a template that has a field, or else the nearest map or list around it.
type Place struct {
	File string
	// Line is 0 if no such line was found.
	Line int
	// IsConstant is true if the line has the field's present value, and no key decides on that.
	IsConstant bool
	// Keys holds the keys that the template reads there.
	Keys []treediff.Path
}

// String returns FILE:LINE.
func (p Place) String() string {
	if p.Line == 0 {
		return p.File
	}
	return fmt.Sprint(p.File, ":", p.Line)
}

// match is a flow that has some steps in common with a field.
type match struct {
	flow
	steps []string
	// shared counts the first steps that the flow's place and the field have in common.
	shared int
}

// Field returns what the template reads for a field of one of its objects. The object need not have the field.
func (t *Template) Field(object map[string]any, field treediff.Path) Field {
	var found Field
	var onPath []match // These are at the field, inside it or around it.
	for _, m := range t.matches(object, field) {
		if m.shared == min(len(m.steps), len(field)) {
			onPath = append(onPath, m)
		}
		if m.use == printed || m.use == entryName {
			found.Ranged = append(found.Ranged, t.ranged(m, len(field))...)
		}
	}
	slices.SortStableFunc(onPath, func(a, b match) int { return cmp.Compare(b.shared, a.shared) })
	for _, m := range onPath {
		switch m.use {
		case printed:
			found.Printed = append(found.Printed, t.keysOf(m.key, Key{Depth: m.shared, Guards: m.guards})...)
		case tested:
			found.Tested = append(found.Tested, t.keysOf(m.key, Key{Depth: m.shared})...)
		}
	}
	slices.SortStableFunc(found.Ranged, func(a, b Key) int { return cmp.Compare(b.Depth, a.Depth) })
	found.Printed = distinctKeys(found.Printed)
	found.Ranged = distinctKeys(found.Ranged)
	found.Tested = distinctKeys(found.Tested)
	found.Place = t.placeOf(onPath, treediff.At(object, field), len(field))
	return found
}

// matches compares each flow of the object's YAML document with a field.
func (t *Template) matches(object map[string]any, field treediff.Path) (all []match) {
	names := make([]string, len(field)) // For each list item on the path, this is its name.
	for i, step := range field {
		names[i] = kubefields.NestedString(treediff.At(object, field[:i+1]), "name")
		if len(step.Item) == 1 && step.Item[0].Name == "name" {
			names[i] = step.Item[0].Value
		}
	}
	others := t.otherDocuments(object)
	for _, f := range t.flows {
		if others[f.document] {
			continue
		}
		m := match{flow: f, steps: f.at.steps()}
		for m.shared < min(len(m.steps), len(field)) && t.fits(m.steps[m.shared], field[m.shared], names[m.shared]) {
			m.shared++
		}
		all = append(all, m)
	}
	return all
}

// fits reports whether a step of the output can be a step of a field. If the field's step is a list item, name is its name.
func (t *Template) fits(step string, ofField treediff.Step, name string) bool {
	isItemOfField := ofField.IsIndex || ofField.Item != nil
	switch {
	case step == anyStep:
		return true
	case isItem(step):
		return isItemOfField && !rulesOut(t.itemNames[step], name)
	}
	return !isItemOfField && step == ofField.Key
}

// otherDocuments returns the YAML documents of the template that have another kind or name than the object.
func (t *Template) otherDocuments(object map[string]any) map[int]bool {
	others := map[int]bool{}
	for _, field := range [][]string{{"kind"}, {"metadata", "name"}} {
		at := pathOf(field)
		lines := group.Where(t.flows, func(f flow) bool { return f.use == written && f.at == at })
		for _, ofDocument := range group.By(lines, func(f flow) string { return fmt.Sprint(f.document) }) {
			if rulesOut(ofDocument, kubefields.NestedString(object, field...)) {
				others[ofDocument[0].document] = true
			}
		}
	}
	return others
}

// rulesOut reports whether a field that is written in some lines cannot have a value, since each line has another constant.
func rulesOut(lines []flow, value string) bool {
	mayHaveIt := func(line flow) bool { return !line.isConstant || line.constant() == value }
	return len(lines) > 0 && !slices.ContainsFunc(lines, mayHaveIt)
}

// constant returns the value of a written field, without its quotes and its comment.
func (f flow) constant() string {
	text, _, _ := strings.Cut(f.text, " #")
	return strings.Trim(strings.TrimSpace(text), `"'`)
}

// ranged returns the map or list that a flow's key is an entry of, if the range makes a part of the field.
func (t *Template) ranged(m match, fieldLength int) (keys []Key) {
	end := strings.LastIndex(string(m.key), stepMark+anyStep)
	if end <= 0 {
		return nil
	}
	add := func(depth int) {
		key := Key{Depth: depth, Guards: m.guards, HasNames: t.hasNames[m.key[:end].then(anyStep)]}
		keys = append(keys, t.keysOf(m.key[:end], key)...)
	}
	isAroundField := m.shared == len(m.steps) && m.shared == fieldLength-1
	if m.shared == fieldLength || isAroundField { // The range can print the lines of a text, or whole items of a list.
		add(m.shared)
	}
	for i, step := range slices.Backward(m.steps) {
		if step != anyStep && !isItem(step) {
			continue
		}
		if i < m.shared && !t.rangesInside(m.key[:end], pathOf(m.steps[:i+1])) { // The range prints the item or entry that has the field.
			add(i)
		}
		break
	}
	return keys
}

// rangesInside reports whether the template tests a key only inside a list item. A range over that key does not make the item.
func (t *Template) rangesInside(key, item path) (isInside bool) {
	for _, f := range t.tests[key] {
		if item.isWithin(f.at) {
			return false
		}
		isInside = isInside || f.at.isWithin(item)
	}
	return isInside
}

func distinctKeys(keys []Key) (kept []Key) {
	for _, same := range group.By(keys, func(k Key) string { return fmt.Sprint(itempath.String(k.Path), " ", k.Depth) }) {
		kept = append(kept, same[0])
	}
	return kept
}

// placeOf finds the line of a field among the flows on its path, which are sorted nearest first.
func (t *Template) placeOf(onPath []match, value any, fieldLength int) Place {
	lines := group.Where(onPath, func(m match) bool {
		if m.use != written || len(m.steps) > fieldLength {
			return false
		}
		isOtherItem := treediff.IsAbsent(value) && len(m.steps) == fieldLength && isItem(m.steps[fieldLength-1])
		return !isOtherItem
	})
	if len(lines) == 0 {
		return Place{File: t.name, Keys: t.keysAmong(onPath)}
	}
	hasValue := func(m match) bool {
		return m.isConstant && m.shared == fieldLength && m.constant() == fmt.Sprint(value)
	}
	isLikely := func(m match) bool { return m.shared == lines[0].shared && !m.isConstant }
	line := lines[0]
	if i := slices.IndexFunc(lines, hasValue); i >= 0 {
		line = lines[i]
	} else if i := slices.IndexFunc(lines, isLikely); i >= 0 {
		line = lines[i]
	}
	there := group.Where(onPath, func(m match) bool { return m.at.isWithin(line.at) && !t.decidesOnObject(m.flow) })
	place := Place{File: line.source.name, Line: 1 + strings.Count(line.source.text[:line.offset], "\n"), Keys: t.keysAmong(there)}
	place.IsConstant = t.isComplete && hasValue(line) && len(place.Keys) == 0
	return place
}

// decidesOnObject reports whether a flow is a test that decides whether the object is rendered at all.
func (t *Template) decidesOnObject(f flow) bool {
	isAtKind := func(test flow) bool { return test.document == f.document && pathOf([]string{"kind"}).isWithin(test.at) }
	return f.use == tested && slices.ContainsFunc(t.tests[f.key], isAtKind)
}

// keysAmong returns the keys of some flows, each once. For the entries of a ranged map or list, that is the map or the list.
func (t *Template) keysAmong(matches []match) (paths []treediff.Path) {
	var keys []Key
	for _, m := range matches {
		if m.hasKey() {
			key, _, _ := strings.Cut(string(m.key), stepMark+anyStep)
			keys = append(keys, t.keysOf(path(key), Key{})...)
		}
	}
	for _, key := range distinctKeys(keys) {
		paths = append(paths, key.Path)
	}
	return paths
}
