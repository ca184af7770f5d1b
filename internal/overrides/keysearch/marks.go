package keysearch

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/redact/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// mark is a marker at one place in the values. The goals of all objects share it.
type mark struct {
	marker.Distinct
	// place is the path that gets the marker, and present the value there. isSet is false if that is empty.
	place   merge.Path
	present any
	isSet   bool

	// refused is true if the marker breaks the render, or takes a goal's object or field away.
	refused bool
	// arrived is true once the marker has reached a goal.
	arrived bool
	// wasRenderedAsValue is true once the marker was the whole value of a field, in any object.
	wasRenderedAsValue bool
	// goalsReached is the most goals that it has reached in one render.
	goalsReached int
	// isElsewhere is true if it has shown up outside the goals.
	isElsewhere bool
}

// mayBeHidden reports whether the key of m may apply to all workloads, as global.nodeSelector does. A workload's own key
// wins over such a shared key and hides its marker, so the caller tries the shared keys again without the own keys. A key
// outside of global counts as an own key if it has reached exactly one goal, or only places outside the goals. Marking a
// key of the second kind would hide that the shared key changes those places too.
func mayBeHidden(m *mark) bool {
	isOfAnother := m.isElsewhere && !m.arrived
	isOwnKey := m.goalsReached == 1 || isOfAnother
	return m.place[0].Key == "global" || !isOwnKey
}

func isAccepted(m *mark) bool { return !m.refused }

// probe is the test whether a route leads to a goal.
type probe struct {
	route
	*mark
	goal *goal
}

// probesWith returns the goal's probes for whose mark passes is true. It leaves out the probes that the chart has refused.
func (g *goal) probesWith(passes func(*mark) bool) []*probe {
	return slices.DeleteFunc(slices.Clone(g.probes), func(p *probe) bool { return p.refused || !passes(p.mark) })
}

// markerChange returns a change that puts the marker mark at the goal's field. For a scalar field, the marker replaces the
// value. For a map, the marker is a new entry. For a list, or an item that is added or removed, the marker is in a new
// item.
func (g *goal) markerChange(mark any) merge.Change {
	value := g.After
	if merge.IsAbsent(value) {
		value = g.Before
	}
	list := g.Path
	items, isList := value.([]any)
	_, isMap := value.(map[string]any)
	isAddedOrRemoved := merge.IsAbsent(g.Before) || merge.IsAbsent(g.After)
	switch {
	case isItem(g.Path) && isAddedOrRemoved:
		list = parentOf(g.Path)
	case isList && len(items) > 0:
		value = items[0]
	case isList: // The marker itself is the item.
	case isMap:
		return merge.Change{Path: slices.Concat(g.Path, merge.Path{{Key: fmt.Sprint(mark)}}), Before: merge.Absent{}, After: mark}
	default:
		return merge.Change{Path: g.Path, Before: g.Before, After: mark}
	}
	item := markedItem(value, mark)
	return merge.Change{Path: slices.Concat(list, merge.Steps([]any{item})), Before: merge.Absent{}, After: item}
}

// markedItem returns a copy of a list item with the marker in its identifying field, such as name. Without such a field, the
// first field gets the marker. An item without fields is replaced by the marker.
func markedItem(item, mark any) any {
	fields, _ := item.(map[string]any)
	if len(fields) == 0 {
		return mark
	}
	name := values.Keys(fields, nil)[0]
	stepToItem := merge.Steps([]any{item})[0]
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
	isNewItem := isItem(change.Path) && merge.IsAbsent(change.Before)
	return len(change.Path) == len(g.Path) && !isNewItem
}

// markEdit returns the edit that writes a marker at the route's key in the given values.
func (s *search) markEdit(root map[string]any, g *goal, r route, mark any) (customedit.ItemEdit, bool) {
	if r.shape == asLines { // A text of several lines gets the marker as a final comment.
		text, _ := merge.At(root, r.valuesPath).(string)
		return newText(r.valuesPath, text, fmt.Sprintf("%s\n# %s\n", strings.TrimRight(text, "\n"), mark)), true
	}
	return s.valuesEdit(root, g, r, g.markerChange(mark))
}

// placeholderMarker stands in for a marker that has not been chosen yet.
const placeholderMarker = "marker"

// addProbes adds a probe to the goal for each route that can make its change, and returns the new probes.
func (s *search) addProbes(g *goal, routes []route) (added []*probe) {
	for _, r := range routes {
		p, ok := s.probeFor(g, r)
		if !ok {
			continue
		}
		isDuplicate := slices.ContainsFunc(g.probes, func(other *probe) bool { return other.mark == p.mark })
		if !isDuplicate {
			g.probes = append(g.probes, p)
			added = append(added, p)
		}
	}
	return added
}

// probeFor returns the probe that tests whether a route leads to a goal. It reports false unless the route's key can take
// both a marker and the wanted value.
func (s *search) probeFor(g *goal, r route) (*probe, bool) {
	markerEdit, ok := s.markEdit(s.effective, g, r, placeholderMarker)
	if !ok || !s.applies(markerEdit) {
		return nil, false
	}
	wantedEdit, ok := s.valuesEdit(s.effective, g, r, g.Change)
	if !ok || !s.applies(wantedEdit) {
		return nil, false
	}
	return &probe{route: r, mark: s.sharedMark(g, r, markerEdit), goal: g}, true
}

// sharedMark returns the mark for an edit that writes a marker, and creates it on first use. Probes that put the same
// marker at the same place get the same mark.
func (s *search) sharedMark(g *goal, r route, markerEdit customedit.ItemEdit) *mark {
	change := g.markerChange(placeholderMarker)
	id := fmt.Sprint(itempath.String(markerEdit.Path), markerEdit.Operation, change.After)
	if r.shape == asYAML { // One string of YAML has several places for a marker.
		pathInString := change.Path[r.depth:]
		id += itempath.String(pathInString)
	}
	if s.marks[id] == nil {
		s.marks[id] = s.newMark(g, r, markerEdit.Path)
	}
	return s.marks[id]
}

func (s *search) applies(edit customedit.ItemEdit) bool {
	_, err := edit.Apply(s.effective)
	return err == nil
}

// newMark returns a mark for a place in the values. Its marker resembles the value there, so the chart is likely to accept it.
func (s *search) newMark(g *goal, r route, place merge.Path) *mark {
	m := &mark{place: place, present: merge.At(s.effective, place)}
	m.isSet = !isEmpty(m.present)
	var imitated any // This is the value that the marker will resemble.
	switch {
	case r.shape == asYAML && isScalar(g.Before): // The value is inside a string of YAML.
		text, _ := merge.At(s.effective, r.valuesPath).(string)
		m.isSet = strings.Contains(text, fmt.Sprint(g.Before))
		m.present = g.Before
		imitated = g.Before
	case !g.isOfScalar(), r.shape == asLines: // The marker replaces no value.
	case isScalar(m.present) && m.isSet:
		imitated = m.present
	default:
		imitated = g.After
	}
	m.Distinct = s.numbers.Next(imitated)
	return m
}

// markRound tests which keys reach the goals, by rendering the chart with markers. probesOf chooses the probes for each goal.
// A key can have only one shape in a render, so the probes are split into at most three batches.
func (s *search) markRound(ctx context.Context, goals []*goal, probesOf func(*goal) []*probe) {
	var batches [3][]*probe
	seen := map[*mark]bool{}
	shapes := map[string][]shape{}
	for _, g := range goals {
		for _, p := range probesOf(g) {
			key := itempath.String(p.valuesPath)
			if !slices.Contains(shapes[key], p.shape) {
				shapes[key] = append(shapes[key], p.shape)
			}
			batch := slices.Index(shapes[key], p.shape) // Each shape of a key goes into another batch.
			if !seen[p.mark] && batch < len(batches) {
				batches[batch] = append(batches[batch], p)
			}
			seen[p.mark] = true
		}
	}
	for _, batch := range batches {
		if s.sift(ctx, batch) {
			continue
		}
		// sift has split the batch, and may have separated the parts of one field, such as an image and its tag.
		// So render the accepted probes together once more.
		accepted := slices.DeleteFunc(slices.Clone(batch), func(p *probe) bool { return p.refused })
		if len(accepted) > 1 && len(accepted) < len(batch) {
			s.renderMarks(ctx, accepted)
		}
	}
}

// sift renders the chart with the markers of probes. If the chart refuses them, sift tries each half in turn, until it has
// found the single probes at fault, and marks those probes as refused. It returns false only if the first render was
// refused.
func (s *search) sift(ctx context.Context, probes []*probe) bool {
	mustStop := s.isOver() || ctx.Err() != nil
	if len(probes) == 0 || mustStop {
		return true
	}
	if s.renderMarks(ctx, probes) {
		return true
	}
	if len(probes) == 1 {
		probes[0].refused = true
		return false
	}
	s.sift(ctx, probes[:len(probes)/2])
	s.sift(ctx, probes[len(probes)/2:])
	return false
}

// renderMarks renders the chart once with the markers of the given probes. A marker that reaches a goal's field gives that goal
// an option. It returns false if the render fails, or if a goal's object or list item has disappeared.
func (s *search) renderMarks(ctx context.Context, probes []*probe) bool {
	out, err := s.render(ctx, s.withMarks(probes))
	losesPlace := func(g *goal) bool { return !g.hasPlaceIn(out.object(g.object)) }
	if err != nil || slices.ContainsFunc(s.goals, losesPlace) {
		return false
	}
	inRender := map[*mark]bool{}
	for _, p := range probes {
		inRender[p.mark] = true
	}
	arrivals := make([][]*probe, len(s.goals)) // For each goal, these are the probes whose markers are in its field.
	goalsReached := map[*mark]int{}
	for i, g := range s.goals {
		for _, p := range g.probes {
			if inRender[p.mark] && p.arrivesIn(out.object(g.object)) {
				arrivals[i] = append(arrivals[i], p)
				goalsReached[p.mark]++
				p.arrived = true
				p.goalsReached = max(p.goalsReached, goalsReached[p.mark])
			}
		}
	}
	// A marker that occurs more often than it has reached goals shows that its key has side effects.
	occurrences := out.countMarkers(inRender)
	for m, count := range occurrences {
		m.isElsewhere = m.isElsewhere || count > goalsReached[m]
	}
	for i, g := range s.goals {
		// Score each new option by its side effects and by the number of goals that it serves.
		for _, o := range g.optionsFor(arrivals[i], out.object(g.object)) {
			for _, step := range o.steps {
				outsideGoals := occurrences[step.mark] - goalsReached[step.mark]
				o.sideEffects += max(outsideGoals, 0)
				o.goalsReached = max(o.goalsReached, goalsReached[step.mark])
			}
			g.options = append(g.options, o)
		}
		g.sources = append(g.sources, arrivals[i]...)
	}
	return true
}

// hasPlaceIn reports whether a version of the object still has the items that lead to the field, such as its container.
func (g *goal) hasPlaceIn(object map[string]any) bool {
	path := parentOf(g.Path)
	path = path[:len(path)-len(lastKeys(path))]
	return object != nil && len(valuesAt(object, path)) > 0
}

// withMarks returns the supplied values with the markers of some probes. A list is copied whole, since Helm replaces it.
func (s *search) withMarks(probes []*probe) map[string]any {
	effective, marked := s.effective, map[string]any{}
	for _, p := range probes {
		edit, ok := s.markEdit(effective, p.goal, p.route, p.Value)
		if !ok {
			continue
		}
		edited, err := edit.Apply(effective)
		if err != nil { // Another marker has renamed the item.
			continue
		}
		effective = edited
		key := itempath.Key(edit.Path)
		values.Put(marked, key, tree.At(effective, key))
	}
	return values.Merge(s.Supplied, marked)
}

// arrivesIn reports whether the marker is at the goal's field in a version of the object.
func (p *probe) arrivesIn(object map[string]any) bool {
	change := p.goal.markerChange(p.Value) // This is the change that the marker should cause in the object.
	if p.goal.isOfScalar() {
		return slices.ContainsFunc(valuesAt(object, change.Path), func(value any) bool {
			return isScalar(value) && p.Index(fmt.Sprint(value)) >= 0
		})
	}
	if !isItem(change.Path) { // The marker is a new key of a map.
		return len(valuesAt(object, change.Path)) > 0
	}
	// The marker is in a new item of a list.
	return slices.ContainsFunc(valuesAt(object, parentOf(change.Path)), func(list any) bool {
		items, _ := list.([]any)
		return slices.ContainsFunc(items, func(item any) bool { return hasFields(item, change.After) })
	})
}
