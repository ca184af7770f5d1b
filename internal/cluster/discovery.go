package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/discovery"

	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// ErrUnserved reports that the API server does not serve a kind.
var ErrUnserved = errors.New("the API server does not serve the kind")

type discovered struct {
	groups []*metav1.APIGroup
	lists  map[schema.GroupVersion]*metav1.APIResourceList
	failed map[schema.GroupVersion]error // unavailable aggregated APIs
}

type mapping struct {
	resource   schema.GroupVersionResource
	namespaced bool
}

// call describes a request for the resource. An empty namespace means all namespaces.
func (k mapping) call(verb, namespace, name string) call {
	return call{verb: verb, resource: k.resource.GroupResource().String(), namespace: namespace, name: name}
}

// resourceOf returns the resource of a kind in the most preferred version that serves it. The error wraps ErrUnserved
// if no version does.
func (c *Client) resourceOf(ctx context.Context, group, name string) (mapping, error) {
	found, err := c.discover(ctx)
	if err != nil {
		return mapping{}, err
	}
	for _, version := range found.versions(group) {
		gv := schema.GroupVersion{Group: group, Version: version}
		if found.lists[gv] == nil {
			continue
		}
		for _, resource := range found.lists[gv].APIResources {
			if resource.Kind == name && !strings.Contains(resource.Name, "/") && slices.Contains(resource.Verbs, "list") {
				return mapping{gv.WithResource(resource.Name), resource.Namespaced}, nil
			}
		}
	}
	for gv := range found.failed { // the kind may be in a version whose discovery failed
		if gv.Group == group {
			return mapping{}, finding.Errorf("find kind %s: its API group is unavailable; check %s",
				kindName(group, name), finding.Command("kubectl get apiservices"))
		}
	}
	return mapping{}, fmt.Errorf("find kind %s: %w", kindName(group, name), ErrUnserved)
}

func kindName(group, name string) string { return strings.TrimSuffix(name+"."+group, ".") }

// versions returns the versions of a group, the preferred version first.
func (k *discovered) versions(group string) []string {
	for _, g := range k.groups {
		if g.Name != group {
			continue
		}
		out := []string{g.PreferredVersion.Version}
		for _, v := range g.Versions {
			if v.Version != g.PreferredVersion.Version {
				out = append(out, v.Version)
			}
		}
		return out
	}
	return nil
}

// discover runs API discovery and caches the result for the lifetime of the Client.
func (c *Client) discover(ctx context.Context) (*discovered, error) {
	c.discovering.Lock()
	defer c.discovering.Unlock()
	if c.discovered != nil {
		return c.discovered, nil
	}
	what := call{verb: "get", resource: "/apis"}
	client, err := c.discovery(ctx)
	if err != nil {
		return nil, c.explain(ctx, what, err)
	}
	out := &discovered{lists: map[schema.GroupVersion]*metav1.APIResourceList{}, failed: map[schema.GroupVersion]error{}}
	groups, lists, err := client.ServerGroupsAndResources()
	var broken *discovery.ErrGroupDiscoveryFailed
	switch {
	case errors.As(err, &broken):
		out.failed = broken.Groups
	case err != nil:
		return nil, c.explain(ctx, what, err)
	}
	out.groups = groups
	for _, list := range lists {
		if gv, err := schema.ParseGroupVersion(list.GroupVersion); err == nil { // skip malformed versions
			out.lists[gv] = list
		}
	}
	c.discovered = out
	return out, nil
}
