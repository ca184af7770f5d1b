//go:build apiserver || e2e

package testcluster

import (
	"context"
	"os"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Apply force-applies the Applications in YAML or JSON files server-side, with the given field manager. It first drops
// the metadata that a server assigns, and then calls the edit function, which may be nil.
func (c *Cluster) Apply(t testing.TB, manager string, edit func(*unstructured.Unstructured), files ...string) {
	t.Helper()
	for _, file := range files {
		data, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		objects, err := decode(data)
		if err != nil {
			t.Fatalf("read %s: %v", file, err)
		}
		for _, object := range objects {
			for _, field := range []string{"uid", "resourceVersion", "creationTimestamp", "generation", "managedFields", "selfLink"} {
				unstructured.RemoveNestedField(object.Object, "metadata", field)
			}
			if edit != nil {
				edit(object)
			}
			options := metav1.ApplyOptions{FieldManager: manager, Force: true}
			if _, err := c.Dynamic.Resource(Applications()).Namespace(object.GetNamespace()).Apply(context.Background(), object.GetName(), object, options); err != nil {
				t.Fatalf("apply %s: %v", object.GetName(), err)
			}
		}
	}
}
