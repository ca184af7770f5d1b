package plugin_test

import (
	"slices"
	"testing"
	"time"
)

// holdToRatio fails if our work takes more than a multiple of a rival's time. The two run in turns, so that a slow spell of the
// machine hits both, and the median of these pairs counts. The unit names the ratio in the report, such as x-helm.
func holdToRatio(b *testing.B, bound float64, unit string, ours, rival func() time.Duration) {
	b.Helper()
	const minPairs, minTime = 5, 10 * time.Second // Short runs vary more, so they get more pairs.
	var ratios, seconds []float64
	for b.Loop() {
		start := time.Now()
		for len(ratios) < minPairs || time.Since(start) < minTime {
			took := ours().Seconds()
			seconds = append(seconds, took)
			ratios = append(ratios, took/rival().Seconds())
		}
	}
	median := func(list []float64) float64 { return slices.Sorted(slices.Values(list))[len(list)/2] }
	b.ReportMetric(median(seconds), "s")
	b.ReportMetric(median(ratios), unit)
	if median(ratios) > bound {
		b.Errorf("it takes %.2f %s, want at most %.2f; the pairs gave %.2f", median(ratios), unit, bound, ratios)
	}
}

// cpuTimer returns a function that runs a program, and returns its CPU time.
func cpuTimer(b *testing.B, program string, args ...string) func() time.Duration {
	return func() time.Duration {
		_, took := cpuOf(b, program, args...)
		return took
	}
}

// wallTimer returns a function that does some work, and returns its time by the clock.
func wallTimer(work func()) func() time.Duration {
	return func() time.Duration {
		start := time.Now()
		work()
		return time.Since(start)
	}
}
