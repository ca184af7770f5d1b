package webhook

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"golang.org/x/sync/semaphore"
)

// TestGate holds that no more requests are judged at once than there are slots, and that who waits for too long is told.
//
//test:race
func TestGate(t *testing.T) {
	var turned []string
	g := newGate(func(reason string) { turned = append(turned, reason) })
	inside, leave := make(chan struct{}), make(chan struct{})
	var most, now atomic.Int64
	handler := g.wrap(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		if n := now.Add(1); n > most.Load() {
			most.Store(n)
		}
		inside <- struct{}{}
		<-leave
		now.Add(-1)
	}))
	ask := func(ctx context.Context, size int) int {
		w := httptest.NewRecorder()
		handler.ServeHTTP(w, httptest.NewRequestWithContext(ctx, http.MethodPost, "/", strings.NewReader(strings.Repeat("a", size))))
		return w.Code
	}
	answers := make(chan int)
	for range 2 * g.slots {
		go func() { answers <- ask(t.Context(), 10) }()
	}
	for range g.slots {
		<-inside
	}
	given, cancel := context.WithCancel(t.Context())
	cancel()
	if code := ask(given, 10); code != http.StatusServiceUnavailable {
		t.Errorf("a request whose time is over gets %d", code)
	}
	if code := ask(t.Context(), maxBody+1); code != http.StatusRequestEntityTooLarge {
		t.Errorf("a request that is too large gets %d", code)
	}
	unsaid := httptest.NewRequestWithContext(t.Context(), http.MethodPost, "/", strings.NewReader(strings.Repeat("a", maxBody+1)))
	unsaid.ContentLength = -1
	w := httptest.NewRecorder()
	if handler.ServeHTTP(w, unsaid); w.Code != http.StatusRequestEntityTooLarge {
		t.Errorf("one that is too large, and does not say so, gets %d", w.Code)
	}
	close(leave)
	for range g.slots {
		<-inside
	}
	for range 2 * g.slots {
		if code := <-answers; code != http.StatusOK {
			t.Errorf("a request that had to wait gets %d", code)
		}
	}
	if most.Load() > g.slots || strings.Join(turned, ",") != "too busy,too large,too large" {
		t.Errorf("%d requests at once, with %d slots; turned away: %q", most.Load(), g.slots, turned)
	}
}

// TestGateIsOfBytes holds that a machine with many processors judges no more at once than memory has room for.
//
//test:race
func TestGateIsOfBytes(t *testing.T) {
	g := newGate(func(string) {})
	g.slots = 400
	g.free = semaphore.NewWeighted(g.slots)
	inside, leave := make(chan struct{}, 10), make(chan struct{})
	handler := g.wrap(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		inside <- struct{}{}
		<-leave
	}))
	ask := func(ctx context.Context, size int) int {
		w := httptest.NewRecorder()
		handler.ServeHTTP(w, httptest.NewRequestWithContext(ctx, http.MethodPost, "/", strings.NewReader(strings.Repeat("a", size))))
		return w.Code
	}
	var all sync.WaitGroup
	defer all.Wait()
	defer close(leave)
	for range 2 {
		all.Go(func() { ask(t.Context(), maxInFlight/3) })
		<-inside
	}
	over, cancel := context.WithCancel(t.Context())
	cancel()
	if code := ask(over, maxInFlight/3); code != http.StatusServiceUnavailable {
		t.Errorf("beside two thirds of what may be judged at once, another third gets %d", code)
	}
	all.Go(func() { ask(t.Context(), 1000) })
	<-inside // a small one goes beside them
}

// TestSlowClients holds that whoever is in the middle of sending a request keeps no other one waiting, and that there is an end to what they can send.
//
//test:race
func TestSlowClients(t *testing.T) {
	turned := make(chan string, 100)
	g := newGate(func(reason string) { turned <- reason })
	var size int64
	server := httptest.NewServer(g.wrap(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { size, _ = io.Copy(io.Discard, r.Body) })))
	defer server.Close()
	client := server.Client()
	client.Timeout = patience
	send := func(body io.Reader, length int64) (int, error) {
		request, err := http.NewRequestWithContext(t.Context(), http.MethodPost, server.URL, body)
		if err != nil {
			return 0, err
		}
		request.ContentLength = length
		response, err := client.Do(request)
		if err != nil {
			return 0, err
		}
		return response.StatusCode, response.Body.Close()
	}
	var slow sync.WaitGroup
	defer slow.Wait()
	for i := range 2 * g.slots {
		length := int64(maxSmall)
		if i%2 == 0 {
			length = maxBody
		}
		body, half := io.Pipe()
		defer closed(half) // before Wait
		slow.Go(func() { _, _ = send(body, length) })
		if _, err := half.Write([]byte("{")); err != nil { // it is on its way
			t.Fatal(err)
		}
	}
	if code, err := send(strings.NewReader("{}"), 2); code != http.StatusOK || err != nil || size != 2 {
		t.Errorf("beside %d slow clients: %d, %v; %d bytes have come", 2*g.slots, code, err, size)
	}
	if !g.small.TryAcquire(maxReceived - 1000) {
		t.Fatal("more is taken for received than was")
	}
	defer g.small.Release(maxReceived - 1000)
	if code, err := send(strings.NewReader(strings.Repeat("a", 1001)), 1001); code != http.StatusServiceUnavailable || err != nil || <-turned != "too busy" {
		t.Errorf("where there is no room: %d, %v", code, err)
	}
	if code, err := send(strings.NewReader("{}"), 2); code != http.StatusOK || err != nil {
		t.Errorf("the room of others is not given back: %d, %v", code, err)
	}
}
