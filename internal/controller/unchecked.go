package controller

import (
	"context"
	"time"
)

// This file gets the apps going again that are held because their check could not finish.

// fetchMissing downloads the charts that held apps wait for, so that the next round finds them in the cache. A download here delays
// no commit, so it has more time than in the check.
func (r *round) fetchMissing(context.Context) error {
	if len(r.missingCharts) == 0 {
		return nil
	}
	store, err := r.chartStore()
	if err != nil {
		return err
	}
	limited, cancel := context.WithTimeout(r.interruptible, publishTime)
	defer cancel()
	for _, source := range r.missingCharts {
		_, _ = store.Locate(limited, source) // The app's finding has the cause of a failure.
	}
	return nil
}

// nextCheck returns the time until a round has to check the held apps again. It doubles while a check cannot finish.
func (r *round) nextCheck() time.Duration {
	if !r.hasUnchecked {
		r.checkRetry = 0
		return resync
	}
	r.checkRetry = longerRetry(r.checkRetry)
	return r.checkRetry
}
