//go:build e2e && long

package e2e

import (
	"bytes"
	"fmt"
	"strings"
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
)

const (
	isReady   = "HelmReleaseReady"
	hasFailed = "HelmReleaseFailed"
	chartJob  = `{"apiVersion":"batch/v1","kind":"Job","metadata":{"name":"job","annotations":{%s}},` +
		`"spec":{"suspend":%t,"template":{"spec":{"restartPolicy":"Never","containers":[{"name":"main","image":"x"}]}}}}`
	hookConfigMap = `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"hook","annotations":{"helm.sh/hook":%q}}}`
)

// testWaysOut has the releases with which Argo CD alone gets no further. They mostly wait, so all run at once, each in a
// namespace that has the name of its instance.
func testWaysOut(t *testing.T, p *platform, url string) {
	var running sync.WaitGroup
	for name, test := range map[string]func(install func(objects ...string) instance){
		"suspended": testSuspended, "restored": testRestored, "late": testLateKind, "retry": testRetry,
		"post-delete": testPostDeleteHook, "endless-hook": testEndlessHook, "lost-data": testLostData,
	} {
		running.Go(func() {
			t.Run(name, func(t *testing.T) {
				argo, own := *p.argoCD, *p
				argo.t, own.argoCD = t, &argo
				p.Namespace(t, name)
				test(func(objects ...string) instance { return newInstanceIn(&own, name, url, name, extra(objects...)) })
			})
		})
	}
	running.Wait()
}

func extra(objects ...string) string {
	return `{"greeting":"hello","extra":[` + strings.Join(objects, ",") + `]}`
}

func inline(values string) string { return `{"values":{"inline":` + values + `}}` }

func (i instance) patchMetadata(metadata string) {
	i.t.Helper()
	_, err := i.api.Patch(i.t.Context(), i.name, types.MergePatchType, []byte(`{"metadata":`+metadata+`}`), metav1.PatchOptions{})
	i.check(err)
}

func (i instance) application() *unstructured.Unstructured {
	i.t.Helper()
	live, err := i.api.Get(i.t.Context(), i.name, metav1.GetOptions{})
	i.check(err)
	application, err := i.apps.Get(i.t.Context(), field(live, "status", "helmReleaseRef", "name"), metav1.GetOptions{})
	i.check(err)
	return application
}

func (i instance) secret(name string) (*corev1.Secret, error) {
	return i.Client.CoreV1().Secrets(i.name).Get(i.t.Context(), name, metav1.GetOptions{})
}

func testSuspended(install func(...string) instance) {
	i := install(fmt.Sprintf(chartJob, "", true))
	i.becomes(`{}`, isReady, "synced and suspended")
	i.Install(i.t, []byte(`apiVersion: ops.vworkspace.io/v1alpha1
kind: Operation
metadata: {name: up, namespace: suspended}
spec:
  type: Upgrade
  engine: helm
  parameters: {valuesPatch: {greeting: again}}
  targetRef: {apiVersion: apps.vworkspace.io/v1alpha1, kind: ApplicationInstance, name: suspended}
`))
	operations := i.Dynamic.Resource(schema.GroupVersionResource{Group: "ops.vworkspace.io", Version: "v1alpha1", Resource: "operations"})
	i.eventually(func() error {
		o, err := operations.Namespace(i.name).Get(i.t.Context(), "up", metav1.GetOptions{})
		i.check(err)
		return contains(field(o, "status"), "phase:Succeeded")
	})
	i.becomes(inline(`{"empty":true,"extra":null}`), hasFailed, "renders no objects")
}

// testRestored replaces an instance as a restore of the cluster does: it gets a new UID, and its release stays.
func testRestored(install func(...string) instance) {
	i := install()
	i.becomes(`{}`, isReady, "")
	before, name := i.application().GetUID(), i.application().GetName()
	// Without an owner, the Application survives the deletion of the instance.
	mark := func(uid string) {
		patch := `{"metadata":{"labels":{"kubectl-apl/owner-uid":` + uid + `}}}`
		for _, kind := range []string{"applications", "appprojects"} {
			_, err := i.Dynamic.Resource(schema.GroupVersionResource{Group: "argoproj.io", Version: "v1alpha1", Resource: kind}).Namespace("argocd").
				Patch(i.t.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{})
			i.check(err)
		}
	}
	mark("null")
	i.delete()
	mark(`"earlier"`)

	i = install()
	i.becomes(inline(`{"greeting":"again"}`), isReady, "")
	if after := i.application().GetUID(); after != before {
		i.t.Errorf("the Application was replaced: %s, then %s", before, after)
	}
	i.delete()
	_, err := i.Client.AppsV1().Deployments(i.name).Get(i.t.Context(), i.name, metav1.GetOptions{})
	i.check(err)
}

func testLateKind(install func(...string) instance) {
	i := install(`{"apiVersion":"example.test/v1","kind":"Widget","metadata":{"name":"w"}}`, fmt.Sprintf(hookConfigMap, "pre-install"))
	i.becomes(`{}`, hasFailed, "")
	i.Install(i.t, []byte(`apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.test}
spec:
  group: example.test
  scope: Namespaced
  names: {kind: Widget, plural: widgets}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
`))
	i.becomes(`{}`, isReady, "")
	_, err := i.Client.CoreV1().ConfigMaps(i.name).Get(i.t.Context(), "hook", metav1.GetOptions{})
	i.check(err)
}

// testRetry has a quota refuse the chart's Secret: first in a sync without hooks, which is repeated by itself.
func testRetry(install func(...string) instance) {
	const secret = `{"apiVersion":"v1","kind":"Secret","metadata":{"name":%q}}`
	i := install()
	ctx, quotas := i.t.Context(), i.Client.CoreV1().ResourceQuotas(i.name)
	failsOnce := func(objects ...string) {
		none := corev1.ResourceList{"secrets": resource.MustParse("0")}
		quota, err := quotas.Create(ctx, &corev1.ResourceQuota{Name: "none", Spec: corev1.ResourceQuotaSpec{Hard: none}}, metav1.CreateOptions{})
		i.check(err)
		quota.Status = corev1.ResourceQuotaStatus{Hard: none, Used: none}
		_, err = quotas.UpdateStatus(ctx, quota, metav1.UpdateOptions{})
		i.check(err)
		i.becomes(inline(extra(objects...)), hasFailed, "exceeded quota")
		i.check(quotas.Delete(ctx, "none", metav1.DeleteOptions{}))
	}
	// longAgo spares the test the wait between two attempts.
	longAgo := func() string {
		patched, err := i.apps.Patch(ctx, i.application().GetName(), types.MergePatchType,
			[]byte(`{"status":{"operationState":{"finishedAt":"2000-01-01T00:00:00Z"}}}`), metav1.PatchOptions{})
		i.check(err)
		return field(patched, "status", "operationState", "startedAt")
	}
	failsOnce(fmt.Sprintf(secret, "first"))
	longAgo()
	i.becomes(`{}`, isReady, "")

	failsOnce(fmt.Sprintf(secret, "second"), fmt.Sprintf(hookConfigMap, "pre-upgrade"))
	started := longAgo()
	i.becomes(`{"appRef":{"catalogId":"reconciled"}}`, hasFailed, "kubectl-apl/retry=")
	i.check(contains(field(i.application(), "status", "operationState"), "startedAt:"+started))
	i.patchMetadata(`{"annotations":{"kubectl-apl/retry":"1"}}`)
	i.becomes(`{}`, isReady, "")
}

func testPostDeleteHook(install func(...string) instance) {
	i := install(fmt.Sprintf(hookConfigMap, "post-delete"))
	i.becomes(`{}`, isReady, "")
	i.eventually(func() error { return contains(fmt.Sprint(i.application().GetFinalizers()), "post-delete-finalizer") })
	i.check(i.Client.CoreV1().Namespaces().Delete(i.t.Context(), i.name, metav1.DeleteOptions{}))
	i.eventually(func() error {
		_, err := i.Client.CoreV1().Namespaces().Get(i.t.Context(), i.name, metav1.GetOptions{})
		return contains(fmt.Sprint(err), "not found")
	})
}

// testEndlessHook has a hook whose pod never starts. It holds up neither a corrected spec nor the deletion.
func testEndlessHook(install func(...string) instance) {
	const waits = "waiting for completion of hook"
	hook := fmt.Sprintf(chartJob, `"helm.sh/hook":"pre-install"`, false)
	i := install(hook)
	i.becomes(`{}`, "Installing", waits)
	i.becomes(inline(extra()), "Installing", waits)
	i.eventually(func() error { // Argo CD may write the time back
		application := i.application()
		if field(application, "spec", "syncPolicy", "automated", "prune") == "true" {
			return nil
		}
		_, _ = i.apps.Patch(i.t.Context(), application.GetName(), types.JSONPatchType, // fails once the state is gone
			[]byte(`[{"op":"replace","path":"/status/operationState/startedAt","value":"2000-01-01T00:00:00Z"}]`), metav1.PatchOptions{})
		return fmt.Errorf("the sync goes on: %s", field(application, "status", "operationState"))
	})
	i.becomes(`{}`, isReady, "")
	i.becomes(inline(strings.Replace(extra(hook), "hello", "again", 1)), "Upgrading", waits)
	i.delete()
}

// testLostData shows that the warning of admission is true, that an upgrade deletes no object that Helm would keep, and
// that the advice of that refusal works.
func testLostData(install func(...string) instance) {
	const secret = `{"apiVersion":"v1","kind":"Secret","metadata":{"name":%q,"annotations":{%s}}}`
	i := install(fmt.Sprintf(secret, "kept", `"helm.sh/resource-policy":"keep"`), fmt.Sprintf(secret, "advised", `"argocd.argoproj.io/sync-options":"Prune=false"`))
	i.becomes(inline(`{"generate":true}`), isReady, "")
	before, err := i.secret("generated")
	i.check(err)
	i.becomes(inline(`{"extra":null}`), hasFailed, "annotate it with argocd.argoproj.io/sync-options=Prune=false")
	kept, err := i.secret("kept")
	i.check(err)
	kept.Annotations["argocd.argoproj.io/sync-options"] = "Prune=false"
	_, err = i.Client.CoreV1().Secrets(kept.Namespace).Update(i.t.Context(), kept, metav1.UpdateOptions{})
	i.check(err)
	i.becomes(`{}`, isReady, "") // although it stays OutOfSync
	after, err := i.secret("generated")
	i.check(err)
	if bytes.Equal(before.Data["password"], after.Data["password"]) {
		i.t.Error("the password has stayed; the warning about lookup is outdated")
	}
	_, err = i.secret("advised")
	i.check(err)
	_, err = i.secret("kept")
	i.check(contains(fmt.Sprint(err), "not found"))
}
