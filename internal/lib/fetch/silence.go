package fetch

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"
)

// ErrSilent means that a request was ended because its server had stopped sending.
var ErrSilent = errors.New("the server sent nothing")

// Do sends a request, and ends it with ErrSilent once the server has sent nothing for the SilenceLimit. A slow body goes on.
func Do(ctx context.Context, client *http.Client, request *http.Request) (*http.Response, error) {
	limit := cmp.Or(runOf(ctx).SilenceLimit, SilenceLimit)
	ctx, cancel := context.WithCancelCause(ctx)
	timer := time.AfterFunc(limit, func() { cancel(fmt.Errorf("%w for %s", ErrSilent, limit)) })
	body := &watchedBody{timer: timer, limit: limit, cancel: cancel, cause: func() error { return context.Cause(ctx) }}
	response, err := client.Do(request.WithContext(ctx))
	timer.Stop()
	if err != nil {
		cancel(nil)
		return nil, body.explain(err)
	}
	body.ReadCloser = response.Body
	response.Body = body
	return response, nil
}

// watchedBody is the body of a response whose timer runs during each read.
type watchedBody struct {
	io.ReadCloser
	timer  *time.Timer
	limit  time.Duration
	cancel context.CancelCauseFunc
	cause  func() error
}

func (b *watchedBody) Read(data []byte) (int, error) {
	b.timer.Reset(b.limit)
	defer b.timer.Stop()
	n, err := b.ReadCloser.Read(data)
	return n, b.explain(err)
}

func (b *watchedBody) Close() error {
	defer b.cancel(nil)
	return b.ReadCloser.Close()
}

// explain replaces an error that the timer has caused. The error may be nil.
func (b *watchedBody) explain(err error) error {
	if err != nil && errors.Is(b.cause(), ErrSilent) {
		return b.cause()
	}
	return err
}
