package clone

import (
	"context"
	"net"
	"net/url"
	"time"

	"github.com/go-git/go-git/v5/plumbing/transport"
	"golang.org/x/net/proxy"
)

// go-git cannot close an SSH connection whose handshake or write hangs, so each poll of a stalled server would leak a
// socket. It does dial through a proxy of any registered scheme, and this one closes its connections after a time.
const expiringScheme = "apl-expiring"

func init() { //nolint:gochecknoinits // the table of schemes has no lock, so it must be written before any dial
	proxy.RegisterDialerType(expiringScheme, func(u *url.URL, _ proxy.Dialer) (proxy.Dialer, error) {
		lifetime, err := time.ParseDuration(u.Host)
		return expiringDialer{lifetime}, err
	})
}

// expireAfter returns the proxy options for SSH connections that are closed after lifetime at the latest.
func expireAfter(lifetime time.Duration) transport.ProxyOptions {
	return transport.ProxyOptions{URL: expiringScheme + "://" + lifetime.String()}
}

type expiringDialer struct{ lifetime time.Duration }

func (d expiringDialer) Dial(network, address string) (net.Conn, error) {
	return d.DialContext(context.Background(), network, address)
}

func (d expiringDialer) DialContext(ctx context.Context, network, address string) (net.Conn, error) {
	conn, err := proxy.Dial(ctx, network, address)
	if err != nil {
		return nil, err
	}
	time.AfterFunc(d.lifetime, func() { _ = conn.Close() }) // most connections are closed long before
	return conn, nil
}
