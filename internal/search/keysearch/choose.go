package keysearch

import (
	"context"
	"errors"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/search/valuesedit"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

var errLosesFields = errors.New("it would remove other fields")

// plan is a list of edits that a render has shown to reach some goals.
type plan struct {
	edits []valuesedit.ItemEdit
	tree  map[string]any // It holds the effective values with the edits.
	goals []*goal
	// output and supplied belong to its last render. They are nil before the first.
	output   *output
	supplied map[string]any
}

// choose returns a plan with the edits for each object whose goals can all be reached. It sets the miss of each goal that
// it finds unreachable, and leaves that goal's whole object out of the plan. In a bulk search, it leaves out only the goal.
func (s *search) choose(ctx context.Context) plan {
	units := group.By(s.goals, func(g *goal) string { return g.object.String() }) // Each is reached wholly or not at all.
	if s.Bulk != nil {
		units = slices.Collect(slices.Chunk(s.goals, 1))
	}
	hasOptions := func(goals []*goal) bool { return !slices.ContainsFunc(goals, lacksOption) }
	chosen := plan{tree: s.effective}
	if easy := slices.Concat(group.Where(units, hasOptions)...); len(easy) > 1 { // One render tests the best options of all.
		if best, works := s.tryBestOptions(ctx, easy); works {
			chosen = best
			units = slices.DeleteFunc(units, hasOptions)
		}
	}
	for _, goals := range units {
		if extended, reachesAll := s.reachAll(ctx, chosen, goals); reachesAll {
			chosen = extended
		}
	}
	return chosen
}

// reachAll extends a plan by some goals, and reports whether it has reached them all. As long as it reaches some of them, it
// searches again for the others, on top of the edits so far.
func (s *search) reachAll(ctx context.Context, p plan, goals []*goal) (plan, bool) {
	for {
		for _, g := range goals {
			p = s.reach(ctx, p, g)
		}
		missed := group.Where(goals, func(g *goal) bool { return g.miss != nil })
		if len(missed) == 0 || len(missed) == len(goals) {
			return p, len(missed) == 0
		}
		// A later edit may have done the work of an earlier goal, as when a volume's new source removes its old one.
		s.exploreOnTopOf(ctx, p, group.Where(missed, func(g *goal) bool { return !p.reaches(g) }))
		goals = missed
	}
}

// reaches reports whether the edits of the plan give a goal its field, and lose no other field beside it.
func (p plan) reaches(g *goal) bool {
	if p.output == nil || !g.isMetBy(p.output.object(g.object)) {
		return false
	}
	return lacksOption(g) || len(g.restoringSteps(g.options[0], p.output)) == 0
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
	g.miss = nil
	if p.reaches(g) { // An earlier edit of the plan has set this field too.
		return s.with(p, g, nil)
	}
	miss := &Miss{Object: g.object, Field: g.Path}
	for _, o := range g.options {
		extended, err := s.try(ctx, p, g, o)
		if err == nil {
			return extended
		}
		isGuarded := g.isSetBy(o) && errors.Is(err, chart.ErrRender)
		if isGuarded || (miss.Key == nil && g.explainsMiss(o, err)) {
			miss.Key = o.steps[0].shownKey()
			miss.Err = err
		}
		if isGuarded { // The chart guards this field, so no other key may go around that.
			break
		}
	}
	if miss.Key == nil && g.valueTemplate != nil {
		miss.Key = g.valueTemplate.shownKey()
		miss.Err = ErrTemplate
	}
	// A miss with a key already means that the value is not as wanted, so this error would add nothing.
	if errors.Is(miss.Err, errNotAsWanted) {
		miss.Err = nil
	}
	g.miss = miss
	return p
}

// explainsMiss reports whether the failure of an option says why the goal is missed. If no marker has tested the option, the
// chart must have refused it, and the template must read its key for this very field.
func (g *goal) explainsMiss(o option, err error) bool {
	if errors.Is(err, errStopped) {
		return false
	}
	first := o.steps[0]
	isForField := first.depth == len(g.Path) || first.isInUse || g.fitsByName(first.valuesPath, first.depth)
	isRefused := first.isRead && isForField && !errors.Is(err, errNotAsWanted)
	return !o.isUntested || isRefused
}

// try adds an option to a plan. Setting a key can take away fields that the object had from a default or a global. The
// plan then sets the lost fields at that key too.
func (s *search) try(ctx context.Context, p plan, g *goal, o option) (plan, error) {
	earlier := p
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
	restored := s.with(p, g, lost)
	if treediff.IsItem(g.Path) && treediff.IsAbsent(g.Before) { // A new item comes after the copied ones, which it can refer to.
		restored = s.with(earlier, g, slices.Concat(lost, o.steps))
	}
	p, err = s.prove(ctx, restored)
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
	for _, c := range withSplitMaps(treediff.Changes(rendered, g.objectAfter)) {
		isMissingInRender := treediff.IsAbsent(c.Before) && !values.IsEmpty(c.After) // An empty map equals a missing one.
		if isMissingInRender && isBelow(c.Path, controlledByKey) && g.hadOriginally(c) {
			steps = append(steps, step{probe: p, change: c})
		}
	}
	return steps
}

// hadOriginally reports whether the object, before any edit, had the field or list item that a change adds.
func (g *goal) hadOriginally(c treediff.Change) bool {
	if endsInIndex(c.Path) { // Indexes can shift, so look for the item anywhere in the list.
		items, _ := treediff.At(g.objectBefore, parentOf(c.Path)).([]any)
		return count(items, c.After) > 0
	}
	return !isEmpty(treediff.At(g.objectBefore, c.Path))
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
		if err != nil || treediff.Changes(treediff.At(p.tree, key), treediff.At(edited, key)) == nil {
			continue
		}
		p.tree = edited
		p.edits = withEdit(p.edits, edit)
	}
	return p
}

// withEdit returns edits with edit appended. There is one exception: if edit is a Replace, and an earlier Set or Replace
// has the same path, that earlier edit takes the new value and nothing is appended.
func withEdit(edits []valuesedit.ItemEdit, edit valuesedit.ItemEdit) []valuesedit.ItemEdit {
	i := slices.IndexFunc(edits, func(other valuesedit.ItemEdit) bool {
		isWhole := other.Operation == valuesedit.Set || other.Operation == valuesedit.Replace
		return isWhole && itempath.String(other.Path) == itempath.String(edit.Path)
	})
	if i < 0 || edit.Operation != valuesedit.Replace {
		return append(slices.Clip(edits), edit)
	}
	edits = slices.Clone(edits)
	edits[i].Value = edit.Value
	return edits
}

var errNotAsWanted = errors.New("the field does not get the requested value")

// prove renders a plan, and returns an error unless all its goals hold.
func (s *search) prove(ctx context.Context, p plan) (plan, error) {
	trial, err := s.Edited(ctx, p.edits)
	if err != nil {
		return p, err
	}
	p.supplied = trial.Supplied
	p.output, err = s.renderTrial(ctx, trial)
	if err != nil {
		return p, err
	}
	if slices.ContainsFunc(p.goals, func(g *goal) bool { return !g.isMetBy(p.output.object(g.object)) }) {
		return p, errNotAsWanted
	}
	for _, goals := range group.By(p.goals, func(g *goal) manifest.ID { return g.object }) {
		if err := workload.CheckVariableOrder(goals[0].objectBefore, p.output.object(goals[0].object)); err != nil {
			return p, err
		}
	}
	if s.Bulk != nil {
		return p, p.output.check(s.Bulk.Check)
	}
	return p, nil
}
