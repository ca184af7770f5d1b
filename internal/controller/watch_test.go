package controller

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
)

func TestSettleTime(t *testing.T) {
	const quiet = 2 * time.Second
	now := time.Now()
	for name, tc := range map[string]struct {
		first, last time.Duration // ago
		deploying   bool
		waits       bool
	}{
		"JustWritten":     {time.Second, time.Second, false, true},
		"Quiet":           {5 * time.Second, 3 * time.Second, false, false},
		"StillDeploying":  {5 * time.Second, 3 * time.Second, true, true},
		"DeployingAlways": {20 * time.Second, 20 * time.Second, true, false},
		"NeverQuiet":      {2 * time.Minute, 0, true, false},
	} {
		w := newWatch(func() time.Time { return now })
		w.first, w.last = now.Add(-tc.first), now.Add(-tc.last)
		if got := w.settleTime(quiet, DefaultTiming(time.Now).DeployingQuiet, func() bool { return tc.deploying }); got > 0 != tc.waits {
			t.Errorf("%s: waits %s", name, got)
		}
	}
}

// The informer trims a listed Application twice, and its updates once. A difference would pass for a write of the operator.
func TestTrimTwice(t *testing.T) {
	trimmed := func(times int) map[string]any {
		a := newApplication()
		a.Object["metadata"] = map[string]any{"name": "web"}
		a.Object["spec"] = map[string]any{"source": map[string]any{"helm": map[string]any{"values": "replicas: 2"}}}
		for range times {
			if _, err := trim(a); err != nil {
				t.Fatal(err)
			}
		}
		return a.Object
	}
	if diff := cmp.Diff(trimmed(1), trimmed(2)); diff != "" {
		t.Errorf("(-once +twice):\n%s", diff)
	}
}
