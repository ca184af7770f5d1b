package merge_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/overrides/merge"
)

func TestCatchUpWithItemsInAText(t *testing.T) {
	const old, added = "- name: A\n  value: a\n", "- name: B\n  value: b\n"
	for name, tc := range map[string]struct{ value, want string }{
		"a missing item arrives":            {value: old, want: old + added},
		"a changed item is not added again": {value: old + "- name: B\n  value: mine\n", want: old + "- name: B\n  value: mine\n"},
	} {
		t.Run(name, func(t *testing.T) {
			if got := merge.CatchUp(tc.value, old, old+added, func(merge.Addition) bool { return true }); got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}
