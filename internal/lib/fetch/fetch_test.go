package fetch_test

import (
	"context"
	"errors"
	"io"
	"net/http"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/lib/fetch"
)

// pausingServer answers after the first pause, and sends a byte after each further one.
type pausingServer []time.Duration

func (s pausingServer) RoundTrip(request *http.Request) (*http.Response, error) {
	pause := func(length time.Duration) error {
		select {
		case <-time.After(length):
		case <-request.Context().Done():
		}
		return request.Context().Err()
	}
	if err := pause(s[0]); err != nil {
		return nil, err
	}
	body, w := io.Pipe()
	go func() {
		defer func() { w.CloseWithError(request.Context().Err()) }()
		for _, length := range s[1:] {
			if pause(length) != nil {
				return
			}
			_, _ = w.Write([]byte{0})
		}
	}()
	return &http.Response{StatusCode: http.StatusOK, Body: body}, nil
}

func (s pausingServer) download(ctx context.Context) ([]byte, error) {
	request, _ := http.NewRequestWithContext(ctx, http.MethodGet, "http://charts.example.test", nil)
	response, err := fetch.Do(ctx, &http.Client{Transport: s}, request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	return io.ReadAll(response.Body)
}

func TestTwoDownloadsFromOneRepository(t *testing.T) {
	for name, tc := range map[string]struct {
		server pausingServer
		want   error
		took   time.Duration
	}{
		"no answer":       {pausingServer{time.Hour}, fetch.ErrSilent, 20 * time.Second},
		"half an answer":  {pausingServer{0, time.Second, time.Hour}, fetch.ErrSilent, 21 * time.Second},
		"a slow answer":   {slices.Repeat(pausingServer{15 * time.Second}, 40), nil, 20 * time.Minute},
		"no end in sight": {slices.Repeat(pausingServer{17 * time.Second}, 999), context.DeadlineExceeded, time.Hour},
	} {
		synctest.Test(t, func(t *testing.T) { // The clock is simulated.
			ctx, start := fetch.WithRun(t.Context(), &fetch.Run{}), time.Now()
			for range 2 {
				if _, err := fetch.From(ctx, "one", "web", tc.server.download); !errors.Is(err, tc.want) {
					t.Errorf("%s: got %v, want %v", name, err, tc.want)
				}
			}
			if _, err := fetch.From(ctx, "another", "web", pausingServer{0}.download); err != nil || time.Since(start) != tc.took {
				t.Errorf("%s: another repository gives %v after %s, want nil after %s", name, err, time.Since(start), tc.took)
			}
		})
	}
}

func TestProgressNamesTheOldestDownload(t *testing.T) {
	var shown []string
	ctx := fetch.WithRun(t.Context(), &fetch.Run{Progress: func(stage string) func() {
		shown = append(shown, stage)
		return func() { shown = append(shown, "") }
	}})
	_, err := fetch.From(ctx, "one", "slow", func(ctx context.Context) ([]byte, error) {
		return fetch.From(ctx, "two", "fast", pausingServer{0}.download)
	})
	if want := []string{"fetching (0 done) slow", "", "fetching (1 done) slow", ""}; err != nil || !slices.Equal(shown, want) {
		t.Errorf("got %q, %v; want %q", shown, err, want)
	}
}
