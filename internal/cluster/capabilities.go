package cluster

import (
	"context"
	"net/http"
	"slices"

	"k8s.io/client-go/discovery"
	"k8s.io/client-go/rest"
)

// Capabilities holds the cluster information that Argo CD passes to Helm.
type Capabilities struct {
	// KubeVersion is the server version, such as v1.36.4. Argo CD passes no suffix, and before 3.3.3 no patch number.
	KubeVersion string
	// APIVersions lists the group/version and group/version/Kind of each kind that can be listed and watched, sorted, as
	// Argo CD collects them for helm template --api-versions.
	APIVersions []string
}

// Capabilities returns the server's version and API versions. Unavailable aggregated APIs are omitted.
func (c *Client) Capabilities(ctx context.Context) (Capabilities, error) {
	what := call{verb: "get", resource: "/version"}
	client, err := c.discovery(ctx)
	if err != nil {
		return Capabilities{}, c.explain(ctx, what, err)
	}
	version, err := client.ServerVersion()
	if err != nil {
		return Capabilities{}, c.explain(ctx, what, err)
	}
	out := Capabilities{KubeVersion: version.GitVersion}
	_, lists, err := client.ServerGroupsAndResources()
	if len(lists) == 0 && err != nil {
		return Capabilities{}, c.explain(ctx, call{verb: "get", resource: "/apis"}, err)
	}
	for _, list := range lists {
		for _, resource := range list.APIResources {
			if slices.Contains(resource.Verbs, "list") && slices.Contains(resource.Verbs, "watch") {
				out.APIVersions = append(out.APIVersions, list.GroupVersion, list.GroupVersion+"/"+resource.Kind)
			}
		}
	}
	slices.Sort(out.APIVersions)
	out.APIVersions = slices.Compact(out.APIVersions)
	return out, nil
}

// discovery returns a discovery client that sends all requests with ctx. That client's methods take no context.
func (c *Client) discovery(ctx context.Context) (*discovery.DiscoveryClient, error) {
	own := rest.CopyConfig(c.config)
	own.Timeout = c.timeout
	own.Wrap(func(next http.RoundTripper) http.RoundTripper { return contextTransport{next, ctx} })
	return discovery.NewDiscoveryClientForConfig(own)
}

// contextTransport sends every request with a fixed context.
type contextTransport struct {
	next http.RoundTripper
	ctx  context.Context
}

// RoundTrip implements http.RoundTripper.
func (w contextTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	return w.next.RoundTrip(request.WithContext(w.ctx))
}

// WrappedRoundTripper lets client-go cancel requests. Without it, client-go logs a warning to stderr.
func (w contextTransport) WrappedRoundTripper() http.RoundTripper { return w.next }
