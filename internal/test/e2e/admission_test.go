//go:build e2e

package e2e

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
)

// admission installs the webhook, and shows that a refused Application does not stop the others of the root app's folder.
// It starts with inline apps and a paused operator, and leaves a broken platform.
func (p *platform) admission() {
	t := p.t
	p.run(migrate + " && kubectl-apl bootstrap --repo values")
	p.push()
	p.waitUntilSynced()
	// By default Argo CD retries a failed sync for minutes before it reads the next commit.
	p.patch(argocd.RootApp, `{"spec":{"syncPolicy":{"retry":{"limit":0}}}}`)

	webhook := p.installFromValuesRepo()
	webhook.wantDown()
	webhook.start()
	p.edit("docs-wiki", "releaseName: wiki", "releaseName: wiki\n      ignoreMissingValueFiles: true")
	p.refusedAlone("enforcing", "denied the request")

	escape := `[{"op":"remove","path":"/metadata/labels"},{"op":"remove","path":"/spec/sources"}]`
	_, err := p.apps.Patch(t.Context(), "observe-telemetry", types.JSONPatchType, []byte(escape), metav1.PatchOptions{})
	p.check(contains(fmt.Sprint(err), "reverting to inline values disables the custom file"))

	webhook.stop()
	p.refusedAlone("down", "failed calling webhook")

	p.run("kubectl-apl webhook manifests --policy >policy.yaml")
	p.Install(t, p.read(filepath.Join(p.dir, "policy.yaml"))) // the API server asks policies before webhooks
	p.refusedAlone("policy", "ValidatingAdmissionPolicy")
}

// installFromValuesRepo installs our chart as the manual's first choice does, with its defaults. No pod is ready afterwards.
func (p *platform) installFromValuesRepo() *webhookPod {
	p.Namespace(p.t, "apl-secrets")
	webhook := p.newWebhookPod()
	webhook.copyChart("project")
	p.run("cd project; git init -q -b main; git add -A; git commit -qm Start; git tag v1")
	application := p.chartApplication("file://" + p.dir + "/project")
	p.check(os.WriteFile(filepath.Join(p.dir, "values", applicationFile("apl")), []byte(application), 0o600))
	p.run("cd values; git add -A; git commit -qm 'Install the webhook'")
	p.push()
	p.awaitChart()
	p.waitUntilSynced()
	return webhook
}

// refusedAlone pushes a label for the bad Application's neighbour, which must arrive while the bad one is refused.
func (p *platform) refusedAlone(label, refusal string) {
	p.t.Helper()
	p.eventually(func() error { // which also shows that a person's dry run is refused
		bad := `[{"op":"add","path":"/spec/sources/0/helm/ignoreMissingValueFiles","value":true}]`
		_, err := p.apps.Patch(p.t.Context(), "docs-wiki", types.JSONPatchType, []byte(bad), metav1.PatchOptions{DryRun: []string{metav1.DryRunAll}})
		return contains(fmt.Sprint(err), refusal)
	})
	p.edit("mail-mailer-cache", "\n  labels:\n", "\n  labels:\n    "+label+": arrived\n")
	since := p.app(argocd.RootApp).GetResourceVersion()
	p.push()
	p.eventually(func() error {
		root := p.app(argocd.RootApp)
		return errors.Join(
			contains(field(p.app("mail-mailer-cache"), "metadata", "labels", label), "arrived"),
			contains(field(root, "status", "sync", "status"), "OutOfSync"),
			contains(field(root, "status", "operationState", "phase"), "Failed"),
			contains(field(root, "status", "operationState", "message"), refusal))
	})
	if strings.Contains(field(p.app("docs-wiki"), "spec", "sources"), "ignoreMissingValueFiles") {
		p.t.Fatalf("%s: the bad Application was applied", label)
	}
	// A cached diff can get the root app going again, so its last state alone proves nothing.
	for _, root := range p.history(argocd.RootApp, since) {
		if field(root, "status", "sync", "status") == "Unknown" && strings.Contains(field(root, "status", "conditions"), "dryrun") {
			p.t.Errorf("%s: a refused dry run has turned the root app Unknown", label)
			break
		}
	}
}

// history returns every state that an Application has had after a resourceVersion.
func (p *platform) history(name, since string) (states []*unstructured.Unstructured) {
	p.t.Helper()
	last, seconds := p.app(name).GetResourceVersion(), int64(60)
	events, err := p.apps.Watch(p.t.Context(),
		metav1.ListOptions{FieldSelector: "metadata.name=" + name, ResourceVersion: since, TimeoutSeconds: &seconds})
	p.check(err)
	defer events.Stop()
	for event := range events.ResultChan() {
		if app, ok := event.Object.(*unstructured.Unstructured); ok {
			if states = append(states, app); app.GetResourceVersion() == last {
				return states
			}
		}
	}
	p.t.Fatalf("the watch of %s ended early", name)
	return nil
}

// edit commits a change to an Application file.
func (p *platform) edit(name, old, updated string) {
	p.t.Helper()
	file := filepath.Join(p.dir, "values/env/manifests/namespaces/argocd/applications", name+".yaml")
	p.check(os.WriteFile(file, []byte(strings.Replace(string(p.read(file)), old, updated, 1)), 0o600))
	p.run("git -C values commit -qam 'Edit " + name + "'")
}
