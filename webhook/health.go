package webhook

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
)

// serveHealth serves /healthz, which always succeeds, and /readyz, which fails with a reason until the server is ready.
func (s *server) serveHealth(ctx context.Context) error {
	var mu sync.Mutex
	last := errors.New("starting")
	mux := http.NewServeMux()
	mux.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { fmt.Fprintln(w, "ok") })
	mux.HandleFunc("/readyz", func(w http.ResponseWriter, r *http.Request) {
		err := s.ready()
		mu.Lock()
		if fmt.Sprint(err) != fmt.Sprint(last) { // log only changes
			if last = err; err == nil {
				s.options.Log.InfoContext(r.Context(), "ready")
			} else {
				s.options.Log.InfoContext(r.Context(), "not ready", "reason", err.Error())
			}
		}
		mu.Unlock()
		if err != nil {
			http.Error(w, err.Error(), http.StatusServiceUnavailable)
			return
		}
		fmt.Fprintln(w, "ok")
	})
	return s.listen(ctx, "health", s.options.HealthAddress, mux, nil)
}

// ready returns the reason why the server should not receive requests, or nil.
func (s *server) ready() error {
	if s.stopping.Load() {
		return errors.New("the server is shutting down")
	}
	for _, synced := range s.synced {
		if !synced() {
			return errors.New("caches are not synced yet; check the log for API server errors")
		}
	}
	return s.certificate.ready(s.options.Now())
}
