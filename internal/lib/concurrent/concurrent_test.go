package concurrent_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
)

//test:race
func TestCacheComputesOnce(t *testing.T) {
	var cache concurrent.Cache[int, int]
	var computed atomic.Int32
	got := make([]int, 100)
	err := concurrent.Each(t.Context(), got, func(i, _ int) {
		got[i] = cache.Get(i%2, func() int {
			computed.Add(1)
			return i % 2
		})
	})
	if err != nil || computed.Load() != 2 || got[98] != 0 || got[99] != 1 {
		t.Errorf("got %v after %d computations, %v", got, computed.Load(), err)
	}
}

func TestEachStopsWithItsContext(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := concurrent.Each(ctx, []int{1}, func(int, int) { t.Error("it was called") }); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}
