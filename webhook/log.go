package webhook

import (
	"io"
	"log"
	"log/slog"

	"github.com/go-logr/logr"
	"k8s.io/klog/v2"
	ctrllog "sigs.k8s.io/controller-runtime/pkg/log"
)

// NewLog returns a logger that writes JSON lines to out. It changes process-wide state: it redirects the logs of
// client-go and controller-runtime to out, and discards the standard log, in which Helm quotes unexpected values.
func NewLog(out io.Writer) *slog.Logger {
	handler := slog.NewJSONHandler(out, nil)
	klog.SetSlogLogger(slog.New(handler))
	ctrllog.SetLogger(logr.FromSlogHandler(handler))
	log.SetOutput(io.Discard)
	return slog.New(handler)
}
