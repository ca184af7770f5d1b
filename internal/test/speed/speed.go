// Package speed compares the times of two pieces of work in a benchmark.
package speed

import (
	"cmp"
	"slices"
	"testing"
	"time"
)

// HoldToRatio fails if our work takes more than a multiple of a rival's time. The two run in turns, so that a slow spell of the
// machine hits both, and the median of these pairs counts. The unit names the ratio in the report, such as x-helm.
func HoldToRatio(b *testing.B, bound float64, unit string, ours, rival func() time.Duration) {
	b.Helper()
	const minPairs, minTime = 5, 10 * time.Second // Short runs vary more, so they get more pairs.
	var ratios, seconds []float64
	for b.Loop() {
		start := time.Now() //nolint:forbidigo // A benchmark measures real time.
		for len(ratios) < minPairs || time.Since(start) < minTime {
			took := ours().Seconds()
			seconds = append(seconds, took)
			ratios = append(ratios, took/rival().Seconds())
		}
	}
	b.ReportMetric(Median(seconds), "s")
	b.ReportMetric(Median(ratios), unit)
	if Median(ratios) > bound {
		b.Errorf("it takes %.2f %s, want at most %.2f; the pairs gave %.2f", Median(ratios), unit, bound, ratios)
	}
}

// WallTimer returns a function that does some work, and returns its time by the clock.
func WallTimer(work func()) func() time.Duration {
	return func() time.Duration {
		start := time.Now() //nolint:forbidigo // A benchmark measures real time.
		work()
		return time.Since(start)
	}
}

// Median returns the middle one of some measurements. Unlike their mean, it is not moved by a short slow spell of the machine.
func Median[T cmp.Ordered](list []T) T { return slices.Sorted(slices.Values(list))[len(list)/2] }
