package cluster

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// Objects lists the objects of any kind in the server's preferred version, and otherwise works like the Applications
// method. Every object has its apiVersion and kind set, and numbers are json.Number. options.Namespace is ignored for
// cluster-scoped kinds.
//
// The list is never partial. The error can wrap ErrUnserved, ErrForbidden or ErrUnreachable.
func (c *Client) Objects(ctx context.Context, group, kindName string, options ListOptions) ([]map[string]any, error) {
	k, err := c.resourceOf(ctx, group, kindName)
	if err != nil {
		return nil, err
	}
	if !k.namespaced {
		options.Namespace = ""
	}
	var objects []map[string]any
	err = c.readList(ctx, listing{
		path:  k.path(options.Namespace),
		begin: func() { objects = nil },
		take: func(body []byte) error {
			more, err := itemsOf(body, k.resource.GroupVersion().String(), kindName)
			objects = append(objects, more...)
			options.reportProgress(len(objects))
			return err
		},
	})
	if err != nil {
		return nil, c.explain(ctx, k.call("list", options.Namespace, ""), err)
	}
	return objects, nil
}

// path returns the resource's API path in a namespace, or in all namespaces if namespace is empty.
func (k mapping) path(namespace string) string {
	parts := []string{"/apis", k.resource.Group, k.resource.Version}
	if k.resource.Group == "" {
		parts = []string{"/api", k.resource.Version}
	}
	if namespace != "" {
		parts = append(parts, "namespaces", namespace)
	}
	return strings.Join(append(parts, k.resource.Resource), "/")
}

// itemsOf decodes the items of a chunk and fills in a missing apiVersion or kind.
func itemsOf(body []byte, apiVersion, kindName string) ([]map[string]any, error) {
	var list struct {
		Items []map[string]any `json:"items"`
	}
	if err := values.DecodeJSON(body, &list); err != nil {
		return nil, errors.New("the response is not a resource list")
	}
	for i, item := range list.Items {
		if item == nil {
			return nil, fmt.Errorf("list item %d is not an object", i)
		}
		for key, value := range map[string]string{"apiVersion": apiVersion, "kind": kindName} {
			if current, _ := item[key].(string); current == "" {
				item[key] = value
			}
		}
	}
	return list.Items, nil
}
