package chart

import (
	"os"
	"regexp"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/config"
	"github.com/kubectl-apl/kubectl-apl/internal/controller/manifests"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/render/appset"
)

// TestApplicationSetOfTheManual gives the template the parameters of the cluster generator through a list, since package
// appset reads no cluster Secrets. TestChartOnArgoCD of internal/test/e2e runs the generator itself.
func TestApplicationSetOfTheManual(t *testing.T) {
	page, err := os.ReadFile("../../docs/guide/deploy.md")
	if err != nil {
		t.Fatal(err)
	}
	set := decode(t, regexp.MustCompile("(?s)## Many clusters.*?```yaml\n(.*?)```").FindStringSubmatch(string(page))[1])["ApplicationSet argocd/apl"]
	modes := []string{"audit", "enforce"}
	var clusters []any
	for _, mode := range modes {
		clusters = append(clusters, object{
			"name": "eu_" + mode, "nameNormalized": "eu-" + mode, "server": "https://" + mode + ".example.com",
			"metadata": object{"labels": object{"apl-mode": mode}},
		})
	}
	kubefields.NestedMap(set, "spec")["generators"] = []any{object{"list": object{"elements": clusters}}}
	apps, err := appset.Generate(t.Context(), set, nil)
	if err != nil || len(apps) != len(modes) {
		t.Fatalf("got %d Applications: %v", len(apps), err)
	}
	for i, mode := range modes {
		app := apps[i].Object()
		// Without a finalizer, deleting the Application leaves the cluster as it is.
		checkFields(t, app["metadata"], "{name: apl-eu-"+mode+", finalizers: null}")
		checkFields(t, app["spec"], `destination: {server: "https://`+mode+`.example.com", namespace: apl-webhook}`)
		checkFields(t, kubefields.NestedMap(app, "spec", "source"), "path: "+chartDir[len("../../"):])
		got, err := tryRender(t, "apl-webhook", phrase.JSON(kubefields.NestedMap(app, "spec", "source", "helm", "valuesObject")), "")
		if err != nil {
			t.Fatal(err)
		}
		const image = "registry.example.com/apl-webhook:v1"
		want := printed(t, &config.Options{Image: image, Mode: mode}, &manifests.Options{Image: image, GitSecret: manifests.DefaultGitSecret, Webhook: true})
		if diff := cmp.Diff(want, got); diff != "" {
			t.Errorf("%s (-manifests +chart):\n%s", mode, diff)
		}
	}
}
