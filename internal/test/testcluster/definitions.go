//go:build apiserver || e2e

package testcluster

import (
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/restmapper"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
)

// awaitDefinitions waits until discovery lists the kind of each CRD among the objects. The server adds a kind some time
// after it has stored the CRD.
func (c *Cluster) awaitDefinitions(t testing.TB, objects []*unstructured.Unstructured) {
	t.Helper()
	for _, object := range objects {
		if object.GetKind() != "CustomResourceDefinition" {
			continue
		}
		kind := schema.GroupKind{
			Group: kubefields.NestedString(object.Object, "spec", "group"),
			Kind:  kubefields.NestedString(object.Object, "spec", "names", "kind"),
		}
		await.Until(t, "the server to serve "+kind.String(), func() bool {
			_, err := c.mapper(t).RESTMapping(kind)
			return err == nil
		})
	}
}

// mapper returns a RESTMapper for the kinds that the server serves now.
func (c *Cluster) mapper(t testing.TB) meta.RESTMapper {
	t.Helper()
	groups, err := restmapper.GetAPIGroupResources(c.Client.Discovery())
	if err != nil {
		t.Fatal(err)
	}
	return restmapper.NewDiscoveryRESTMapper(groups)
}
