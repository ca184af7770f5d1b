package cluster

import (
	"context"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/metadata"
	"k8s.io/client-go/rest"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

const (
	// defaultTimeout applies to each request if --request-timeout is not set.
	defaultTimeout = 30 * time.Second
	// loginTimeout replaces defaultTimeout for the first request if a credential plugin may prompt for a login.
	loginTimeout = 5 * time.Minute
	// defaultChunk is kubectl's chunk size.
	defaultChunk = 500
	// defaultQPS and defaultBurst are kubectl's rate limits for discovery, used if the config sets none. At client-go's
	// default of 5 requests per second, reading 60 releases takes half a minute.
	defaultQPS   = 50
	defaultBurst = 300
	// userAgent appears in the audit log and is the default field manager.
	userAgent = "kubectl-apl"
)

// Client accesses one cluster. It is safe for concurrent use.
type Client struct {
	config     *rest.Config
	host       string
	timeout    time.Duration
	mayLogIn   bool // the first request may wait for a login
	answered   atomic.Bool
	chunk      int64
	kubernetes kubernetes.Interface
	metadata   metadata.Interface
	argoproj   rest.Interface // returns raw JSON, so numbers are not converted to float64

	discovering sync.Mutex
	discovered  *discovered // cached discovery result
}

// Option configures a Client.
type Option func(*Client)

// New returns a Client for config without making a request. It returns an error if config is invalid.
//
// config.Timeout limits each request. The default is 30 seconds, or five minutes for the first request if a credential
// plugin may prompt for a login.
func New(config *rest.Config, options ...Option) (*Client, error) {
	own := rest.CopyConfig(config)
	own.UserAgent = userAgent
	own.WarningHandler = rest.NoWarnings{} // warnings, such as those about finalizer names, are irrelevant here
	c := &Client{config: own, host: argocd.RedactURL(own.Host), timeout: own.Timeout, chunk: defaultChunk}
	own.Timeout = 0 // each request's context has the timeout instead, which also covers rate limiter waits
	if c.timeout == 0 {
		c.timeout, c.mayLogIn = defaultTimeout, own.ExecProvider != nil
	}
	if own.QPS == 0 && own.RateLimiter == nil {
		own.QPS, own.Burst = defaultQPS, defaultBurst
	}
	for _, option := range options {
		option(c)
	}
	if _, _, err := rest.DefaultServerUrlFor(own); err != nil {
		return nil, fmt.Errorf("connect: invalid server URL %s; check server in the kubeconfig", c.host) // omit err: it may quote a password
	}
	client, err := rest.HTTPClientFor(own)
	if err != nil {
		return nil, fmt.Errorf("connect: %w", err)
	}
	if own.ExecProvider != nil || own.AuthProvider != nil {
		client.Transport = loginTransport{client.Transport, &c.answered}
	}
	if c.kubernetes, err = kubernetes.NewForConfigAndClient(own, client); err != nil {
		return nil, fmt.Errorf("connect: %w", err)
	}
	if c.metadata, err = metadata.NewForConfigAndClient(own, client); err != nil {
		return nil, fmt.Errorf("connect: %w", err)
	}
	raw := rest.CopyConfig(own)
	raw.APIPath = "/apis"
	raw.GroupVersion = &schema.GroupVersion{Group: "argoproj.io", Version: "v1alpha1"}
	raw.NegotiatedSerializer = scheme.Codecs.WithoutConversion()
	raw.AcceptContentTypes, raw.ContentType = "application/json", "application/json"
	if c.argoproj, err = rest.RESTClientForConfigAndClient(raw, client); err != nil {
		return nil, fmt.Errorf("connect: %w", err)
	}
	return c, nil
}

// Host returns the address of the API server, with credentials redacted.
func (c *Client) Host() string { return c.host }

// request returns a context with the timeout for one request.
func (c *Client) request(ctx context.Context) (context.Context, context.CancelFunc) {
	return context.WithTimeoutCause(ctx, c.requestTimeout(), errTooSlow)
}

func (c *Client) requestTimeout() time.Duration {
	if c.mayLogIn && !c.answered.Load() {
		return loginTimeout
	}
	return c.timeout
}

// errTooSlow distinguishes the per-request timeout from the caller's cancellation or deadline.
var errTooSlow = fmt.Errorf("timed out: %w", context.DeadlineExceeded)

// loginTransport cancels a request even while a credential plugin is running, or an OIDC token is being refreshed.
// Without it, client-go would wait for those indefinitely.
type loginTransport struct {
	next     http.RoundTripper
	answered *atomic.Bool // set after the first response
}

// RoundTrip implements http.RoundTripper.
func (p loginTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	type result struct {
		response *http.Response
		err      error
	}
	done := make(chan result)
	go func() {
		response, err := p.next.RoundTrip(request)
		select {
		case done <- result{response, err}:
		case <-request.Context().Done():
			if err == nil {
				_ = response.Body.Close() // RoundTrip has already returned, so no caller will close the body
			}
		}
	}()
	select {
	case <-request.Context().Done():
		return nil, request.Context().Err()
	case r := <-done:
		if r.err == nil {
			p.answered.Store(true)
		}
		return r.response, r.err
	}
}

// WrappedRoundTripper lets client-go cancel requests.
func (p loginTransport) WrappedRoundTripper() http.RoundTripper { return p.next }
