package webhook

import (
	"bytes"
	"errors"
	"io"
	"net/http"
	"runtime"

	"golang.org/x/sync/semaphore"
)

// maxBody is controller-runtime's limit on a request body: two objects of the maximum size, plus the envelope.
const maxBody = 7 << 20

// maxInFlight limits the total size of the bodies being validated at once. Validating a body full of numbers takes 200
// times its size in memory. A request that exceeds the limit by itself is validated alone.
const maxInFlight = 1 << 20

// maxSmall is the largest body that counts as a small request. Most requests are small.
const maxSmall = 512 << 10

// maxReceived limits the buffered body bytes per resource. It applies separately to small and to large requests.
const maxReceived = 32 << 20

// gate limits concurrent requests by their size, so that hostile input cannot exhaust memory. Excess requests wait
// until their deadline. Each resource has its own gate, so slow submissions do not delay Applications.
type gate struct {
	slots        int64
	free         *semaphore.Weighted
	small, large *semaphore.Weighted // budgets for buffered bytes
	turnedAway   func(reason string)
}

func newGate(turnedAway func(reason string)) *gate {
	slots := int64(max(8, 4*runtime.GOMAXPROCS(0)))
	return &gate{slots: slots, free: semaphore.NewWeighted(slots), turnedAway: turnedAway,
		small: semaphore.NewWeighted(maxReceived), large: semaphore.NewWeighted(maxReceived)}
}

var (
	errLarge = errors.New("the request is larger than 7 MiB")
	errBusy  = errors.New("the webhook is too busy")
)

// wrap returns a handler that passes requests through the gate. It reads the body first, so slow clients hold no slot.
func (g *gate) wrap(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, release, err := g.receive(w, r)
		defer release()
		weight := min(g.slots, 1+int64(body.Len())*g.slots/maxInFlight)
		if err == nil && g.free.Acquire(r.Context(), weight) != nil {
			err = errBusy
		}
		var large *http.MaxBytesError
		switch {
		case err == nil:
			defer g.free.Release(weight)
			r.Body = io.NopCloser(body)
			next.ServeHTTP(w, r)
		case errors.Is(err, errLarge), errors.As(err, &large):
			g.turnedAway("too large")
			http.Error(w, errLarge.Error(), http.StatusRequestEntityTooLarge)
		case errors.Is(err, errBusy):
			g.turnedAway("too busy")
			http.Error(w, errBusy.Error(), http.StatusServiceUnavailable)
		default:
			g.turnedAway("too slow")
			http.Error(w, "incomplete request body", http.StatusRequestTimeout)
		}
	})
}

// receive buffers a request body. A large request reserves its full size first, so that partial reads cannot deadlock.
// A small request is charged only for the bytes received, so idle connections cannot block other clients.
func (g *gate) receive(w http.ResponseWriter, r *http.Request) (body *bytes.Buffer, release func(), err error) {
	body = &bytes.Buffer{}
	size := r.ContentLength
	switch {
	case size > maxBody:
		return body, func() {}, errLarge
	case size < 0:
		size = maxBody // unknown length
	}
	if size > maxSmall {
		if g.large.Acquire(r.Context(), size) != nil {
			return body, func() {}, errBusy
		}
		body.Grow(int(size) + bytes.MinRead)
		_, err = body.ReadFrom(http.MaxBytesReader(w, r.Body, maxBody))
		return body, func() { g.large.Release(size) }, err
	}
	in := &meteredReader{from: r.Body, room: g.small}
	_, err = body.ReadFrom(in)
	return body, func() { g.small.Release(in.held) }, err
}

// meteredReader acquires one unit of a semaphore for each byte that it reads. The caller must release the held units.
type meteredReader struct {
	from io.Reader
	room *semaphore.Weighted
	held int64
}

// Read implements io.Reader. It returns errBusy if there is no room for the bytes read.
func (c *meteredReader) Read(p []byte) (int, error) {
	n, err := c.from.Read(p)
	if !c.room.TryAcquire(int64(n)) {
		return 0, errBusy
	}
	c.held += int64(n)
	return n, err
}
