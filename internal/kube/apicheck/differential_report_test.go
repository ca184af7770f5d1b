//go:build apiserver

package apicheck_test

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// reportTrials prints the totals, and fails the test where we are wrong. The totals count mutations, not originals.
func reportTrials(t *testing.T, seed int, trials []*trial) {
	var mutated, refused, found, falseRefusals int
	misses := map[string]int{}
	allocations := map[string]int{}
	for _, tr := range trials {
		if len(tr.faults) > 0 {
			t.Errorf("%s: %s", strings.Join(tr.faults, "; "), tr.describe())
		}
		if tr.refusal == nil && tr.refusedByUs() {
			falseRefusals++
			t.Errorf("false refusal: %s", tr.describe())
		}
		missed := tr.refusal != nil && !tr.refusedByUs() && !dependsOnCluster(tr.refusal)
		if missed {
			t.Logf("miss: %s", tr.describe())
		}
		if !tr.mutated {
			continue
		}
		mutated++
		switch {
		case tr.refusal == nil:
		case dependsOnCluster(tr.refusal):
			allocations[tr.kind()]++
		case missed:
			refused++
			misses[tr.kind()]++
		default:
			refused++
			found++
		}
	}
	t.Logf("seed %d: %d mutations, %d refused by the server, %d found, %d false refusals", seed, mutated, refused, found, falseRefusals)
	t.Logf("misses by kind: %s", listCounts(misses))
	t.Logf("counted apart, because the server could not allocate an address or a node port: %s", listCounts(allocations))
	if found*100 < refused*98 {
		t.Errorf("found %d of %d refusals, want 98 of 100", found, refused)
	}
	if refused*5 < mutated || refused*5 > mutated*4 {
		t.Errorf("the server refused %d of %d mutations, so they do not test both answers", refused, mutated)
	}
}

func listCounts(counts map[string]int) string {
	var parts []string
	for _, key := range slices.Sorted(maps.Keys(counts)) {
		parts = append(parts, fmt.Sprintf("%s %d", key, counts[key]))
	}
	return cmp.Or(strings.Join(parts, ", "), "none")
}

// describe shows the change and both answers.
func (tr *trial) describe() string {
	lines := []string{fmt.Sprintf("%s of %s", tr.way, tr.original)}
	for _, at := range values.Differences(tr.object, tr.manifest, 4) {
		lines = append(lines, fmt.Sprintf("%s: %s -> %s", at, showField(tr.object, at), showField(tr.manifest, at)))
	}
	lines = append(lines, fmt.Sprintf("server: %.500v", tr.refusal))
	for _, p := range tr.ours.Problems {
		lines = append(lines, fmt.Sprintf("ours: type %d at %s: %.300s", p.Type, p.At, p.Message))
	}
	if tr.ours.Unchecked != "" {
		lines = append(lines, "ours: not checked: "+tr.ours.Unchecked)
	}
	return strings.Join(lines, "\n")
}

func showField(object map[string]any, at values.Path) string {
	value, ok := values.Lookup(object, at)
	if !ok {
		return "absent"
	}
	return fmt.Sprintf("%.400s", encode(value))
}
