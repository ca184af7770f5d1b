package keysearch

import (
	"context"
	"slices"

	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// maxSwitches limits the switches that are tried for one field.
const maxSwitches = 4

// findSwitches explains missed goals. A boolean such as metrics.enabled can make the chart ignore the right key.
// findSwitches flips the likeliest booleans one at a time, and checks whether a marker then reaches the field.
func (s *search) findSwitches(ctx context.Context, missed []*goal) {
	// A miss with a key has its explanation already.
	missed = slices.DeleteFunc(slices.Clone(missed), func(g *goal) bool { return g.miss.Key != nil })
	// The chart ignores a key if its marker was neither printed as a value nor seen at a wanted field.
	isIgnored := func(m *mark) bool { return !m.wasRenderedAsValue && !m.arrived }
	// Collect one probe for each ignored key.
	var ignored []*probe
	for _, g := range missed {
		for _, p := range g.probesWith(isIgnored) {
			hasSameKey := func(other *probe) bool {
				return slices.Equal(itempath.Key(other.valuesPath), itempath.Key(p.valuesPath))
			}
			if !slices.ContainsFunc(ignored, hasSameKey) {
				ignored = append(ignored, p)
			}
		}
	}
	if ignored == nil {
		return
	}
	marked := s.withMarks(ignored)
	tried := map[string]bool{}
	for _, g := range missed {
		for _, suspect := range s.guardsOf(g) {
			if g.miss.Switch != nil || tried[suspect.key.String()] {
				continue
			}
			tried[suspect.key.String()] = true
			opposite := suspect.value != true
			out, err := s.render(ctx, values.With(marked, suspect.key, opposite))
			if err == nil {
				s.blame(suspect, missed, out)
			}
		}
	}
}

// blame records the suspected boolean as the cause of each miss that it explains. It gets a render with that boolean flipped.
// A miss is explained if a marker reaches its field only in this render.
func (s *search) blame(suspect node, missed []*goal, out *output) {
	for _, g := range missed {
		newlyArrives := func(p *probe) bool { return !p.arrived && p.arrivesIn(out.object(g.object)) }
		if g.miss.Switch != nil || !slices.ContainsFunc(g.probes, newlyArrives) {
			continue
		}
		g.miss.Switch = suspect.key
		g.miss.IsOn = suspect.value == true
		if !g.miss.IsOn {
			continue
		}
		// Suggest the keys to use while the boolean stays on. They are its siblings, except those that need it off.
		for _, p := range g.probes {
			key := itempath.Key(p.valuesPath)
			isSibling := len(key) > 1 && slices.Equal(key[:len(key)-1], suspect.key[:len(suspect.key)-1])
			// The key is listed if Instead has it, or one of its parents.
			isListed := slices.ContainsFunc(g.miss.Instead, key.HasPrefix)
			if isSibling && !isListed && !newlyArrives(p) {
				g.miss.Instead = append(g.miss.Instead, key)
			}
		}
	}
}

// guardsOf returns the booleans that the template tests at the goal's field or around it, the nearest first. A key that the
// values lack counts as one that is off, if it is named like a switch. There are at most maxSwitches.
func (s *search) guardsOf(g *goal) (guards []node) {
	for _, tested := range g.read.Tested {
		guard := node{key: itempath.Key(tested.Path), value: treediff.At(s.effective, tested.Path)}
		_, isSwitch := guard.value.(bool)
		isUnsetSwitch := treediff.IsAbsent(guard.value) && fitting("enabled")(guard.name())
		isListed := slices.ContainsFunc(guards, func(other node) bool { return slices.Equal(other.key, guard.key) })
		isNew := len(guard.key) == len(tested.Path) && !isListed // A key in a list has a longer path.
		if isNew && (isSwitch || isUnsetSwitch) {
			guards = append(guards, guard)
		}
	}
	return guards[:min(len(guards), maxSwitches)]
}

// affinity scores how well a key matches the name of an object. It adds up the lengths of the parent keys that occur in
// name, ignoring case and separators. For example, repoServer.replicas scores 10 for app-repo-server.
func affinity(key treediff.Path, name string) (letters int) {
	for _, step := range parentOf(key) {
		if step.Key != "" && mentionsKey(name, values.Path{{Key: step.Key}}) {
			letters += len(step.Key)
		}
	}
	return letters
}
