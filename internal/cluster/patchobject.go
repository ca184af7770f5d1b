package cluster

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// PatchObject applies a JSON patch to the live object with the given object's apiVersion, kind, namespace and name. It
// returns the patched object. Errors are as for the Live and Patch methods.
func (c *Client) PatchObject(ctx context.Context, object map[string]any, patch []Operation, options WriteOptions) (map[string]any, error) {
	at, err := c.requestFor(ctx, "patch", object)
	if err != nil {
		return nil, err
	}
	answer, err := c.patch(ctx, at, patch, options, false)
	if err != nil {
		return nil, err
	}
	return decodeTree(at.what, answer.body)
}

// Orphan deletes an object that was read from the cluster but keeps its dependents, like kubectl delete
// --cascade=orphan. The error wraps ErrChanged if the UID has changed. Other errors are as for PatchObject.
func (c *Client) Orphan(ctx context.Context, object map[string]any, options WriteOptions) error {
	at, err := c.requestFor(ctx, "delete", object)
	if err != nil {
		return err
	}
	how := metav1.NewPreconditionDeleteOptions(string((&unstructured.Unstructured{Object: object}).GetUID()))
	how.PropagationPolicy = new(metav1.DeletePropagationOrphan)
	return c.delete(ctx, at, *how, options)
}
