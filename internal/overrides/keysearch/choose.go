package keysearch

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/group"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/customedit"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
)

// maxOptions limits the options that are tried for one field.
const maxOptions = 6

var errLosesFields = errors.New("it would take other fields away")

// option is a way to reach a goal.
type option struct {
	steps []step
	// sideEffects counts the places outside the goals that its markers have reached.
	sideEffects  int
	goalsReached int
	// isUntested is true if no marker has shown that it works.
	isUntested bool
}

// step is a change that is made on the route of a probe.
type step struct {
	*probe
	change merge.Change
}

// optionsFor returns the ways to set the goal's field, judging by one rendered object (tree). The given probes are those
// whose markers appear in that field.
func (g *goal) optionsFor(arrived []*probe, tree map[string]any) (options []option) {
	var parts []*probe
	marked := fmt.Sprint(merge.At(tree, g.Path))
	for _, p := range arrived {
		isWhole := slices.ContainsFunc(valuesAt(tree, g.Path), func(value any) bool { return fmt.Sprint(value) == p.Text() })
		setsFieldAlone := isWhole || !g.isOfScalar() || p.shape == asLines
		if setsFieldAlone {
			options = append(options, option{steps: []step{{probe: p, change: g.Change}}})
		} else {
			parts = append(parts, p)
		}
	}
	if len(parts) == 0 || merge.IsAbsent(g.After) {
		return options
	}
	// Keys that each hold a piece of the field, such as an image's repository and tag, form one option together.
	if steps := g.stepsForParts(parts, marked); len(steps) > 0 {
		options = append(options, option{steps: steps})
	}
	return options
}

// addUntestedOptions adds an option for each key that a marker cannot test: either the chart has refused the marker, or
// the field is a boolean, whose key a template may check without printing it.
func (g *goal) addUntestedOptions() {
	_, wasBoolean := g.Before.(bool)
	_, becomesBoolean := g.After.(bool)
	isBoolean := wasBoolean || becomesBoolean
	for _, p := range g.probes {
		mayBeCondition := isBoolean && !p.wasRenderedAsValue
		if p.refused || mayBeCondition {
			g.options = append(g.options, option{steps: []step{{probe: p, change: g.Change}}, isUntested: true})
		}
	}
}

// keepBestOptions sorts the goal's options, best first, drops duplicates, and keeps at most maxOptions.
func (g *goal) keepBestOptions() {
	slices.SortStableFunc(g.options, func(a, b option) int { return slices.Compare(g.rank(a), g.rank(b)) })
	var distinct []option
	for _, duplicates := range group.By(g.options, option.id) {
		distinct = append(distinct, duplicates[0])
	}
	g.options = distinct[:min(len(distinct), maxOptions)]
}

// rank returns the sort key of an option, most important criterion first. A lower rank is better.
func (g *goal) rank(o option) []int {
	const tested, untested = 0, 1
	if o.isUntested {
		nameMatch := affinity(o.steps[0].valuesPath, g.object.Name)
		return []int{untested, -nameMatch}
	}
	editsSetKey := slices.ContainsFunc(o.steps, func(s step) bool { return s.isSet })
	return []int{tested, o.sideEffects, -o.goalsReached, len(o.steps), oneIf(!editsSetKey)}
}

// id returns a text that is equal for two options that write the same values at the same places.
func (o option) id() (id string) {
	for _, s := range o.steps {
		id += fmt.Sprint(s.Number, s.change.After) // Number identifies the marker, and so its place.
	}
	return id
}

func oneIf(condition bool) int {
	if condition {
		return 1
	}
	return 0
}

// plan is a list of edits that a render has shown to reach some goals.
type plan struct {
	edits  []customedit.ItemEdit
	tree   map[string]any // It holds the effective values with the edits.
	goals  []*goal
	output *output // It is nil before the first render.
}

// choose returns a plan with the edits for each object whose goals can all be reached. It sets the miss of each goal that
// it finds unreachable, and leaves that goal's whole object out of the plan.
func (s *search) choose(ctx context.Context) plan {
	var objects [][]*goal // Each entry holds the goals of one object.
	for _, goals := range group.By(s.goals, func(g *goal) string { return g.object.String() }) {
		for _, g := range goals {
			if lacksOption(g) {
				g.miss = &Miss{Object: g.object, Field: g.Path}
			}
		}
		if !slices.ContainsFunc(goals, lacksOption) {
			objects = append(objects, goals)
		}
	}
	chosen := plan{tree: s.effective}
	if all := slices.Concat(objects...); len(all) > 1 { // Shortcut: one render tests the best options of all goals.
		if best, works := s.tryBestOptions(ctx, all); works {
			return best
		}
	}
	for _, goals := range objects {
		extended, reachesAll := chosen, true
		for _, g := range goals {
			extended = s.reach(ctx, extended, g)
			reachesAll = reachesAll && g.miss == nil
		}
		if reachesAll {
			chosen = extended
		}
	}
	return chosen
}

// tryBestOptions returns the plan with the first option of each goal. It reports whether that reaches all goals, and loses
// no other field.
func (s *search) tryBestOptions(ctx context.Context, goals []*goal) (best plan, works bool) {
	best = plan{tree: s.effective}
	for _, g := range goals {
		best = s.with(best, g, g.options[0].steps)
	}
	best, err := s.prove(ctx, best)
	if err != nil {
		return best, false
	}
	losesFields := func(g *goal) bool { return len(g.restoringSteps(g.options[0], best.output)) > 0 }
	return best, !slices.ContainsFunc(goals, losesFields)
}

// reach extends the plan p with the first option that works for the goal g. If no option works, it sets g.miss and returns
// p unchanged.
func (s *search) reach(ctx context.Context, p plan, g *goal) plan {
	holdsAlready := p.output != nil && g.isMetBy(p.output.object(g.object))
	// An earlier edit of the plan may have set this field too. Then the goal needs no edit of its own.
	if holdsAlready && len(g.restoringSteps(g.options[0], p.output)) == 0 {
		return s.with(p, g, nil)
	}
	miss := &Miss{Object: g.object, Field: g.Path}
	for _, o := range g.options {
		extended, err := s.try(ctx, p, g, o)
		if err == nil {
			return extended
		}
		// Report the first tested option that fails.
		if miss.Key == nil && !o.isUntested {
			miss.Key = o.steps[0].place
			miss.Err = err
		}
	}
	// A miss with a key already means that the value is not as wanted, so this error would add nothing.
	if errors.Is(miss.Err, errNotAsWanted) {
		miss.Err = nil
	}
	g.miss = miss
	return p
}

// try adds an option to a plan. Setting a key can take away fields that the object had from a default or a global. The
// plan then sets the lost fields at that key too.
func (s *search) try(ctx context.Context, p plan, g *goal, o option) (plan, error) {
	p, err := s.prove(ctx, s.with(p, g, o.steps))
	if err != nil {
		return p, err
	}
	lost := g.restoringSteps(o, p.output)
	if len(lost) == 0 {
		return p, nil
	}
	if slices.ContainsFunc(lost, func(s step) bool { return g.isMasked(s.change) }) {
		return p, errLosesFields
	}
	p, err = s.prove(ctx, s.with(p, g, lost))
	if err == nil && len(g.restoringSteps(o, p.output)) > 0 {
		err = errLosesFields
	}
	return p, err
}

// restoringSteps returns the steps that restore the fields that an option has removed by accident. For example, setting
// resources.limits can drop the default resources.requests.
func (g *goal) restoringSteps(o option, renderWithOption *output) (steps []step) {
	p := o.steps[0].probe
	controlledByKey := g.Path[:p.depth]
	rendered := renderWithOption.object(g.object)
	for _, c := range changesBetween(rendered, g.objectAfter) {
		isMissingInRender := merge.IsAbsent(c.Before)
		if isMissingInRender && isBelow(c.Path, controlledByKey) && g.hadOriginally(c) {
			steps = append(steps, step{probe: p, change: c})
		}
	}
	return steps
}

// hadOriginally reports whether the object, before any edit, had the field or list item that a change adds.
func (g *goal) hadOriginally(c merge.Change) bool {
	if endsInIndex(c.Path) { // Indexes can shift, so look for the item anywhere in the list.
		items, _ := merge.At(g.objectBefore, parentOf(c.Path)).([]any)
		return count(items, c.After) > 0
	}
	return !isEmpty(merge.At(g.objectBefore, c.Path))
}

// with returns a copy of p to which it has added the goal g and the edits for steps. It skips a step that cannot be
// applied, or that changes nothing because the plan has made it already.
func (s *search) with(p plan, g *goal, steps []step) plan {
	p.goals = append(slices.Clip(p.goals), g)
	for _, next := range steps {
		edit, ok := s.valuesEdit(p.tree, g, next.route, next.change)
		if !ok {
			continue
		}
		edited, err := edit.Apply(p.tree)
		key := itempath.Of(itempath.Key(edit.Path)) // This is the path up to its first list item.
		if err != nil || merge.Changes(merge.At(p.tree, key), merge.At(edited, key)) == nil {
			continue
		}
		p.tree = edited
		p.edits = withEdit(p.edits, edit)
	}
	return p
}

// withEdit returns edits with edit appended. There is one exception: if edit is a Replace, and an earlier Set or Replace
// has the same path, that earlier edit takes the new value and nothing is appended.
func withEdit(edits []customedit.ItemEdit, edit customedit.ItemEdit) []customedit.ItemEdit {
	i := slices.IndexFunc(edits, func(other customedit.ItemEdit) bool {
		isWhole := other.Operation == customedit.Set || other.Operation == customedit.Replace
		return isWhole && itempath.String(other.Path) == itempath.String(edit.Path)
	})
	if i < 0 || edit.Operation != customedit.Replace {
		return append(slices.Clip(edits), edit)
	}
	edits = slices.Clone(edits)
	edits[i].Value = edit.Value
	return edits
}

var errNotAsWanted = errors.New("the field is not as wanted")

// prove renders a plan, and returns an error unless all its goals hold.
func (s *search) prove(ctx context.Context, p plan) (plan, error) {
	supplied, err := s.Edited(ctx, p.edits)
	if err != nil {
		return p, err
	}
	p.output, err = s.render(ctx, supplied)
	if err != nil {
		return p, err
	}
	if slices.ContainsFunc(p.goals, func(g *goal) bool { return !g.isMetBy(p.output.object(g.object)) }) {
		return p, errNotAsWanted
	}
	return p, nil
}
