//go:build apiserver

package cluster_test

import (
	"context"
	"errors"
	"net/http"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// testWatch holds that a watch tells what happens, begins anew where the server no longer knows (410 Gone), and ends with its context.
func testWatch(t *testing.T, c *testcluster.Cluster) {
	old := 1 // how many watches ask from a version that the server has forgotten
	config := rest.CopyConfig(c.Config)
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTrip(func(r *http.Request) (*http.Response, error) {
			if query := r.URL.Query(); query.Get("watch") != "" && old > 0 {
				old--
				query.Set("resourceVersion", "1")
				r = r.Clone(r.Context())
				r.URL.RawQuery = query.Encode()
			}
			return next.RoundTrip(r)
		})
	})
	client, err := cluster.New(config)
	if err != nil {
		t.Fatal(err)
	}
	apps := c.Dynamic.Resource(testcluster.Applications()).Namespace("argocd")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var said []string
	ended := errors.New("it is enough")
	err = client.Watch(ctx, "argocd", cluster.Watcher{
		Begin: func(all []*argocd.Application) error {
			said = append(said, "begin")
			if len(said) == 2 { // the watch that works: whatever comes now, it has to tell
				object := &unstructured.Unstructured{Object: map[string]any{"apiVersion": argocd.APIVersion, "kind": argocd.Kind, "metadata": map[string]any{"name": "watched"},
					"spec": map[string]any{"project": "default", "destination": map[string]any{}}}}
				_, err := apps.Create(ctx, object, metav1.CreateOptions{})
				return err
			}
			return nil
		},
		Change: func(a *argocd.Application, gone bool) (err error) {
			if a.Name() != "watched" {
				return nil
			}
			said = append(said, map[bool]string{true: "gone", false: "changed"}[gone]+" "+a.Project())
			switch len(said) {
			case 3:
				_, err = apps.Patch(ctx, "watched", types.MergePatchType, []byte(`{"spec":{"project":"other"}}`), metav1.PatchOptions{})
			case 4:
				err = apps.Delete(ctx, "watched", metav1.DeleteOptions{})
			default:
				cancel()
			}
			return err
		},
	})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("it ends with %v", err)
	}
	if diff := cmp.Diff([]string{"begin", "begin", "changed default", "changed other", "gone other"}, said); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
	err = client.Watch(t.Context(), "argocd", cluster.Watcher{Begin: func([]*argocd.Application) error { return ended }})
	if !errors.Is(err, ended) {
		t.Errorf("an error of the watcher: %v", err)
	}
}
