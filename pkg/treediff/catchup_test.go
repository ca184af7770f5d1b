package treediff_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

func TestCatchUpWithItemsInAText(t *testing.T) {
	const old, added = "- name: A\n  value: a\n", "- name: B\n  value: b\n"
	for name, tc := range map[string]struct{ value, dropped, want string }{
		"a missing item arrives":                    {value: old, want: old + added},
		"a changed item is not added again":         {value: old + "- name: B\n  value: mine\n", want: old + "- name: B\n  value: mine\n"},
		"an item arrives in place of a removed one": {value: old, dropped: "- name: C\n  value: c\n", want: old + added},
	} {
		t.Run(name, func(t *testing.T) {
			if got := treediff.CatchUp(tc.value, old+tc.dropped, old+added, func(treediff.Addition) bool { return true }); got != tc.want {
				t.Errorf("got %q, want %q", got, tc.want)
			}
		})
	}
}
