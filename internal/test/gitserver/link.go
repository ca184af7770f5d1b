package gitserver

import (
	"context"
	"io"
	"net"
	"sync"
	"testing"

	"golang.org/x/time/rate"
)

// Link is a network path to a server that a test can slow down or stall. It forwards TCP, so it serves any protocol.
type Link struct {
	Address string // host:port

	speed *rate.Limiter
	mu    sync.Mutex
	left  int // the number of bytes until the link stalls, or -1
}

const chunk = 16 << 10

// StartLink returns a link to the host:port of a server. When the test ends, it closes all connections.
func StartLink(t testing.TB, server string) *Link {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	closeAfter(t.Context(), listener)
	l := &Link{Address: listener.Addr().String(), speed: rate.NewLimiter(rate.Inf, chunk), left: -1}
	go func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			closeAfter(t.Context(), client)
			_ = client.(*net.TCPConn).SetReadBuffer(256 << 10) // by default, the kernel would take megabytes at once
			upstream, err := new(net.Dialer).DialContext(t.Context(), "tcp", server)
			if err != nil {
				continue
			}
			closeAfter(t.Context(), upstream)
			go l.forward(t.Context(), upstream, client)
			go l.forward(t.Context(), client, upstream)
		}
	}()
	return l
}

func closeAfter(ctx context.Context, c io.Closer) {
	context.AfterFunc(ctx, func() { _ = c.Close() })
}

// StallAfter lets about this many more bytes pass, in both directions together. After that, connections are accepted and
// stay open, but are neither read nor written. A negative number lets new connections work again.
func (l *Link) StallAfter(bytes int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.left = bytes
}

// Throttle limits the link to a number of bytes a second. It makes up for a delay of up to a second, so that the rate
// also holds on a busy machine.
func (l *Link) Throttle(bytes int) {
	l.speed.SetBurst(max(bytes, chunk))
	l.speed.SetLimit(rate.Limit(bytes))
}

func (l *Link) forward(ctx context.Context, to, from net.Conn) {
	buffer := make([]byte, chunk)
	for {
		n, errRead := from.Read(buffer)
		if !l.admit(n) {
			return
		}
		err := l.speed.WaitN(ctx, n)
		if err != nil {
			return // The test has ended, which closes the connections.
		}
		_, errWrite := to.Write(buffer[:n])
		if errRead != nil || errWrite != nil {
			_ = to.Close()
			return
		}
	}
}

// admit counts bytes, and reports whether the link had not stalled before them.
func (l *Link) admit(bytes int) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	open := l.left != 0
	if l.left > 0 {
		l.left = max(0, l.left-bytes)
	}
	return open
}
