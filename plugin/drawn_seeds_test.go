package plugin_test

import (
	"os"
	"strconv"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

// drawnSeeds returns the seeds of the repositories that a property test generates. These are the seeds below all, or below
// HIDDEN_SEEDS if that is set.
//
// With -short, it returns only a few consecutive seeds. They are the first ones, unless the hexadecimal number SEED_GROUP chooses
// another group. The gate takes that number from the commit, so that it tries all seeds over time. Many tests choose a layout by
// the remainder of the seed, so few should be a multiple of their number of layouts.
func drawnSeeds(t *testing.T, all, few int) (seeds []int) {
	t.Helper()
	first, count := 0, all
	switch {
	case os.Getenv("HIDDEN_SEEDS") != "":
		count = numberIn(t, "HIDDEN_SEEDS", 10)
	case testing.Short() && os.Getenv("SEED_GROUP") != "":
		groups := all / few
		first = numberIn(t, "SEED_GROUP", 16) % groups * few
		count = few
	case testing.Short():
		count = few
	}
	for i := range count {
		seeds = append(seeds, first+i)
	}
	return seeds
}

// numberIn returns the number in an environment variable.
func numberIn(t *testing.T, variable string, base int) int {
	t.Helper()
	number, err := strconv.ParseUint(os.Getenv(variable), base, 31)
	if err != nil {
		t.Fatalf("%s must be a whole number: %v", variable, err)
	}
	return int(number)
}

func TestDrawnSeeds(t *testing.T) {
	for name, tc := range map[string]struct {
		hiddenSeeds, group string
		wantIfShort, want  []int
	}{
		"the first group":              {wantIfShort: []int{0, 1}, want: []int{0, 1, 2, 3, 4, 5}},
		"a group beyond the last":      {group: "b", wantIfShort: []int{4, 5}, want: []int{0, 1, 2, 3, 4, 5}},
		"a number of seeds on request": {hiddenSeeds: "3", group: "b", wantIfShort: []int{0, 1, 2}, want: []int{0, 1, 2}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("HIDDEN_SEEDS", tc.hiddenSeeds)
			t.Setenv("SEED_GROUP", tc.group)
			if testing.Short() {
				tc.want = tc.wantIfShort
			}
			fixture.Same(t, "the seeds", drawnSeeds(t, 6, 2), tc.want)
		})
	}
}
