package keysearch

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/mask/marker"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// markRound tests which keys reach the goals, by rendering the chart with markers. probesOf chooses the probes for each goal.
// A key can have only one shape in a render, so the probes are split into at most four batches.
func (s *search) markRound(ctx context.Context, goals []*goal, probesOf func(*goal) []*probe) {
	var batches [4][]*probe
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
		if s.isRepeated(batch) || s.sift(ctx, batch) {
			continue
		}
		// sift has split the batch, and may have separated the parts of one field, such as an image and its tag.
		// So render the accepted probes together once more.
		accepted := slices.DeleteFunc(slices.Clone(batch), func(p *probe) bool { return p.refused })
		if len(accepted) > 1 && len(accepted) < len(batch) {
			_ = s.renderMarks(ctx, accepted) // If the chart refuses them together, the halves have shown what they can.
		}
	}
}

// isRepeated reports whether an earlier render had the same markers, and so has tried each of the probes. It remembers the
// markers for the next call.
func (s *search) isRepeated(probes []*probe) bool {
	var numbers []string
	for _, p := range probes {
		numbers = append(numbers, p.Number)
	}
	slices.Sort(numbers)
	id := strings.Join(numbers, " ")
	wasRendered := s.rendered[id]
	s.rendered[id] = true
	return wasRendered && !slices.ContainsFunc(probes, func(p *probe) bool { return !p.wasTried })
}

// sift renders the chart with the markers of probes. If the chart refuses them, sift tries each half in turn, until it has
// found the single probes at fault, and marks those probes as refused. It returns false only if the first render was
// refused.
func (s *search) sift(ctx context.Context, probes []*probe) bool {
	mustStop := s.isOver() || ctx.Err() != nil
	if len(probes) == 0 || mustStop {
		return true
	}
	err := s.renderMarks(ctx, probes)
	if err == nil {
		return true
	}
	if len(probes) == 1 {
		probes[0].refused = true
		probes[0].breaksRender = !errors.Is(err, errLosesPlace)
		return false
	}
	s.sift(ctx, probes[:len(probes)/2])
	s.sift(ctx, probes[len(probes)/2:])
	return false
}

var errLosesPlace = errors.New("an object or a list item has disappeared")

// renderMarks renders the chart once with the markers of the given probes. A marker that reaches a goal's field gives that goal
// an option. It fails if the render does, or if a goal's object or list item has disappeared.
func (s *search) renderMarks(ctx context.Context, probes []*probe) error {
	out, err := s.render(ctx, s.withMarks(probes))
	if err != nil {
		return err
	}
	if slices.ContainsFunc(s.goals, func(g *goal) bool { return !g.hasPlaceIn(out.object(g.object)) }) {
		return errLosesPlace
	}
	inRender := map[*mark]bool{}
	for _, p := range probes {
		inRender[p.mark] = true
	}
	arrivals := make([][]*probe, len(s.goals))
	goalsReached := map[*mark]int{}
	for i, g := range s.goals {
		arrivals[i] = g.recordArrivals(inRender, out.object(g.object))
		for _, p := range arrivals[i] {
			goalsReached[p.mark]++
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
			if g.movesRegistry(o) {
				o.sideEffects = 0
			}
			o.replacesBlock = g.replacesBlock(o, out)
			g.options = append(g.options, o)
		}
	}
	return nil
}

// recordArrivals notes what a render with some marks shows about the goal's probes. It returns the probes whose markers are
// in the goal's field.
func (g *goal) recordArrivals(inRender map[*mark]bool, object map[string]any) (arrivals []*probe) {
	for _, p := range g.probes {
		if !inRender[p.mark] {
			continue
		}
		p.wasTried = true
		if p.arrivesIn(object) {
			p.arrived = true
			p.hasArrived = true
			arrivals = append(arrivals, p)
		}
	}
	g.sources = append(g.sources, arrivals...)
	return arrivals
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
		values.Put(marked, key, values.At(effective, key))
	}
	return values.Merge(s.Supplied, marked)
}

// arrivesIn reports whether the marker is at the goal's field in a version of the object.
func (p *probe) arrivesIn(object map[string]any) bool {
	if p.shape.isOfTexts() {
		return p.markedText(object) != ""
	}
	if p.arrivesWithOffset(object) {
		return true
	}
	change := p.goal.markerChange(p.Value) // This is the change that the marker should cause in the object.
	if p.goal.isOfScalar() {
		return slices.ContainsFunc(valuesAt(object, change.Path), func(value any) bool {
			return treediff.IsScalar(value) && p.Index(fmt.Sprint(value)) >= 0
		})
	}
	if !treediff.IsItem(change.Path) { // The marker is a new key of a map.
		return len(valuesAt(object, change.Path)) > 0
	}
	// The marker is in a new item of a list.
	return slices.ContainsFunc(valuesAt(object, parentOf(change.Path)), func(list any) bool {
		items, _ := list.([]any)
		return slices.ContainsFunc(items, func(item any) bool { return hasFields(p.withPlainMarker(item), change.After) })
	})
}

// withPlainMarker undoes what a template has done to the marker in a field of a list item. For example, a chart may
// replace the dots in a variable's name.
func (p *probe) withPlainMarker(item any) any {
	fields, _ := item.(map[string]any)
	for name, value := range fields {
		if text, isText := value.(string); isText && slices.Contains(marker.NumbersIn(text), p.Number) {
			return values.With(fields, values.PathOf(name), p.Value)
		}
	}
	return item
}
