package gitserver

import (
	"context"
	"io"
	"net"
	"sync"
	"testing"
	"time"
)

// Link is a network path to a server that a test can slow down or stall. It forwards TCP, so it serves any protocol.
type Link struct {
	Address string // host:port

	mu    sync.Mutex
	left  int           // the number of bytes until the link stalls, or -1
	pause time.Duration // after each chunk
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
	l := &Link{Address: listener.Addr().String(), left: -1}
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
			go l.forward(upstream, client)
			go l.forward(client, upstream)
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

// Throttle limits each connection to a number of bytes a second.
func (l *Link) Throttle(rate int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.pause = time.Second * chunk / time.Duration(rate)
}

func (l *Link) forward(to, from net.Conn) {
	buffer := make([]byte, chunk)
	for {
		n, errRead := from.Read(buffer)
		pause, open := l.admit(n)
		if !open {
			return
		}
		_, errWrite := to.Write(buffer[:n])
		if errRead != nil || errWrite != nil {
			_ = to.Close()
			return
		}
		time.Sleep(pause)
	}
}

func (l *Link) admit(bytes int) (pause time.Duration, open bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	open = l.left != 0
	if l.left > 0 {
		l.left = max(0, l.left-bytes)
	}
	return l.pause * time.Duration(bytes) / chunk, open
}
