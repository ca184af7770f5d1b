//go:build e2e && long

package e2e

import (
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// TestChartOnArgoCD applies the ApplicationSet of deploy.md to a hub whose one cluster is itself. No pod runs.
func TestChartOnArgoCD(t *testing.T) {
	inParallel(t)
	f := startSets(t)
	charts, err := filepath.Abs("../../../config/charts")
	f.check(err)
	f.run("git init -q clone; cd clone; mkdir config; cp -R " + charts + " config; git add .; git commit -qm chart; git tag v1")
	for _, namespace := range []string{"otomi", "apl-operator", "apl-secrets"} {
		f.Namespace(t, namespace)
	}
	labelCluster := func(label string) {
		f.Install(t, fmt.Appendf(nil, `apiVersion: v1
kind: Secret
metadata: {name: eu, namespace: argocd, labels: {argocd.argoproj.io/secret-type: cluster, %s}}
stringData: {name: eu_1, server: "https://kubernetes.default.svc"}
`, label))
	}
	set := regexp.MustCompile("(?s)## Many clusters.*?```yaml\n(.*?)```").FindSubmatch(f.read("../../../docs/guide/deploy.md"))[1]
	f.Install(t, []byte(strings.Replace(string(set), "https://git.example.com/platform/kubectl-apl.git", "file://"+f.dir+"/clone", 1)))

	configurations := f.Client.AdmissionregistrationV1().ValidatingWebhookConfigurations()
	patch := func(hook string) {
		_, err := configurations.Patch(t.Context(), "apl-webhook", types.StrategicMergePatchType, []byte(`{"webhooks": [`+hook+`]}`), metav1.PatchOptions{})
		f.check(err)
	}
	synced := func(want string) func() error {
		return func() error {
			app, errApp := f.apps.Get(t.Context(), "apl-eu-1", metav1.GetOptions{})
			configuration, err := configurations.Get(t.Context(), "apl-webhook", metav1.GetOptions{})
			if err := errors.Join(errApp, err); err != nil {
				return err
			}
			hook := configuration.Webhooks[1]
			return errors.Join(contains(field(app, "status", "sync", "status"), "Synced"),
				contains(fmt.Sprintf("%s %s <%s>", hook.Name, *hook.FailurePolicy, hook.ClientConfig.CABundle), want))
		}
	}
	labelCluster("apl-mode: audit")
	f.eventually(synced("applications.apl.io Ignore <>"))

	t.Log("self-heal and a new mode keep the caBundle, and the Application changes while the webhook is down")
	patch(`{"name": "applications.apl.io", "failurePolicy": "Fail", "clientConfig": {"caBundle": "Q0E="}}`)
	f.eventually(synced("applications.apl.io Ignore <CA>"))
	labelCluster("apl-mode: enforce")
	f.eventually(synced("applications.apl.io Fail <CA>"))
	labelCluster("apl-mode: warn")
	f.eventually(synced("applications.apl.io Ignore <CA>"))

	t.Log("without the label, the Application goes and the install stays")
	labelCluster("")
	f.eventually(func() error { return contains(fmt.Sprintf("%d left", len(f.list())), "0 left") })
	for _, name := range []string{"apl-webhook", "apl-controller"} {
		_, err := f.Client.AppsV1().Deployments(name).Get(t.Context(), name, metav1.GetOptions{})
		f.check(err)
	}
}
