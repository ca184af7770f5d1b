package webhook

import (
	"context"
	"errors"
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
	handler := quietCancel{slog.NewJSONHandler(out, nil)}
	klog.SetSlogLogger(slog.New(handler))
	ctrllog.SetLogger(logr.FromSlogHandler(handler))
	log.SetOutput(io.Discard)
	return slog.New(handler)
}

// quietCancel drops the errors that only say that a request was canceled. client-go logs one if that happens while it reads
// the response, but it is the caller's own doing, as when newer work replaces a refresh.
type quietCancel struct{ slog.Handler }

func (h quietCancel) Handle(ctx context.Context, record slog.Record) error {
	canceled := false
	record.Attrs(func(attribute slog.Attr) bool {
		err, _ := attribute.Value.Any().(error)
		canceled = errors.Is(err, context.Canceled)
		return !canceled
	})
	if canceled && record.Level >= slog.LevelError {
		return nil
	}
	return h.Handler.Handle(ctx, record)
}

func (h quietCancel) WithAttrs(attributes []slog.Attr) slog.Handler {
	return quietCancel{h.Handler.WithAttrs(attributes)}
}

func (h quietCancel) WithGroup(name string) slog.Handler {
	return quietCancel{h.Handler.WithGroup(name)}
}
