package webhook

import (
	"context"
	"fmt"
	"log/slog"
	"strings"
	"testing"

	"github.com/go-logr/logr"
)

// TestCanceledRequestIsNoError logs as client-go does when a request ends while it reads the response.
func TestCanceledRequestIsNoError(t *testing.T) {
	var out strings.Builder
	log := logr.FromSlogHandler(quietCancel{slog.NewJSONHandler(&out, nil)}).WithValues("controller", "apl")
	log.Error(fmt.Errorf("read: %w", context.Canceled), "Unexpected error when reading response body")
	if out.Len() > 0 {
		t.Errorf("a canceled request is logged: %s", &out)
	}
	log.Error(context.DeadlineExceeded, "Unexpected error when reading response body")
	if !strings.Contains(out.String(), `"level":"ERROR"`) {
		t.Errorf("a timeout is not logged as an error: %s", &out)
	}
}
