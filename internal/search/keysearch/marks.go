package keysearch

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/check/overridestate"
	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// mark is a marker at one place in the values. The goals of all objects share it.
type mark struct {
	marker.Distinct
	// place is the path that gets the marker, and present the value there. isSet is false if that is empty.
	place   treediff.Path
	present any
	isSet   bool
	// isSupplied is true if a values file has set the place, and not only the chart.
	isSupplied bool
	// sharedBy counts the goals that have a probe with this mark.
	sharedBy int

	// refused is true if the marker takes a goal's object or field away, or if breaksRender is true.
	refused, breaksRender bool
	// arrived is true once the marker has reached a goal.
	arrived bool
	// wasRenderedAsValue is true once the marker was the whole value of a field, in any object.
	wasRenderedAsValue bool
	// isElsewhere is true if it has shown up outside the goals.
	isElsewhere bool
}

func isAccepted(m *mark) bool { return !m.refused }

// probe is the test whether a route leads to a goal.
type probe struct {
	route
	*mark
	goal *goal
	// isInUse is true if the route's key has any content.
	isInUse bool
	// holdsDefaults is true if that key is a list with the chart's own items.
	holdsDefaults bool
	// wasTried is true once a render has had the marker, and hasArrived once the marker has reached this goal.
	wasTried, hasArrived bool
	// replacesTemplate is true if the wanted value would take the place of a template in the key.
	replacesTemplate bool
	// standsForDefault is true if the key is unset, and the field has the template's default in its place.
	standsForDefault bool
}

// probesWith returns the goal's probes for whose mark passes is true. It leaves out the probes that the chart has refused.
func (g *goal) probesWith(passes func(*mark) bool) []*probe {
	return slices.DeleteFunc(slices.Clone(g.probes), func(p *probe) bool { return p.refused || !passes(p.mark) })
}

// markerChange returns a change that puts the marker mark at the goal's field. For a scalar field, the marker replaces the
// value. For a map, the marker is a new entry. For a list, or an item that is added or removed, the marker is in a new
// item.
func (g *goal) markerChange(mark any) treediff.Change {
	value := g.After
	if treediff.IsAbsent(value) {
		value = g.Before
	}
	list := g.Path
	items, isList := value.([]any)
	_, isMap := value.(map[string]any)
	isAddedOrRemoved := treediff.IsAbsent(g.Before) || treediff.IsAbsent(g.After)
	switch {
	case treediff.IsItem(g.Path) && isAddedOrRemoved:
		list = parentOf(g.Path)
	case isList && len(items) > 0:
		value = items[0]
	case isList: // The marker itself is the item.
	case isMap:
		return treediff.Change{Path: slices.Concat(g.Path, treediff.Path{{Key: fmt.Sprint(mark)}}), Before: treediff.Absent{}, After: mark}
	default:
		return treediff.Change{Path: g.Path, Before: g.Before, After: mark}
	}
	item := markedItem(value, mark)
	return treediff.Change{Path: slices.Concat(list, treediff.Steps([]any{item})), Before: treediff.Absent{}, After: item}
}

// markedItem returns a copy of a list item with the marker in its identifying field, such as name. Without such a field, the
// first field gets the marker. An item without fields is replaced by the marker.
func markedItem(item, mark any) any {
	fields, _ := item.(map[string]any)
	if len(fields) == 0 {
		return mark
	}
	name := values.Keys(fields, nil)[0]
	stepToItem := treediff.Steps([]any{item})[0]
	if identifyingFields := stepToItem.Item; len(identifyingFields) == 1 {
		name = identifyingFields[0].Name
	}
	fields = maps.Clone(fields)
	if _, isText := fields["value"].(string); isText { // Use a harmless value. If the chart refuses the wanted one, prove finds that later.
		fields["value"] = "text"
	}
	fields[name] = mark
	return fields
}

// isOfScalar reports whether the goal's marker replaces the value of the field. It is false if the marker is added as a
// new map entry or list item.
func (g *goal) isOfScalar() bool {
	change := g.markerChange("")
	isNewItem := treediff.IsItem(change.Path) && treediff.IsAbsent(change.Before)
	return len(change.Path) == len(g.Path) && !isNewItem
}

// markEdit returns the edit that writes a marker at the route's key in the given values.
func (s *search) markEdit(root map[string]any, g *goal, r route, mark any) (valuesedit.ItemEdit, bool) {
	if r.shape == asLines { // A text of several lines gets the marker as a final comment.
		text, _ := treediff.At(root, r.valuesPath).(string)
		return newText(r.valuesPath, text, fmt.Sprintf("%s\n# %s\n", strings.TrimRight(text, "\n"), mark)), true
	}
	if r.shape.isOfTexts() {
		return s.valuesEdit(root, g, r, r.entryChange(fmt.Sprint(mark), markedValue))
	}
	return s.valuesEdit(root, g, r, g.markerChange(mark))
}

// placeholderMarker stands in for a marker that has not been chosen yet.
const placeholderMarker = "marker"

// shownKey returns the place of the probe's marker for a message. A marker that is a new entry is no key that a user knows.
func (p *probe) shownKey() treediff.Path {
	if last := len(p.place) - 1; last >= len(p.valuesPath) && p.place[last].Key == placeholderMarker {
		return p.place[:last]
	}
	return p.place
}

// addProbes adds a probe to the goal for each route that can make its change, and returns the new probes.
func (s *search) addProbes(g *goal, routes []route) (added []*probe) {
	for _, r := range routes {
		p, ok := s.probeFor(g, r)
		if !ok {
			continue
		}
		hasSameMark := func(other *probe) bool { return other.mark == p.mark }
		switch {
		case slices.ContainsFunc(g.probes, hasSameMark), slices.ContainsFunc(g.templates, hasSameMark):
		case p.replacesTemplate:
			g.templates = append(g.templates, p)
		default:
			g.probes = append(g.probes, p)
			added = append(added, p)
			p.sharedBy++
		}
	}
	return added
}

// probeFor returns the probe that tests whether a route leads to a goal. It reports false unless the route's key can take
// both a marker and the wanted value.
func (s *search) probeFor(g *goal, r route) (*probe, bool) {
	present := treediff.At(s.effective, r.valuesPath)
	// A catch-all would get a copy of a whole text, and hide each key that the text is made of.
	isCatchAll := r.depth < len(g.Path)-1 && isEmpty(present)
	if isCatchAll && treediff.IsScalar(g.Before) && overridestate.IsMergeable(g.Before) {
		return nil, false
	}
	markerEdit, ok := s.markEdit(s.effective, g, r, placeholderMarker)
	if !ok || !s.applies(markerEdit) {
		return nil, false
	}
	losesAction := false
	if !r.shape.isOfTexts() { // For those shapes, only the marker shows what the wanted edit is.
		wantedEdit, ok := s.valuesEdit(s.effective, g, r, g.Change)
		if !ok || !s.applies(wantedEdit) {
			return nil, false
		}
		losesAction = replacesTemplate(s.effective, wantedEdit, g.Change)
	}
	_, isList := present.([]any)
	p := &probe{route: r, mark: s.sharedMark(g, r, markerEdit), goal: g, isInUse: !isEmpty(present), replacesTemplate: losesAction}
	p.holdsDefaults = isList && p.isInUse && !s.supplies(r.valuesPath)
	return p, true
}

// sharedMark returns the mark for an edit that writes a marker, and creates it on first use. Probes that put the same
// marker at the same place get the same mark.
func (s *search) sharedMark(g *goal, r route, markerEdit valuesedit.ItemEdit) *mark {
	change := g.markerChange(placeholderMarker)
	id := fmt.Sprint(itempath.String(markerEdit.Path), markerEdit.Operation, change.After, r.shape == asObjectEntries)
	if r.shape.isOfTexts() {
		id = "texts of " + itempath.String(r.valuesPath) + fmt.Sprint(r.shape)
	}
	if r.shape == asYAML { // One string of YAML has several places for a marker.
		pathInString := change.Path[r.depth:]
		id += itempath.String(pathInString)
	}
	if s.marks[id] == nil {
		s.marks[id] = s.newMark(g, r, markerEdit.Path)
	}
	return s.marks[id]
}

// supplies reports whether a values file has a key, or the list that the key is in.
func (s *search) supplies(key treediff.Path) bool {
	return !treediff.IsAbsent(values.At(s.Supplied, itempath.Key(key)))
}

func (s *search) applies(edit valuesedit.ItemEdit) bool {
	_, err := edit.Apply(s.effective)
	return err == nil
}

// newMark returns a mark for a place in the values. Its marker resembles the value there, so the chart is likely to accept it.
func (s *search) newMark(g *goal, r route, place treediff.Path) *mark {
	if r.shape.isOfTexts() {
		return &mark{place: r.valuesPath, present: treediff.Absent{}, Distinct: s.numbers.Next(nil)}
	}
	m := &mark{place: place, present: treediff.At(s.effective, place)}
	m.isSet = !isEmpty(m.present)
	m.isSupplied = s.supplies(place)
	var imitated any // This is the value that the marker will resemble.
	switch {
	case r.shape == asYAML && treediff.IsScalar(g.Before): // The value is inside a string of YAML.
		text, _ := treediff.At(s.effective, r.valuesPath).(string)
		m.isSet = strings.Contains(text, fmt.Sprint(g.Before))
		m.present = g.Before
		imitated = g.Before
	case !g.isOfScalar(), r.shape == asLines: // The marker replaces no value.
	case treediff.IsScalar(m.present) && m.isSet:
		imitated = m.present
	default:
		imitated = g.After
	}
	m.Distinct = s.numbers.Next(imitated)
	return m
}
