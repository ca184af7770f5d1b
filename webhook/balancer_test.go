//go:build apiserver && long

package webhook

import (
	"context"
	"fmt"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// balancer does what a Service does: it gives each new connection to a server that is ready, and leaves those that are there alone.
type balancer struct {
	port int
	next atomic.Int64

	mu      sync.Mutex
	servers []*running
	ready   []*running
}

func newBalancer(t testing.TB, servers ...*running) *balancer {
	t.Helper()
	b := &balancer{port: testcluster.FreePort(t), servers: servers}
	listener, err := (&net.ListenConfig{}).Listen(t.Context(), "tcp", fmt.Sprintf("localhost:%d", b.port))
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	var all sync.WaitGroup
	all.Go(func() { b.probe(ctx) })
	all.Go(func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			all.Go(func() { b.forward(ctx, client) })
		}
	})
	t.Cleanup(func() {
		stop()
		closed(listener)
		all.Wait()
	})
	return b
}

// add has another server take part.
func (b *balancer) add(server *running) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.servers = append(b.servers, server)
}

// probe asks each server whether it is ready, as a kubelet does.
func (b *balancer) probe(ctx context.Context) {
	for ctx.Err() == nil {
		b.mu.Lock()
		servers := b.servers
		b.mu.Unlock()
		var ready []*running
		for _, server := range servers {
			if server.ready() == nil {
				ready = append(ready, server)
			}
		}
		b.mu.Lock()
		b.ready = ready
		b.mu.Unlock()
		time.Sleep(50 * time.Millisecond)
	}
}

func (b *balancer) forward(ctx context.Context, client net.Conn) {
	defer closed(client)
	b.mu.Lock()
	ready := b.ready
	b.mu.Unlock()
	if len(ready) == 0 {
		return
	}
	port := ready[int(b.next.Add(1))%len(ready)].options.Port
	server, err := (&net.Dialer{}).DialContext(ctx, "tcp", fmt.Sprintf("localhost:%d", port))
	if err != nil {
		return
	}
	defer closed(server)
	defer context.AfterFunc(ctx, func() { closed(client); closed(server) })()
	var both sync.WaitGroup
	copyTo := func(to, from net.Conn) {
		_, _ = io.Copy(to, from) // either side may end it
		_ = to.(*net.TCPConn).CloseWrite()
	}
	both.Go(func() { copyTo(server, client) })
	copyTo(client, server)
	both.Wait()
}

// load has clients ask the API server, which asks the webhook, again and again.
type load struct {
	stop     context.CancelFunc
	clients  sync.WaitGroup
	answered atomic.Int64
	failed   atomic.Int64
	first    atomic.Pointer[string] // failure
}

func startLoad(t testing.TB, cluster *testcluster.Cluster, clients int) *load {
	t.Helper()
	ctx, stop := context.WithCancel(context.Background())
	l := &load{stop: stop}
	for range clients {
		l.clients.Go(func() {
			for ctx.Err() == nil {
				if err := answered(ask(context.Background(), cluster)); err != nil {
					text := time.Now().Format(time.RFC3339Nano) + " " + err.Error()
					l.first.CompareAndSwap(nil, &text)
					l.failed.Add(1)
				}
				l.answered.Add(1)
			}
		})
	}
	t.Cleanup(func() { stop(); l.clients.Wait() })
	return l
}

// more waits for some more requests.
func (l *load) more(t testing.TB) {
	t.Helper()
	want := l.answered.Load() + 100
	eventually(t, "more requests", func() error {
		if got := l.answered.Load(); got < want {
			return fmt.Errorf("%d of %d", got, want)
		}
		return nil
	})
}

// end stops the load, and fails the test for any request that the webhook did not answer.
func (l *load) end(t testing.TB) {
	t.Helper()
	l.stop()
	l.clients.Wait()
	if failed := l.failed.Load(); failed > 0 {
		t.Errorf("%d of %d requests failed, first: %s; the log ends with\n%s", failed, l.answered.Load(), *l.first.Load(), tail(everything.String(), 20000))
	}
	t.Logf("%d requests", l.answered.Load())
}
