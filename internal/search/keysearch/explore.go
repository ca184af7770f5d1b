package keysearch

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/group"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

// explore finds the options of each goal. It tries the keys that the template reads at the field. Only the goals that then
// lack a good option get the keys that fit by name or by value, since a template can compute a key where no walk sees it.
func (s *search) explore(ctx context.Context) {
	for _, g := range s.goals {
		s.readTemplate(ctx, g)
		s.addProbes(g, s.routesByTemplate(g))
	}
	s.test(ctx, s.goals)
	s.markRound(ctx, s.goals, (*goal).hiddenRegistries)

	unsolved := s.open(func(g *goal) bool { return lacksGoodOption(g) && g.guardedSources() == nil })
	for _, g := range unsolved {
		s.addProbes(g, s.guessedRoutes(g))
	}
	s.test(ctx, unsolved)

	s.markRound(ctx, s.open(lacksOption), s.addProbesInOtherShapes)
	for _, g := range s.goals {
		g.addUntestedOptions()
	}
	s.limitOptionsOfTemplates(ctx)
	for _, g := range s.goals {
		g.keepBestOptions()
	}
}

// exploreOnTopOf finds new options for some goals, with the edits of a plan in place. One key can switch the next on, as a
// Service's type does with its source ranges.
func (s *search) exploreOnTopOf(ctx context.Context, p plan, goals []*goal) {
	for _, g := range goals {
		g.probes = nil
		g.sources = nil
		g.templates = nil
		g.valueTemplate = nil
		g.options = nil
	}
	onTop := *s
	onTop.Supplied = p.supplied
	onTop.goals = goals
	onTop.startFrom(p.tree)
	onTop.explore(ctx)
	s.renders = onTop.renders
	s.numbers = onTop.numbers
}

// test renders the chart with the markers of the goals' probes. For a field that has a value, the keys that are set come
// first, because the marker of an unset key can hide theirs. Each later round leaves out markers that have arrived, to
// show the ones that they have hidden.
func (s *search) test(ctx context.Context, goals []*goal) {
	s.markRound(ctx, goals, func(g *goal) []*probe {
		first := group.Where(g.waitingProbes(), func(p *probe) bool { return p.isSet || !treediff.IsScalar(g.Before) })
		return g.withParts(first, isPart)
	})
	for _, staysMarked := range []func(*probe) bool{isPart, isPart, isOwnPart, isOwnPart} {
		s.markRound(ctx, group.Where(goals, (*goal).mayGain), func(g *goal) []*probe { return g.withParts(g.waitingProbes(), staysMarked) })
	}
	// The own key of each workload is a waiting probe of all the others, and so goes on hiding a default that they share.
	s.markRound(ctx, group.Where(goals, (*goal).mayGain), func(g *goal) []*probe {
		around := treediff.At(g.objectBefore, parentOf(g.Path))
		return group.Where(g.waitingProbes(), func(p *probe) bool {
			mayBeDefault := !p.arrived || sharesContent(treediff.At(s.effective, p.valuesPath), around)
			return mayBeDefault && p.sharedBy > 1 && p.isRead
		})
	})
}

// isPart reports whether a key that has reached a field is a part of it today. Any other may hide a key, as a digest hides the tag.
func isPart(p *probe) bool { return p.isSet || p.standsForDefault }

// isOwnPart is like isPart, but leaves out an unset key that other fields share, since it may hide the field's own.
func isOwnPart(p *probe) bool { return p.isSet || (p.standsForDefault && !p.isElsewhere) }

// withParts returns the waiting probes, and those of the keys that have reached the goal's scalar and pass a test. Only a
// render with all parts of a field, such as an image, shows how they make it up. It returns nil if no probe is waiting.
func (g *goal) withParts(waiting []*probe, staysMarked func(*probe) bool) []*probe {
	if len(waiting) == 0 || !treediff.IsScalar(g.Before) {
		return waiting
	}
	return append(waiting, group.Where(g.probes, func(p *probe) bool { return p.hasArrived && !p.refused && staysMarked(p) })...)
}

// waitingProbes returns the probes that no render has had, and the probes whose marker another one may have hidden.
func (g *goal) waitingProbes() []*probe {
	return group.Where(g.probes, func(p *probe) bool {
		// A guessed key that has reached another goal belongs to that goal. A key that the template reads may be shared.
		belongsElsewhere := p.isElsewhere || (p.arrived && !p.isRead)
		mayBeHidden := len(g.sources) > 0 && !p.hasArrived && !belongsElsewhere
		return !p.refused && (!p.wasTried || mayBeHidden)
	})
}

// mayGain reports whether a waiting probe could give the goal a better option than it has.
func (g *goal) mayGain() bool {
	if lacksGoodOption(g) {
		return true
	}
	best := g.bestOption()
	if g.tierOf(best) == setsItToday {
		return false
	}
	return slices.ContainsFunc(g.waitingProbes(), func(p *probe) bool {
		isNearer := slices.Compare(p.distance(), best.steps[0].distance()) < 0
		mayBePart := treediff.IsScalar(g.Before) && p.isRead && p.depth == len(g.Path)
		return p.sharedBy > best.goalsReached || isNearer || mayBePart
	})
}

// guardedSources returns the keys that set the goal's field today, although the chart refuses their markers. The template
// prints each of them in the field, and the field has its value. It returns nil if there is none.
func (g *goal) guardedSources() []*probe {
	sources := group.Where(g.probes, func(p *probe) bool { return p.breaksRender && p.isRead && p.isSet })
	if len(sources) == 0 || !treediff.IsScalar(g.Before) {
		return nil
	}
	return sources
}

// open returns the goals for which isOpen is true.
func (s *search) open(isOpen func(*goal) bool) []*goal { return group.Where(s.goals, isOpen) }

func lacksOption(g *goal) bool { return len(g.options) == 0 }

// lacksGoodOption reports whether the goal's best option, if it has one, changes other fields or replaces a block. The key
// that sets the field today is always good.
func lacksGoodOption(g *goal) bool {
	if lacksOption(g) {
		return true
	}
	best := g.bestOption()
	isExact := best.sideEffects == 0 && !best.replacesBlock
	return !isExact && g.tierOf(best) != setsItToday
}
