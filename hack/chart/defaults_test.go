//go:build e2e

package chart

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// TestDefaultsEnforce installs the chart with nothing but the image, and applies the files of the README's demo.
func TestDefaultsEnforce(t *testing.T) {
	t.Parallel()
	const testdata = "../../testdata/"
	r := newRelease(t)
	r.Apply(t, "apl-operator", nil, testdata+"platform/live/applications.yaml")
	r.helm("install", "apl", chartDir, "--set", setImage)
	r.startWebhook()

	read := func(name string, into any) {
		check(t, yaml.Unmarshal(fixture.Must(os.ReadFile(testdata+"demo/apply/"+name)), into))
	}
	submit := func(name string) error {
		submission := &corev1.ConfigMap{}
		read(name, submission)
		_, err := r.Client.CoreV1().ConfigMaps(submission.Namespace).Create(t.Context(), submission, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		return err
	}
	swapped := &unstructured.Unstructured{}
	read("swapped-files.yaml", swapped)
	applications := r.Dynamic.Resource(testcluster.Applications()).Namespace("argocd")
	for _, manager := range []string{"kubectl", "argocd-controller"} {
		await.NoError(t, "the denial of swapped value files", func() error {
			_, err := applications.Apply(t.Context(), swapped.GetName(), swapped, metav1.ApplyOptions{FieldManager: manager, Force: true})
			return isDenial(err, "the custom file is listed first")
		})
	}
	check(t, isDenial(submit("invalid-value.yaml"), "kubectl apl schema publish"))
	check(t, isDenial(submit("valid-value.yaml"), "kubectl apl schema publish"))

	publish := exec.CommandContext(t.Context(), "kubectl-apl", "schema", "publish", "--charts", fixture.Must(filepath.Abs(testdata+"platform")))
	publish.Dir = t.TempDir()
	publish.Env = []string{"KUBECONFIG=" + r.kubeconfig, "HOME=" + t.TempDir()}
	if out, err := publish.CombinedOutput(); err != nil {
		t.Fatalf("schema publish: %v\n%s", err, out)
	}
	await.NoError(t, "the webhook to admit a valid value", func() error { return submit("valid-value.yaml") })
	check(t, isDenial(submit("invalid-value.yaml"), "autoscaling.maxReplicas: expected integer"))
}

// isDenial returns nil if err is a webhook's denial with the given text.
func isDenial(err error, text string) error {
	message := fmt.Sprint(err)
	if !strings.Contains(message, "denied the request") || !strings.Contains(message, text) {
		return fmt.Errorf("want a denial with %q, got %s", text, message)
	}
	return nil
}

// startWebhook runs the release's webhook until the test ends. No Service works here, so the API server gets its address on loopback.
func (r release) startWebhook() {
	t := r.t
	port := strconv.Itoa(testcluster.FreePort(t))
	configurations := r.Client.AdmissionregistrationV1().ValidatingWebhookConfigurations()
	configuration, err := configurations.Get(t.Context(), "apl-webhook", metav1.GetOptions{})
	check(t, err)
	for i, webhook := range configuration.Webhooks {
		url := "https://127.0.0.1:" + port + *webhook.ClientConfig.Service.Path
		configuration.Webhooks[i].ClientConfig = admissionregistrationv1.WebhookClientConfig{URL: &url}
	}
	_, err = configurations.Update(t.Context(), configuration, metav1.UpdateOptions{})
	check(t, err)
	r.AwaitWebhooks(t)

	command := r.WebhookCommand(t, port)
	webhook := exec.CommandContext(t.Context(), command[0], command[1:]...)
	webhook.Stderr = t.Output()
	check(t, webhook.Start())
	t.Cleanup(func() { _ = webhook.Wait() }) // The end of the test kills it.
}
