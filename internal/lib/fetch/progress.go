package fetch

import (
	"fmt"
	"slices"
	"sync"
)

// activity holds the downloads that are under way.
type activity struct {
	mu       sync.Mutex
	subjects []string // the oldest first
	done     int
	stop     func()
}

// begin records a download until the returned function is called.
func (a *activity) begin(subject string, show func(string) func()) (end func()) {
	if show == nil {
		return func() {}
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.subjects = append(a.subjects, subject)
	if len(a.subjects) == 1 {
		a.showOldest(show)
	}
	return func() {
		a.mu.Lock()
		defer a.mu.Unlock()
		i := slices.Index(a.subjects, subject)
		a.subjects = slices.Delete(a.subjects, i, i+1)
		a.done++
		a.stop()
		if len(a.subjects) > 0 {
			a.showOldest(show)
		}
	}
}

// showOldest names the download that has been awaited longest.
func (a *activity) showOldest(show func(string) func()) {
	a.stop = show(fmt.Sprintf("fetching (%d done) %s", a.done, a.subjects[0]))
}
