package chart

import (
	"maps"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

func TestWithoutNamespaces(t *testing.T) {
	want := render(t, "", "controller.enabled=true")
	maps.DeleteFunc(want, func(key string, _ object) bool { return strings.HasPrefix(key, "Namespace ") })
	if diff := cmp.Diff(want, render(t, "", "controller.enabled=true,createNamespaces=false")); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// Argo CD prunes whatever is neither rendered nor marked, and the chart cannot ask which namespaces it has installed.
func TestArgoCDKeepsTheNamespaces(t *testing.T) {
	before := render(t, "", "controller.enabled=true")
	for _, set := range []string{"controller.enabled=true", "controller.enabled=false", "controller.enabled=true,webhook.enabled=false"} {
		after, err := tryRender(t, "apl-webhook", "createNamespaces: false", setImage+","+set, "argoproj.io/v1alpha1")
		check(t, err)
		for _, key := range []string{"Namespace /apl-controller", "Namespace /apl-webhook", "Namespace /apl-submissions"} {
			checkFields(t, kubefields.NestedMap(after[key], "metadata", "annotations"), "argocd.argoproj.io/sync-options: Prune=false,Delete=false")
			if diff := cmp.Diff(kubefields.NestedMap(before[key], "metadata", "labels"), kubefields.NestedMap(after[key], "metadata", "labels")); diff != "" {
				t.Errorf("%s: the labels of %s (-before +after):\n%s", set, key, diff)
			}
		}
	}
}
