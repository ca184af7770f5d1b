//go:build apiserver

package e2e

import (
	"slices"
	"testing"
	"time"
)

// The benchmarks of bin/apl-controller need an API server, but no Argo CD. Each runs once, whatever b.N is.

// BenchmarkControllerLatency measures the time from the operator's first write until git has the commit, with default
// flags, and the CPU that such a round costs. The operator changes all apps.
//
//bench:bound
func BenchmarkControllerLatency(b *testing.B) {
	const apps, trials, maxSeconds = 50, 5, 10
	f := startBench(b, apps, true)
	var seconds []float64
	cpuBefore := f.metric("process_cpu_seconds_total")
	for range trials {
		began := time.Now()
		pushed := f.change(apps)
		seconds = append(seconds, pushed.Sub(began).Seconds())
		f.settle()
	}
	slices.Sort(seconds)
	cpu := (f.metric("process_cpu_seconds_total") - cpuBefore) / trials
	report(b, map[string]float64{"s-median": seconds[trials/2], "s-longest": seconds[trials-1], "cpu-s-round": cpu})
	if seconds[trials-1] > maxSeconds {
		b.Errorf("a commit took %.1f s, want at most %d", seconds[trials-1], maxSeconds)
	}
}

// BenchmarkControllerScale measures the CPU that a change of one app costs, including the refresh. It runs without
// the webhook, whose catalog cannot hold the values of 1,000 such apps. It takes five minutes, so it runs only by its name.
func BenchmarkControllerScale(b *testing.B) {
	const trials, maxRatio = 3, 12
	cost := func(apps int) (seconds, megabytes float64) {
		f := startBench(b, apps, false)
		defer f.stop()
		before := f.metric("process_cpu_seconds_total")
		for range trials {
			f.change(1)
			megabytes = max(megabytes, f.residentMB())
			f.settle()
		}
		return (f.metric("process_cpu_seconds_total") - before) / trials, megabytes
	}
	few, _ := cost(100)
	many, megabytes := cost(1000)
	report(b, map[string]float64{"cpu-s-100": few, "cpu-s-1000": many, "x-cpu": many / few, "MB-1000": megabytes})
	if many/few > maxRatio {
		b.Errorf("1,000 apps take %.1f times the CPU of 100, want at most %d", many/few, maxRatio)
	}
}

// BenchmarkControllerMemory compares the idle controller before and after 200 rounds, each of which makes a commit.
// It asserts on the live heap: resident memory swings by 100 MB with the garbage collector's timing, and is only reported.
// It takes over ten minutes, so it runs only by its name.
func BenchmarkControllerMemory(b *testing.B) {
	const apps, warmUp, rounds, maxHeapMB, maxGrowthMB = 100, 20, 200, 50, 3
	f := startBench(b, apps, true, "--quiet-period=10ms")
	after := func(rounds int) map[string]float64 {
		for range rounds {
			f.change(1)
		}
		f.settle()
		f.awaitCollection()
		return map[string]float64{
			"MB": f.residentMB(), "MB-heap": f.metric("go_gc_heap_live_bytes") / 1e6,
			"goroutines": f.metric("go_goroutines"), "files": f.metric("process_open_fds"),
		}
	}
	first, last := after(warmUp), after(rounds)
	figures := map[string]float64{}
	for unit := range first {
		figures[unit], figures[unit+"-growth"] = last[unit], last[unit]-first[unit]
	}
	report(b, figures)
	if max(first["MB-heap"], last["MB-heap"]) > maxHeapMB || figures["MB-heap-growth"] > maxGrowthMB {
		b.Errorf("%v, then %v; want a live heap of at most %d MB that grows by at most %d", first, last, maxHeapMB, maxGrowthMB)
	}
}
