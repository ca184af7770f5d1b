package fetch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/concurrent"
)

const (
	defaultLimit = 40 * time.Second
	// grace is the time that a cancelled transfer has to return. It is longer than the time that gitcmd gives to git.
	grace = 5 * time.Second
)

// ErrStalled means that a transfer was ended because it made no progress.
var ErrStalled = errors.New("the git server has stalled")

// UntilStalled calls transfer, and cancels it once it has written nothing to progress for the time limit, which is 40 seconds if
// it is 0. The error is then ErrStalled. go-git's SSH client can block whatever its context says, so a transfer that
// does not return soon after a cancellation is left behind. It must therefore not change its caller's variables.
func UntilStalled[T any](ctx context.Context, limit time.Duration, transfer func(ctx context.Context, progress io.Writer) (T, error)) (T, error) {
	limit = cmp.Or(limit, defaultLimit)
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	timer := time.AfterFunc(limit, func() { cancel(fmt.Errorf("%w: no progress for %s", ErrStalled, limit)) })
	defer timer.Stop()

	done := concurrent.Start(func() (T, error) { return transfer(ctx, watchdog{timer, limit}) })
	var value T
	var err error
	select {
	case r := <-done:
		value, err = r.Get()
	case <-ctx.Done():
		select {
		case r := <-done:
			value, err = r.Get()
		case <-time.After(grace):
			err = ctx.Err()
		}
	}
	if cause := context.Cause(ctx); err != nil && errors.Is(cause, ErrStalled) {
		return value, cause
	}
	return value, err
}

type watchdog struct {
	timer *time.Timer
	limit time.Duration
}

func (w watchdog) Write(data []byte) (int, error) {
	w.timer.Reset(w.limit)
	return len(data), nil
}

// HTTPLogin is an AuthMethod of go-git's HTTP transport that also reports the progress of uploads. go-git copies a pack
// into memory before it sends it, and shows its requests to nothing else.
type HTTPLogin struct {
	User, Password string    // without a user, requests are anonymous
	Progress       io.Writer // can be nil
}

// SetAuth adds the login to a request, and copies its body to Progress while it is sent.
func (l *HTTPLogin) SetAuth(r *http.Request) {
	if l.User != "" {
		r.SetBasicAuth(l.User, l.Password)
	}
	if r.Body != nil && l.Progress != nil {
		r.Body = io.NopCloser(io.TeeReader(r.Body, l.Progress))
	}
}

// Name returns the name of the method.
func (l *HTTPLogin) Name() string { return "http-basic-auth" }

// String leaves out the user too, because it can be a token.
func (l *HTTPLogin) String() string { return l.Name() }
