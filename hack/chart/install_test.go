//go:build e2e

package chart

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
)

// newPlatform starts a cluster with the platform's namespaces and the given ones, for a parallel test.
func newPlatform(t *testing.T, namespaces ...string) release {
	t.Parallel()
	return newRelease(t, append(namespaces, "otomi", "apl-operator", "apl-secrets")...)
}

func (r release) refuses(want string, args ...string) {
	r.t.Helper()
	out, err := r.try(args...)
	if err == nil || !strings.Contains(out, want) {
		r.t.Fatalf("helm %s must fail with %q: %v\n%s", args, want, err, out)
	}
}

func install(chart, set string, more ...string) []string {
	return append([]string{"install", "apl", chart, "--set", setImage + "," + set}, more...)
}

func upgrade(set string, more ...string) []string {
	return append([]string{"upgrade", "apl", chartDir, "--reuse-values", "--set", set}, more...)
}

// activeNamespaces returns the chart's namespaces, and fails if one of them has been deleted.
func (r release) activeNamespaces() []*corev1.Namespace {
	r.t.Helper()
	var all []*corev1.Namespace
	for _, name := range []string{"apl-webhook", "apl-submissions", "apl-controller"} {
		namespace, err := r.Client.CoreV1().Namespaces().Get(r.t.Context(), name, metav1.GetOptions{})
		check(r.t, err)
		if namespace.DeletionTimestamp != nil {
			r.t.Fatalf("the namespace %s was deleted", name)
		}
		all = append(all, namespace)
	}
	return all
}

func TestInstallIntoNamespacesThatExist(t *testing.T) {
	r := newPlatform(t, "apl-controller", "apl-webhook")
	const set = "controller.enabled=true,createNamespaces=false,imagePullSecrets[0].name=registry"
	r.refuses("run kubectl create namespace apl-submissions", install(chartDir, set)...)
	r.Namespace(t, "apl-submissions")
	r.helm(install(chartDir, set, "-n", "apl-webhook")...)
	r.refuses("cannot be imported", install(chartDir, "controller.enabled=true")...)
	r.helm("uninstall", "apl", "-n", "apl-webhook")
	for _, namespace := range r.activeNamespaces() {
		if len(namespace.Labels) != 1 || len(namespace.Annotations) != 0 {
			t.Errorf("the chart has changed a namespace: %v", namespace.ObjectMeta)
		}
	}

	t.Log("a parent chart can own them, and the subchart does not render them a second time")
	parent := t.TempDir()
	check(t, os.CopyFS(filepath.Join(parent, "charts", "apl"), os.DirFS(chartDir)))
	check(t, os.Mkdir(filepath.Join(parent, "templates"), 0o700))
	for name, text := range map[string]string{
		"Chart.yaml":               "{apiVersion: v2, name: parent, version: 1.0.0, dependencies: [{name: apl, alias: guard, version: '>=0.0.0-0', condition: guard.enabled}]}",
		"values.yaml":              "guard: {enabled: true, createNamespaces: false, image: {repository: example.com/apl}}",
		"templates/namespace.yaml": "apiVersion: v1\nkind: Namespace\nmetadata: {name: apl-webhook}\n",
	} {
		check(t, os.WriteFile(filepath.Join(parent, name), []byte(text), 0o600))
	}
	r.helm("install", "parent", parent, "--take-ownership")
	r.helm("upgrade", "parent", parent)
	manifest, err := r.try("get", "manifest", "parent")
	if err != nil || strings.Count(manifest, "\nkind: Namespace\n") != 1 {
		t.Errorf("the release must have one namespace: %v\n%s", err, manifest)
	}
}

func TestTurningOffCreateNamespacesDeletesNone(t *testing.T) {
	r := newPlatform(t)
	r.helm(install(releasedChart(t, "6490506a"), "controller.enabled=true")...)
	for _, args := range [][]string{
		upgrade("createNamespaces=false,controller.enabled=false"),
		upgrade("createNamespaces=true,controller.enabled=true"),
		upgrade("createNamespaces=false"),
		{"uninstall", "apl"},
	} {
		r.helm(args...)
		for _, namespace := range r.activeNamespaces() {
			if namespace.Labels["pod-security.kubernetes.io/enforce"] != "restricted" {
				t.Errorf("after helm %s, %s has the labels %v", args, namespace.Name, namespace.Labels)
			}
		}
	}
}

// The enforcer of AKS has changed a release that lacked the annotation. Helm 4 applies on the server, where that conflicts.
func TestUpgradeOnAKS(t *testing.T) {
	r := newPlatform(t)
	r.helm(install(releasedChart(t, "6490506a"), "mode=audit,instances.enabled=true")...)
	configurations := r.Client.AdmissionregistrationV1().ValidatingWebhookConfigurations()
	configuration, err := configurations.Get(t.Context(), "apl-webhook", metav1.GetOptions{})
	check(t, err)
	excluded := metav1.LabelSelectorRequirement{Key: "kubernetes.azure.com/managedby", Operator: metav1.LabelSelectorOpNotIn, Values: []string{"aks"}}
	for _, webhook := range configuration.Webhooks {
		webhook.NamespaceSelector.MatchExpressions = append(webhook.NamespaceSelector.MatchExpressions, excluded)
	}
	enforced, err := configurations.Update(t.Context(), configuration, metav1.UpdateOptions{FieldManager: "admissionsenforcer"})
	check(t, err)

	for _, step := range []struct{ set, policy, disabled string }{
		{"mode=enforce", "Fail", "true"},
		{`mode=warn,webhook.validatingWebhookConfigurationAnnotations.admissions\.enforcer/disabled=no`, "Ignore", "no"},
	} {
		r.helm(upgrade(step.set)...)
		configuration, err = configurations.Get(t.Context(), "apl-webhook", metav1.GetOptions{})
		check(t, err)
		last := configuration.Webhooks[len(configuration.Webhooks)-1]
		if string(*last.FailurePolicy) != step.policy || configuration.Annotations["admissions.enforcer/disabled"] != step.disabled {
			t.Errorf("%s: got the failure policy %s and the annotations %v", step.set, *last.FailurePolicy, configuration.Annotations)
		}
		for i, webhook := range configuration.Webhooks {
			if webhook.NamespaceSelector.String() != enforced.Webhooks[i].NamespaceSelector.String() {
				t.Errorf("%s: %s selects %s", step.set, webhook.Name, webhook.NamespaceSelector)
			}
		}
	}
}

func TestUpgradeToTheNewValues(t *testing.T) {
	r := newPlatform(t, "git-server")
	r.helm(install(releasedChart(t, "6490506a"), "controller.enabled=true")...)

	t.Log("the chart adds no first ingress policy to the git server")
	const policy = "controller.gitNetworkPolicy.enabled=true"
	const refusal = "no NetworkPolicy guards the git server"
	const header = "apiVersion: networking.k8s.io/v1\nkind: NetworkPolicy\nmetadata: {name: %s, namespace: git-server}\nspec: %s\n"
	for name, spec := range map[string]string{
		"egress":     "{podSelector: {}, policyTypes: [Egress]}",
		"other":      "{podSelector: {matchLabels: {app: other}}}",
		"all-others": "{podSelector: {matchExpressions: [{key: app, operator: NotIn, values: [git-server]}]}}",
	} {
		r.Install(t, fmt.Appendf(nil, header, name, spec))
	}
	r.refuses(refusal, upgrade(policy)...)
	r.Install(t, fmt.Appendf(nil, header, "platform", "{podSelector: {}, policyTypes: [Ingress]}"))

	t.Log("the API server takes the objects, and the restricted namespaces admit the pods")
	values := filepath.Join(t.TempDir(), "values.yaml")
	controller := fmt.Sprintf("  chartSecret: logins\n  caCertificates: {data: %q}\n", certificate)
	check(t, os.WriteFile(values, []byte("webhook:"+podValues+"controller:"+podValues+controller), 0o600))
	r.helm(upgrade(policy+",webhook.replicaCount=1", "--values", values)...)
	for _, name := range []string{"apl-webhook", "apl-controller"} {
		deployment, err := r.Client.AppsV1().Deployments(name).Get(t.Context(), name, metav1.GetOptions{})
		check(t, err)
		pod := &corev1.Pod{ObjectMeta: deployment.Spec.Template.ObjectMeta, Spec: deployment.Spec.Template.Spec}
		pod.Name = name
		_, err = r.Client.CoreV1().Pods(name).Create(t.Context(), pod, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
		check(t, err)
	}

	t.Log("the chart's own policy does not count as a guard")
	policies := r.Client.NetworkingV1().NetworkPolicies("git-server")
	_, err := policies.Patch(t.Context(), "platform", types.MergePatchType, []byte(`{"spec": {"policyTypes": ["Egress"]}}`), metav1.PatchOptions{})
	check(t, err)
	r.refuses(refusal, upgrade("mode=warn")...)
}
