package cluster

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/metadata"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// Metadata is the metadata of an object of any kind. It is read without the object's content.
type Metadata struct {
	argocd.ObjectRef
	UID                 string
	Labels, Annotations map[string]string
	// Owned is true if the object has owner references.
	Owned bool
	// Deleting is true if the object has a deletion timestamp.
	Deleting bool
}

// Metadata reads the metadata of one object, using the server's preferred version of its kind. The error can wrap
// ErrNotFound, ErrUnserved or ErrForbidden.
func (c *Client) Metadata(ctx context.Context, ref argocd.ObjectRef) (Metadata, error) {
	k, err := c.resourceOf(ctx, ref.Group, ref.Kind)
	if err != nil {
		return Metadata{}, err
	}
	what := k.call("get", k.namespaceOf(ref), ref.Name)
	ctx, cancel := c.request(ctx)
	defer cancel()
	found, err := c.objects(k, what.namespace).Get(ctx, ref.Name, metav1.GetOptions{})
	if err != nil {
		return Metadata{}, c.explain(ctx, what, err)
	}
	return metadataOf(ref.Group, ref.Kind, found), nil
}

// ListMetadata lists the metadata of all objects of a kind in all namespaces. It reads in chunks and restarts if the
// list expires. Errors are as for Metadata.
func (c *Client) ListMetadata(ctx context.Context, group, kindName string) ([]Metadata, error) {
	k, err := c.resourceOf(ctx, group, kindName)
	if err != nil {
		return nil, err
	}
	return c.listMetadata(ctx, k, kindName)
}

// Namespaces returns the names of all namespaces, in the server's order. The error can wrap ErrForbidden or
// ErrUnreachable.
func (c *Client) Namespaces(ctx context.Context) (names []string, err error) {
	list, err := c.listMetadata(ctx, mapping{resource: corev1.SchemeGroupVersion.WithResource("namespaces")}, "Namespace")
	for _, m := range list {
		names = append(names, m.Name)
	}
	return names, err
}

func (c *Client) listMetadata(ctx context.Context, k mapping, kindName string) ([]Metadata, error) {
	what := k.call("list", "", "")
	return listAll(ctx, c, what, func(ctx context.Context, o metav1.ListOptions) (out []Metadata, _ string, _ error) {
		list, err := c.metadata.Resource(k.resource).List(ctx, o)
		if err != nil {
			return nil, "", err
		}
		for i := range list.Items {
			out = append(out, metadataOf(k.resource.Group, kindName, &list.Items[i]))
		}
		return out, list.Continue, nil
	})
}

// PatchMetadata applies a JSON patch to one object and returns the resulting metadata. Errors are as for Patch.
func (c *Client) PatchMetadata(ctx context.Context, ref argocd.ObjectRef, patch []Operation, options WriteOptions) (Metadata, error) {
	body, err := json.Marshal(patch)
	if err != nil {
		return Metadata{}, fmt.Errorf("patch %s %s: %w", ref.Kind, ref.Name, err)
	}
	k, err := c.resourceOf(ctx, ref.Group, ref.Kind)
	if err != nil {
		return Metadata{}, err
	}
	what := k.call("patch", k.namespaceOf(ref), ref.Name)
	ctx, cancel := c.request(ctx)
	defer cancel()
	own := metav1.PatchOptions{FieldManager: options.Manager}
	if options.DryRun {
		own.DryRun = []string{metav1.DryRunAll}
	}
	found, err := c.objects(k, what.namespace).Patch(ctx, ref.Name, types.JSONPatchType, body, own)
	if err != nil {
		return Metadata{}, c.explainWrite(ctx, what, types.JSONPatchType, statusBody(err), err)
	}
	return metadataOf(ref.Group, ref.Kind, found), nil
}

// namespaceOf returns ref's namespace, or "" if the kind is cluster-scoped.
func (k mapping) namespaceOf(ref argocd.ObjectRef) string {
	if k.namespaced {
		return ref.Namespace
	}
	return ""
}

func (c *Client) objects(k mapping, namespace string) metadata.ResourceInterface {
	if k.namespaced {
		return c.metadata.Resource(k.resource).Namespace(namespace)
	}
	return c.metadata.Resource(k.resource)
}

// statusBody re-encodes the Status in a client-go error as a response body. It returns nil for other errors.
func statusBody(err error) []byte {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return nil
	}
	s := status.Status()
	s.Kind = "Status" // client-go clears Kind when it decodes
	answer, encodeErr := json.Marshal(s)
	if encodeErr != nil {
		return nil
	}
	return answer
}

func metadataOf(group, kindName string, found *metav1.PartialObjectMetadata) Metadata {
	return Metadata{
		Group: group, Kind: kindName, Namespace: found.Namespace, Name: found.Name,
		UID: string(found.UID), Labels: found.Labels, Annotations: found.Annotations,
		Owned: len(found.OwnerReferences) > 0, Deleting: found.DeletionTimestamp != nil,
	}
}
