//go:build apiserver

package config_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"pgregory.net/rapid"

	"github.com/kubectl-apl/kubectl-apl/config"
	"github.com/kubectl-apl/kubectl-apl/internal/check"
	"github.com/kubectl-apl/kubectl-apl/internal/check/admission"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
)

// nowhere is where no webhook listens.
const nowhere = "https://127.0.0.1:1"

// TestCluster holds the manifests to a real API server, one part after the other, since they would meet.
func TestCluster(t *testing.T) {
	c := testcluster.Start(t)
	t.Run("Policy", func(t *testing.T) { testPolicy(t, c) })
	t.Run("Down", func(t *testing.T) { testDown(t, c) })
	t.Run("Conditions", func(t *testing.T) { testConditions(t, c) })
	t.Run("PlatformWrites", func(t *testing.T) { testPlatformWrites(t, c) })
	t.Run("Recorded", func(t *testing.T) { testRecorded(t, c) })
	t.Run("Install", func(t *testing.T) { testInstall(t, c) })
	t.Run("Instances", func(t *testing.T) { testInstances(t, c) })
}

// dryRun asks the server to make an Application, without making it.
func dryRun(c *testcluster.Cluster, object map[string]any) error {
	_, err := c.Dynamic.Resource(testcluster.Applications()).Namespace(argocd.Namespace).Create(context.Background(),
		&unstructured.Unstructured{Object: argocd.Copy(object)}, metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}})
	return err
}

// testPolicy holds the rule in CEL to the verdicts of admission, which are those of check: no object is told apart by them.
func testPolicy(t *testing.T, c *testcluster.Cluster) {
	policy := manifests(t, config.Options{Policy: true})
	c.Install(t, policy)
	bad := application("harbor-harbor", "harbor", custom, managed)
	awaitRefused := func(refused bool) {
		t.Helper()
		await.Until(t, "the API server to apply or drop the policy", func() bool {
			return apierrors.IsForbidden(dryRun(c, bad)) == refused
		})
	}
	awaitRefused(true)
	if err := dryRun(c, bad); !strings.Contains(err.Error(), "has to be exactly "+managed+", then "+custom+" (value-files-order)") {
		t.Errorf("the refusal does not name the files: %v", err)
	}
	for _, name := range []string{"team-a-web", "harbor-harbor"} { // CEL has a budget, and who exceeds it is refused
		large := application(name, strings.TrimSuffix(strings.TrimSuffix(name, "-web"), "-harbor"), managed, custom)
		helm := large["spec"].(map[string]any)["sources"].([]any)[0].(map[string]any)["helm"].(map[string]any)
		helm["values"] = strings.Repeat("a", 900_000)
		if name == "team-a-web" {
			helm["valueFiles"] = manyFiles()
		}
		if err := dryRun(c, large); err != nil {
			t.Errorf("%s is too large: %v", name, err)
		}
	}
	refused, allowed := 0, 0
	rapid.Check(t, func(t *rapid.T) {
		for _, object := range rapid.SliceOfN(drawnApplication(), 10, 10).Draw(t, "applications") {
			if strings.Contains(fmt.Sprint(object), "/../") {
				continue // paths that go up are not worked out in CEL: where nothing else tells which app is meant, the policy says nothing
			}
			var want []finding.Finding
			for _, f := range judged(t, nil, object).Denied {
				if f.Rule == check.RuleOrder {
					want = append(want, f)
				}
			}
			err := dryRun(c, object)
			switch {
			case err != nil && (!apierrors.IsForbidden(err) || !strings.Contains(err.Error(), "("+check.RuleOrder+")")):
				t.Fatalf("%v: %v", object, err)
			case (err != nil) != (len(want) > 0):
				t.Fatalf("%v: the policy says %v, admission %v", object, err, want)
			case err != nil:
				refused++
			default:
				allowed++
			}
		}
	})
	if refused == 0 || allowed == 0 {
		t.Errorf("of what was drawn %d were refused and %d allowed", refused, allowed)
	}
	c.Uninstall(t, policy)
	awaitRefused(false)
}

// testConditions holds that everything of which admission has a word reaches the webhook: Applications that are made, and what becomes of others.
func testConditions(t *testing.T, c *testcluster.Cluster) {
	live := map[string]*unstructured.Unstructured{}
	applications := c.Dynamic.Resource(testcluster.Applications()).Namespace(argocd.Namespace)
	for _, name := range names() {
		object, err := applications.Create(t.Context(), &unstructured.Unstructured{Object: application(name, "harbor", managed, custom)}, metav1.CreateOptions{})
		if err != nil {
			t.Fatal(err)
		}
		live[name] = object
	}
	c.Webhooks(t, manifests(t, config.Options{}), nowhere, nil)
	rapid.Check(t, func(t *rapid.T) {
		for _, object := range rapid.SliceOfN(drawnApplication(), 10, 10).Draw(t, "applications") {
			updated := &unstructured.Unstructured{Object: argocd.Copy(object)}
			old := live[updated.GetName()]
			updated.SetResourceVersion(old.GetResourceVersion())
			_, err := applications.Update(context.Background(), updated, metav1.UpdateOptions{DryRun: []string{metav1.DryRunAll}})
			reaches(t, err, old.Object, object)
			if err = dryRun(c, object); apierrors.IsAlreadyExists(err) { // which is seen after all webhooks
				err = nil
			}
			reaches(t, err, nil, object)
		}
	})
	c.Webhooks(t, manifests(t, config.Options{Mode: "audit"}), nowhere, nil)
	c.DeleteAll(t, testcluster.Applications())
}

// reaches demands that the webhook was called when admission has a word. Nobody answers, so that the error tells.
func reaches(t *rapid.T, err error, old, object map[string]any) {
	if err != nil && !strings.Contains(err.Error(), `failed calling webhook "applications.apl.io"`) {
		t.Fatalf("%v: %v", object, err)
	}
	if v := judged(t, old, object); err == nil && len(v.Denied)+len(v.Warnings) > 0 {
		t.Fatalf("%v does not reach the webhook, which would say %v", object, v)
	}
}

// judged is what admission says to an Application; old is nil for one that is made.
func judged(t *rapid.T, old, object map[string]any) admission.Verdict {
	updated, err := argocd.New(object)
	if err != nil {
		t.Fatal(err)
	}
	if old == nil {
		return admission.Application(nil, updated)
	}
	before, err := argocd.New(old)
	if err != nil {
		t.Fatal(err)
	}
	return admission.Application(before, updated)
}

// testInstall holds that the server takes all objects, twice, and a pod of the Deployment in a namespace that it restricts.
func testInstall(t *testing.T, c *testcluster.Cluster) {
	for range 2 {
		c.Install(t, manifests(t, config.Options{}))
	}
	deployment, err := c.Client.AppsV1().Deployments(catalog.Namespace).Get(t.Context(), "apl-webhook", metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	template := deployment.Spec.Template
	pod := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
	pod.Name = "apl-webhook"
	if _, err := c.Client.CoreV1().Pods(catalog.Namespace).Create(t.Context(), pod, metav1.CreateOptions{}); err != nil {
		t.Error(err)
	}
	pod.Spec.SecurityContext = nil
	pod.Name = "loose"
	if _, err := c.Client.CoreV1().Pods(catalog.Namespace).Create(t.Context(), pod, metav1.CreateOptions{}); !apierrors.IsForbidden(err) {
		t.Errorf("the namespace takes a pod that may run as root: %v", err)
	}
}
