//go:build apiserver || e2e

package testcluster

import (
	"context"
	"encoding/base64"
	"strings"
	"testing"
	"time"

	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
)

// Webhooks applies only the ValidatingWebhookConfigurations in manifests, and waits until the API server calls them.
// Services do not work here, so each Service reference becomes the given URL (https://127.0.0.1:PORT) plus its path.
// The PEM in caBundle verifies the server, and may be empty. A second call updates the configurations.
func (c *Cluster) Webhooks(t testing.TB, manifests []byte, url string, caBundle []byte) {
	t.Helper()
	objects, err := decode(manifests)
	if err != nil {
		t.Fatal(err)
	}
	installed := false
	for _, object := range objects {
		if object.GetKind() != "ValidatingWebhookConfiguration" {
			continue
		}
		hooks, _, _ := unstructured.NestedSlice(object.Object, "webhooks")
		for i := range hooks {
			hook := hooks[i].(map[string]any)
			path, _, _ := unstructured.NestedString(hook, "clientConfig", "service", "path")
			client := map[string]any{"url": strings.TrimSuffix(url, "/") + path}
			if len(caBundle) > 0 {
				client["caBundle"] = base64.StdEncoding.EncodeToString(caBundle)
			}
			hook["clientConfig"] = client
		}
		if err := unstructured.SetNestedSlice(object.Object, hooks, "webhooks"); err != nil {
			t.Fatal(err)
		}
		if _, err := c.Dynamic.Resource(admissionregistrationv1.SchemeGroupVersion.WithResource("validatingwebhookconfigurations")).Apply(
			context.Background(), object.GetName(), object, metav1.ApplyOptions{FieldManager: "testcluster", Force: true}); err != nil {
			t.Fatal(err)
		}
		installed = true
	}
	if !installed {
		t.Fatal("the manifests hold no ValidatingWebhookConfiguration")
	}
	c.AwaitWebhooks(t)
}

// AwaitWebhooks waits until the API server has loaded all webhooks. The server loads them in order, so this method adds
// an unreachable canary webhook last, and polls until the canary takes effect.
func (c *Cluster) AwaitWebhooks(t testing.TB) {
	t.Helper()
	const patience, pause = time.Minute, 20 * time.Millisecond
	label := map[string]string{"testcluster": "canary"}
	nowhere, fail, none := "https://127.0.0.1:1", admissionregistrationv1.Fail, admissionregistrationv1.SideEffectClassNone
	hooks := c.Client.AdmissionregistrationV1().ValidatingWebhookConfigurations()
	canary, err := hooks.Create(context.Background(), &admissionregistrationv1.ValidatingWebhookConfiguration{
		ObjectMeta: metav1.ObjectMeta{GenerateName: "canary-"},
		Webhooks: []admissionregistrationv1.ValidatingWebhook{{
			Name: "canary.testcluster.test", AdmissionReviewVersions: []string{"v1"}, SideEffects: &none, FailurePolicy: &fail,
			ClientConfig:   admissionregistrationv1.WebhookClientConfig{URL: &nowhere},
			ObjectSelector: &metav1.LabelSelector{MatchLabels: label},
			Rules: []admissionregistrationv1.RuleWithOperations{{
				Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create},
				Rule:       admissionregistrationv1.Rule{APIGroups: []string{""}, APIVersions: []string{"v1"}, Resources: []string{"configmaps"}},
			}},
		}},
	}, metav1.CreateOptions{})
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := hooks.Delete(context.Background(), canary.Name, metav1.DeleteOptions{}); err != nil {
			t.Fatal(err)
		}
	}()
	object := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{GenerateName: "canary-", Labels: label}}
	err = wait.PollUntilContextTimeout(context.Background(), pause, patience, true, func(ctx context.Context) (bool, error) {
		_, err := c.Client.CoreV1().ConfigMaps("default").Create(ctx, object, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		if apierrors.IsInternalError(err) { // the API server tried to call the canary
			return true, nil
		}
		return false, err
	})
	if err != nil {
		t.Fatalf("wait until the API server knows the webhooks: %v", err)
	}
}
