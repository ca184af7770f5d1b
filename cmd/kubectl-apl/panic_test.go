package main

import (
	"regexp"
	"strings"
	"sync"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
	"github.com/kubectl-apl/kubectl-apl/internal/lib/limit"
	"github.com/kubectl-apl/kubectl-apl/plugin"
)

func second(items []int) int { return items[1] }

func TestPanicEndsInOneSentence(t *testing.T) {
	const outOfRange = `14 \(index out of range \[1\] with length 0\)`
	fails := func() int { return second(nil) }
	inLoop := func(run func() int) int {
		_ = concurrent.Each(t.Context(), []int{1, 2}, func(int, int) { run() })
		return 0
	}
	cancellable := func() int {
		code, _ := limit.Cancellable(t.Context(), func() (int, error) { return fails(), nil })
		return code
	}
	for name, test := range map[string]struct {
		run  func() int
		want string
	}{
		"in the command":         {fails, outOfRange},
		"in the parallel loop":   {func() int { return inLoop(fails) }, outOfRange},
		"two goroutines down":    {func() int { return inLoop(cancellable) }, outOfRange},
		"in a cached value":      {sync.OnceValue(fails), outOfRange},
		"in a library, own text": {func() int { return len(strings.Repeat("a", second([]int{0, -1}))) }, `\d+ \(a panic\)`},
	} {
		var said strings.Builder
		code := withoutStackTrace(&said, test.run)
		sentence := regexp.MustCompile(`\Aerror: .* at cmd/kubectl-apl/panic_test.go:` + test.want + `; .*\n\z`)
		if code != plugin.ExitFailed || !sentence.MatchString(said.String()) {
			t.Errorf("%s: exit %d: %s", name, code, &said)
		}
	}
}
