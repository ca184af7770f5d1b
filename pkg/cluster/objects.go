package cluster

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/kubectl-apl/kubectl-apl/internal/text/jsonnum"
)

// Objects lists the objects of a kind as Applications does, in the version of the kind that the server prefers. Each says its apiVersion
// and kind, which items of a list need not; numbers are json.Number. Those of a kind that lives in no namespace come whichever is named.
//
// The error wraps ErrUnserved for a kind that the server does not serve, ErrForbidden or ErrUnreachable. With an error there are no
// objects: half a list is none.
func (c *Client) Objects(ctx context.Context, group, kindName string, options ListOptions) ([]map[string]any, error) {
	k, err := c.resourceOf(ctx, group, kindName)
	if err != nil {
		return nil, err
	}
	if !k.namespaced {
		options.Namespace = ""
	}
	var objects []map[string]any
	err = c.read(ctx, listing{
		path:  k.path(options.Namespace),
		begin: func() { objects = nil },
		take: func(body []byte) error {
			more, err := itemsOf(body, k.resource.GroupVersion().String(), kindName)
			objects = append(objects, more...)
			options.tell(len(objects))
			return err
		},
	})
	if err != nil {
		return nil, c.explain(ctx, k.call("list", options.Namespace, ""), err)
	}
	return objects, nil
}

// path is that of the resource at the API server, in a namespace or, with "", everywhere.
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

// itemsOf reads the items of a chunk, and gives each the apiVersion and kind that it lacks.
func itemsOf(body []byte, apiVersion, kindName string) ([]map[string]any, error) {
	var list struct {
		Items []map[string]any `json:"items"`
	}
	if err := jsonnum.Decode(body, &list); err != nil {
		return nil, errors.New("the response is not a resource list")
	}
	for i, item := range list.Items {
		if item == nil {
			return nil, fmt.Errorf("list item %d is not an object", i)
		}
		for key, value := range map[string]string{"apiVersion": apiVersion, "kind": kindName} {
			if said, _ := item[key].(string); said == "" {
				item[key] = value
			}
		}
	}
	return list.Items, nil
}
