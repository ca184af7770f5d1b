package cluster_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
)

func TestRun(t *testing.T) {
	blocked, unfinished := errors.New("blocked"), errors.New("unfinished")
	for reason, tc := range map[string]struct {
		writes []error // what each write returns
		guard  error
		trace  string // r for a read, w for a write, d for done
		err    error
	}{
		"a read comes before each write, and last": {[]error{nil, nil}, nil, "rwdrwdr", nil},
		"a conflict is decided again":              {[]error{cluster.ErrChanged, cluster.ErrNotFound, nil}, nil, "rwrwrwdr", nil},
		"another error ends the run":               {[]error{cluster.ErrForbidden, nil}, nil, "rw", cluster.ErrForbidden},
		"a step with an error is not written":      {[]error{nil}, blocked, "r", blocked},
		"conflicts are bounded":                    {slices.Repeat([]error{cluster.ErrChanged}, 99), nil, strings.Repeat("rw", 25), cluster.ErrChanged},
		"so are writes without effect":             {make([]error, 99), nil, strings.Repeat("rwd", 25), unfinished},
	} {
		synctest.Test(t, func(t *testing.T) {
			trace, n := "", 0
			write := func(context.Context, cluster.WriteOptions) error {
				trace, n = trace+"w", n+1
				return tc.writes[n-1]
			}
			next := func(context.Context) (*cluster.Step[string], error) {
				if trace += "r"; n == len(tc.writes) {
					return nil, nil
				}
				return &cluster.Step[string]{Write: write}, tc.guard
			}
			runner := cluster.StepRunner[string]{Next: next, Done: func(cluster.Step[string]) { trace += "d" }, Unfinished: unfinished}
			if err := runner.Run(t.Context()); trace != tc.trace || !errors.Is(err, tc.err) {
				t.Errorf("%s: %s, %v", reason, trace, err)
			}
		})
	}
}
