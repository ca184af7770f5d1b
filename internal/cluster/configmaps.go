package cluster

import (
	"context"
	"encoding/json"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// ConfigMaps lists the ConfigMaps in a namespace that match a label selector; "" matches all. The list is empty if the
// namespace does not exist. The error can wrap ErrForbidden or ErrUnreachable.
func (c *Client) ConfigMaps(ctx context.Context, namespace, selector string) ([]corev1.ConfigMap, error) {
	what := call{verb: "list", resource: "configmaps", namespace: namespace}
	return listAll(ctx, c, what, func(ctx context.Context, o metav1.ListOptions) ([]corev1.ConfigMap, string, error) {
		o.LabelSelector = selector
		body, err := c.argoproj.Get().AbsPath("/api/v1/namespaces/"+namespace+"/configmaps").
			SpecificallyVersionedParams(&o, metav1.ParameterCodec, metav1.SchemeGroupVersion).Do(ctx).Raw()
		var list corev1.ConfigMapList
		if err == nil && (json.Unmarshal(body, &list) != nil || list.Kind != "ConfigMapList") {
			err = fmt.Errorf("the response is not a ConfigMap list; check that %s is an API server", c.host)
		}
		return list.Items, list.Continue, err
	})
}

// PatchConfigMap sends a JSON patch for a ConfigMap, and returns the result. The error wraps ErrChanged if a test
// operation fails, and ErrNotFound if the ConfigMap no longer exists.
func (c *Client) PatchConfigMap(ctx context.Context, object *corev1.ConfigMap, operations []Operation, options WriteOptions) (*corev1.ConfigMap, error) {
	at := c.configMapAt("patch", object.Namespace, object.Name)
	answer, err := c.patch(ctx, at, operations, options, false)
	if err != nil {
		return nil, err
	}
	return readConfigMap(at.what, answer.body)
}

// DeleteConfigMap deletes a ConfigMap if it has not changed since it was read. The error wraps ErrChanged if its UID or
// resourceVersion differs, and ErrNotFound if it no longer exists. Only options.DryRun is used.
func (c *Client) DeleteConfigMap(ctx context.Context, object *corev1.ConfigMap, options WriteOptions) error {
	asRead := &metav1.Preconditions{UID: &object.UID, ResourceVersion: &object.ResourceVersion}
	at := c.configMapAt("delete", object.Namespace, object.Name)
	return c.delete(ctx, at, metav1.DeleteOptions{Preconditions: asRead}, options)
}
