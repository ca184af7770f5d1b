//go:build apiserver || e2e

package testcluster

import (
	"context"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"
)

// Install applies manifests in order, as kubectl apply --server-side does. An unknown kind fails the test. It returns
// once the server serves the kinds that they define.
func (c *Cluster) Install(t testing.TB, manifests []byte) {
	t.Helper()
	var applied []*unstructured.Unstructured
	c.each(t, manifests, func(resource dynamic.ResourceInterface, object *unstructured.Unstructured) error {
		_, err := resource.Apply(context.Background(), object.GetName(), object, metav1.ApplyOptions{FieldManager: "testcluster", Force: true})
		applied = append(applied, object)
		return err
	})
	c.awaitDefinitions(t, applied)
}

// Uninstall deletes the objects in manifests, and ignores missing ones.
//
// Do not wait for a CRD to go. If its storage is still starting, a busy server can stop finalizing it, and serve its
// kind for minutes. A test that needs a kind to be missing uses StartWithoutCRDs.
func (c *Cluster) Uninstall(t testing.TB, manifests []byte) {
	t.Helper()
	c.each(t, manifests, func(resource dynamic.ResourceInterface, object *unstructured.Unstructured) error {
		err := resource.Delete(context.Background(), object.GetName(), metav1.DeleteOptions{})
		if apierrors.IsNotFound(err) {
			return nil
		}
		return err
	})
}

// each calls do(client, object) for every object in the manifests, with a client for that object's resource.
func (c *Cluster) each(t testing.TB, manifests []byte, do func(dynamic.ResourceInterface, *unstructured.Unstructured) error) {
	t.Helper()
	objects, err := decode(manifests)
	if err != nil {
		t.Fatal(err)
	}
	mapper := c.mapper(t)
	for _, object := range objects {
		kind := object.GroupVersionKind()
		mapping, err := mapper.RESTMapping(kind.GroupKind(), kind.Version)
		if err != nil {
			t.Fatalf("find %s %s: %v", kind.Kind, object.GetName(), err)
		}
		resource := dynamic.ResourceInterface(c.Dynamic.Resource(mapping.Resource))
		if mapping.Scope.Name() == meta.RESTScopeNameNamespace {
			resource = c.Dynamic.Resource(mapping.Resource).Namespace(object.GetNamespace())
		}
		if err := do(resource, object); err != nil {
			t.Fatalf("%s %s: %v", kind.Kind, object.GetName(), err)
		}
	}
}
