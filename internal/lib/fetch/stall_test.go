package fetch_test

import (
	"context"
	"errors"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
)

//test:race
func TestRun(t *testing.T) {
	for name, test := range map[string]struct {
		reason   string
		transfer func(context.Context, io.Writer) error
		want     error
		took     time.Duration
	}{
		"Silent": {reason: "a silent transfer ends within a minute", want: fetch.ErrStalled, took: 40 * time.Second, transfer: func(ctx context.Context, _ io.Writer) error {
			<-ctx.Done()
			return ctx.Err()
		}},
		"Deaf": {reason: "so does one that ignores its context", want: fetch.ErrStalled, took: 45 * time.Second, transfer: func(context.Context, io.Writer) error {
			time.Sleep(time.Hour)
			return nil
		}},
		"JustInTime": {reason: "a push that has arrived is no failure", took: 41 * time.Second, transfer: func(context.Context, io.Writer) error {
			time.Sleep(41 * time.Second)
			return nil
		}},
		"Slow": {reason: "progress restarts the clock", took: 5 * time.Minute, transfer: func(ctx context.Context, progress io.Writer) error {
			for range 10 {
				time.Sleep(30 * time.Second)
				_, _ = progress.Write([]byte("x"))
			}
			return ctx.Err()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				start := time.Now()
				_, err := fetch.UntilStalled(t.Context(), 0, func(ctx context.Context, progress io.Writer) (int, error) { return 0, test.transfer(ctx, progress) })
				if took := time.Since(start); !errors.Is(err, test.want) || took != test.took {
					t.Errorf("%s\ngot %v after %s, want %v after %s", test.reason, err, took, test.want, test.took)
				}
				time.Sleep(time.Hour) // synctest demands that the transfer has returned
			})
		})
	}
}
