package cluster

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"

	discoveryv1 "k8s.io/api/discovery/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/model/release"
)

// APIServer returns the ready addresses of the Service kubernetes, as resolveApiServerEndpoint in src/common/k8s.ts of
// linode/apl-core does. It returns the zero value if there are none.
func (c *Client) APIServer(ctx context.Context) (server release.APIServer, _ error) {
	objects, err := c.Objects(ctx, discoveryv1.GroupName, "EndpointSlice", ListOptions{Namespace: metav1.NamespaceDefault})
	if err != nil {
		return server, err
	}
	for _, object := range objects {
		text, _ := json.Marshal(object) // It has come from JSON.
		var slice discoveryv1.EndpointSlice
		if err := json.Unmarshal(text, &slice); err != nil {
			return release.APIServer{}, fmt.Errorf("read an EndpointSlice: %w", err)
		}
		if slice.Labels[discoveryv1.LabelServiceName] != "kubernetes" {
			continue
		}
		hasPort := len(slice.Ports) > 0 && slice.Ports[0].Port != nil
		if hasPort && server.Port == 0 {
			server.Port = int(*slice.Ports[0].Port)
		}
		for _, endpoint := range slice.Endpoints {
			isReady := endpoint.Conditions.Ready == nil || *endpoint.Conditions.Ready
			if isReady && len(endpoint.Addresses) > 0 {
				server.IPs = append(server.IPs, endpoint.Addresses[0])
			}
		}
	}
	if !server.IsKnown() {
		return release.APIServer{}, nil
	}
	slices.Sort(server.IPs)
	server.IPs = slices.Compact(server.IPs)
	return server, nil
}
