//go:build e2e && long

package pods

import (
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"time"

	"k8s.io/client-go/util/cert"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gitserver"
)

// privateHost has a private CA, asks for a login, and is known only to the proxy.
const privateHost = "charts.test"

// startPrivateCharts starts the git server of privateHost and its proxy. It returns the server, and the flags of helm
// upgrade with which the controller reaches it.
func (p *platform) startPrivateCharts() (*gitserver.Server, string) {
	charts := gitserver.Start(p.t, gitserver.Options{User: "ada", Password: password})
	commit := charts.Commit(p.t, "Start", map[string]string{"charts/web/Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0\n"})
	charts.Git(p.t, "tag", "v1.0.0", commit)
	certificate, key, err := cert.GenerateSelfSignedCertKey(privateHost, nil, nil)
	p.check(err)
	pair, err := tls.X509KeyPair(certificate, key)
	p.check(err)
	server := httptest.NewUnstartedServer(charts)
	server.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	server.StartTLS()
	p.t.Cleanup(server.Close)

	values := fmt.Sprintf("controller: {chartSecret: chart-logins, caCertificates: {data: %q}, extraEnv: [{name: HTTPS_PROXY, value: %q}]}",
		certificate, p.startProxy(server.Listener.Addr().String()))
	file := filepath.Join(p.dir, "proxy.yaml")
	p.check(os.WriteFile(file, []byte(values), 0o600))
	p.run("https://ada:"+password+"@"+privateHost, "cat >.git-credentials\n"+p.manual("../reference/controller.md", "kubectl create secret generic chart-logins"))
	return charts, " --values " + file
}

// startProxy returns the URL of a proxy that connects privateHost to an address. Any other request fails the test.
func (p *platform) startProxy(address string) string {
	proxy := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Host != privateHost+":443" {
			p.t.Errorf("the proxy was asked for %s", r.Host)
			w.WriteHeader(http.StatusForbidden)
			return
		}
		server, err := new(net.Dialer).DialContext(r.Context(), "tcp", address)
		if err != nil {
			w.WriteHeader(http.StatusBadGateway)
			return
		}
		defer func() { _ = server.Close() }()
		client, _, err := http.NewResponseController(w).Hijack()
		if err != nil {
			return
		}
		defer func() { _ = client.Close() }()
		fmt.Fprint(client, "HTTP/1.1 200 OK\r\n\r\n")
		go func() { _, _ = io.Copy(server, client) }()
		_, _ = io.Copy(client, server)
	}))
	p.check(proxy.Listener.Close())
	listener, err := new(net.ListenConfig).Listen(p.t.Context(), "tcp", net.JoinHostPort(p.host, "0"))
	p.check(err)
	proxy.Listener = listener
	proxy.Start()
	p.t.Cleanup(proxy.Close)
	return proxy.URL
}

// awaitFetch waits until the controller has logged in to a server, and fetches from it.
func (p *platform) awaitFetch(server *gitserver.Server) {
	p.t.Helper()
	var requests []string
	for end := time.Now().Add(2 * time.Minute); !slices.Contains(requests, "fetch"); time.Sleep(100 * time.Millisecond) {
		if time.Now().After(end) {
			p.t.Fatalf("the private chart was not fetched; its server got %q", requests)
		}
		requests = append(requests, server.Requests()...)
	}
}

func (p *platform) check(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}
