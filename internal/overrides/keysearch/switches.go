package keysearch

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/helm/guard"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
	"github.com/kubectl-apl/kubectl-apl/internal/tree"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	// maxSwitches limits the switches that are tried for one field.
	maxSwitches = 4
	// guardDistance is how many bytes before a field a template may test the switch that guards it.
	guardDistance = 300
)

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
	marked := s.withMarks(ignored)
	tried := map[string]bool{}
	for _, g := range missed {
		for _, suspect := range s.guardsOf(g, g.probesWith(isIgnored)) {
			if g.miss.Switch != nil || tried[suspect.key.String()] {
				continue
			}
			tried[suspect.key.String()] = true
			opposite := suspect.value == false
			out, err := s.render(ctx, tree.With(marked, suspect.key, opposite))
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

// guardsOf returns the booleans that may switch the probed fields on or off. A boolean counts if a template names it shortly
// before such a field. The likeliest come first, and there are at most maxSwitches.
func (s *search) guardsOf(g *goal, probes []*probe) (guards []node) {
	excerpts := s.textBeforeFields(g, probes)
	for _, n := range s.nodes {
		if _, isSwitch := n.value.(bool); !isSwitch {
			continue
		}
		scope, name := guard.Split(n.key)
		isInScope := func(p *probe) bool { return itempath.Key(p.valuesPath).HasPrefix(scope) }
		if slices.ContainsFunc(probes, isInScope) && strings.Contains(excerpts, "."+name) {
			guards = append(guards, n)
		}
	}
	rank := func(n node) []int {
		nameMatch := affinity(itempath.Of(n.key), g.object.Name)
		isOff := n.value == false
		return []int{-nameMatch, oneIf(isOff), len(n.key)} // The lowest comes first.
	}
	slices.SortStableFunc(guards, func(a, b node) int { return slices.Compare(rank(a), rank(b)) })
	return guards[:min(len(guards), maxSwitches)]
}

// textBeforeFields returns the template text that precedes the probed fields. For a probe of the field resources, that is the
// text just before each " resources:" in the templates.
func (s *search) textBeforeFields(g *goal, probes []*probe) string {
	window := guard.Window{Before: guardDistance}
	var excerpts strings.Builder
	for _, name := range g.fieldNames(probes) {
		label := " " + name + ":"
		templates := s.Templates(label)
		excerpts.WriteString(window.Excerpts(templates, label))
	}
	return excerpts.String()
}

// fieldNames returns the names of the object's fields that the keys of the probes stand for, each once. For the goal
// resources.limits.cpu and the key server.resources, the name is resources.
func (g *goal) fieldNames(probes []*probe) (names []string) {
	for _, p := range probes {
		field := g.Path[:p.depth]
		name := field[len(field)-1].Key
		if !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

// affinity scores how well a key matches the name of an object. It adds up the lengths of the parent keys that occur in
// name, ignoring case and separators. For example, repoServer.replicas scores 10 for app-repo-server.
func affinity(key merge.Path, name string) (letters int) {
	for _, step := range parentOf(key) {
		if step.Key != "" && mentionsKey(name, values.Path{{Key: step.Key}}) {
			letters += len(step.Key)
		}
	}
	return letters
}
