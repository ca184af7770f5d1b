package webhook

import (
	"crypto/tls"
	"log/slog"
	"net/http"
	"sync/atomic"
	"time"
)

// newServer returns an HTTP server. It uses only HTTP/1.1, as API servers do for webhooks. Its idle timeout is longer
// than the API server's, because closing a connection from this side could race with an incoming request.
func newServer(handler http.Handler, log *slog.Logger) *http.Server {
	return &http.Server{
		Handler: handler, ErrorLog: slog.NewLogLogger(log.Handler(), slog.LevelWarn),
		ReadTimeout: 10 * time.Second, WriteTimeout: time.Minute, IdleTimeout: 5 * time.Minute, MaxHeaderBytes: 64 << 10,
	}
}

func tlsConfig(c *certificate) *tls.Config {
	return &tls.Config{MinVersion: tls.VersionTLS12, GetCertificate: c.get, NextProtos: []string{"http/1.1"}}
}

// closing wraps a handler to send "Connection: close" during shutdown, so that clients move to another replica.
func closing(stopping *atomic.Bool, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if stopping.Load() {
			w.Header().Set("Connection", "close")
		}
		next.ServeHTTP(w, r)
	})
}
