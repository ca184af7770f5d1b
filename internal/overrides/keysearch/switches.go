package keysearch

import (
	"context"
	"slices"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/group"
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

// findSwitches looks, for each missed goal, for a boolean such as metrics.enabled that makes the chart ignore the keys for
// the goal's field. It flips the likeliest booleans one at a time, and checks whether a marker then reaches the field.
func (s *search) findSwitches(ctx context.Context, missed []*goal) {
	missed = slices.DeleteFunc(slices.Clone(missed), func(g *goal) bool { return g.miss.Key != nil })
	isIdle := func(m *mark) bool { return !m.isWhole && !m.arrived }
	var idle []*probe
	for _, g := range missed {
		for _, p := range g.probesWith(isIdle) {
			hasSameKey := func(other *probe) bool { return slices.Equal(itempath.Key(other.at), itempath.Key(p.at)) }
			if !slices.ContainsFunc(idle, hasSameKey) {
				idle = append(idle, p)
			}
		}
	}
	marked := s.withMarks(idle)
	tried := map[string]bool{}
	for _, g := range missed {
		for _, suspect := range s.guardsOf(g, g.probesWith(isIdle)) {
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

// blame examines out, a render in which the boolean suspect is flipped. If a marker reaches a missed goal for the first
// time there, blame records suspect in the goal's miss. If suspect is normally true, blame also records the sibling keys
// whose markers did not newly arrive, as the keys that apply while it is true.
func (s *search) blame(suspect node, missed []*goal, out *output) {
	for _, g := range missed {
		arrives := func(p *probe) bool { return !p.arrived && p.arrivesIn(out.object(g.object)) }
		if g.miss.Switch != nil || !slices.ContainsFunc(g.probes, arrives) {
			continue
		}
		g.miss.Switch = suspect.key
		g.miss.IsOn = suspect.value == true
		if !g.miss.IsOn {
			continue
		}
		for _, p := range g.probes {
			key := itempath.Key(p.at)
			isBeside := len(key) > 1 && slices.Equal(key[:len(key)-1], suspect.key[:len(suspect.key)-1])
			isListed := slices.ContainsFunc(g.miss.Instead, key.HasPrefix)
			if isBeside && !isListed && !arrives(p) {
				g.miss.Instead = append(g.miss.Instead, key)
			}
		}
	}
}

// guardsOf returns the booleans of the values that a template names shortly before the fields that probes stand for. The
// likeliest come first, and there are at most maxSwitches.
func (s *search) guardsOf(g *goal, probes []*probe) (guards []node) {
	excerpts := s.textBeforeFields(g, probes)
	for _, n := range s.nodes {
		if _, isSwitch := n.value.(bool); !isSwitch {
			continue
		}
		scope, name := guard.Split(n.key)
		isInScope := func(p *probe) bool { return itempath.Key(p.at).HasPrefix(scope) }
		if slices.ContainsFunc(probes, isInScope) && strings.Contains(excerpts, "."+name) {
			guards = append(guards, n)
		}
	}
	rank := func(n node) []int {
		return []int{-affinity(itempath.Of(n.key), g.object.Name), oneIf(n.value == false), len(n.key)}
	}
	slices.SortStableFunc(guards, func(a, b node) int { return slices.Compare(rank(a), rank(b)) })
	return guards[:min(len(guards), maxSwitches)]
}

// textBeforeFields returns what the templates have just before each field that a probe stands for, such as "resources:".
func (s *search) textBeforeFields(g *goal, probes []*probe) string {
	fieldOf := func(p *probe) string { return " " + g.Path[p.depth-1].Key + ":" }
	var excerpts strings.Builder
	for _, same := range group.By(probes, fieldOf) {
		field := fieldOf(same[0])
		excerpts.WriteString(guard.Window{Before: guardDistance}.Excerpts(s.Templates(field), field))
	}
	return excerpts.String()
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
