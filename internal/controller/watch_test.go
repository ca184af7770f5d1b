package controller

import (
	"testing"
	"time"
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
