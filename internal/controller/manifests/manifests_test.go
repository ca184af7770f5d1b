//go:build apiserver

package manifests_test

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubectl-apl/kubectl-apl/internal/controller/manifests"
	"github.com/kubectl-apl/kubectl-apl/internal/test/await"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

const (
	own = "apl-controller"
	// forRemovals stands for all rules of the hand-over.
	forRemovals = "get,patch some kinds, but no Secrets"
)

func TestInstall(t *testing.T) {
	c := testcluster.Start(t)
	namespaces := []string{own, "argocd", "default", "otomi", "apl-operator", "apl-secrets", "apl-webhook", "apl-submissions", "123"}
	for _, name := range []string{"otomi", "apl-operator", "apl-secrets"} {
		c.Namespace(t, name)
	}
	always := []string{
		"apl-controller: create leases",
		"apl-controller: get,update leases/apl-controller",
		"apl-controller: get,create,patch configmaps/apl-controller",
		"apl-controller: create,patch events",
		"apl-operator: get configmaps/apl-operator-state",
		"apl-operator: get deployments/apl-operator",
		"argocd: get,list,watch,patch applications",
		"argocd: create,patch events",
		"argocd: list deployments",
		"otomi: get configmaps/otomi-status",
	}
	for _, namespace := range namespaces {
		always = append(always, namespace+": "+forRemovals)
	}

	// The webhook's namespaces do not exist yet.
	plain := render(t, manifests.Options{Image: "image", GitSecret: manifests.DefaultGitSecret})
	c.Install(t, plain)
	awaitRights(t, c, namespaces, append(slices.Clone(always), "apl-secrets: get secrets/apl-git-config"))
	checkRestricted(t, c)
	c.Uninstall(t, bytes.SplitN(plain, []byte("\n---\n"), 2)[1]) // without a controller manager, a namespace never goes

	// Names that YAML would read as numbers stay text.
	for _, name := range []string{"apl-webhook", "apl-submissions", "123"} {
		c.Namespace(t, name)
	}
	all := render(t, manifests.Options{Image: "1.0", GitSecret: "123/456", MoveNew: true, Webhook: true})
	c.Install(t, all)
	want := append(slices.Clone(always), "123: get secrets/456", "argocd: list appprojects", "argocd: get configmaps/argocd-cm",
		"apl-webhook: get,list,create,patch,delete configmaps", "apl-submissions: get,list,create,patch,delete configmaps")
	for _, namespace := range namespaces {
		want = append(want, namespace+": list applications", namespace+": list imageupdaters")
	}
	awaitRights(t, c, namespaces, want)
	checkRestricted(t, c)

	c.Uninstall(t, all)
	awaitRights(t, c, namespaces, nil)
	for _, name := range namespaces {
		namespace, err := c.Client.CoreV1().Namespaces().Get(t.Context(), name, metav1.GetOptions{})
		if err != nil || (namespace.DeletionTimestamp != nil) != (name == own) {
			t.Errorf("only the controller's namespace may be deleted; %s: %v, %v", name, namespace.Status.Phase, err)
		}
	}
}

func render(t *testing.T, o manifests.Options) []byte {
	t.Helper()
	out, err := manifests.Render(o)
	if err != nil {
		t.Fatal(err)
	}
	return out
}

// awaitRights waits until the API server grants the service account exactly want, beyond what every account may do.
func awaitRights(t *testing.T, c *testcluster.Cluster, namespaces, want []string) {
	t.Helper()
	slices.Sort(want)
	await.NoError(t, "the rights of the service account", func() error {
		common := rights(t, c, "nobody", namespaces)
		got := slices.DeleteFunc(rights(t, c, own, namespaces), func(right string) bool { return slices.Contains(common, right) })
		if !slices.Equal(want, got) {
			return fmt.Errorf("they differ (-want +got):\n%s", cmp.Diff(want, got))
		}
		return nil
	})
}

// rights returns what kubectl auth can-i --list shows for a service account.
func rights(t *testing.T, c *testcluster.Cluster, account string, namespaces []string) (out []string) {
	t.Helper()
	for _, namespace := range namespaces {
		review := &authorizationv1.SelfSubjectRulesReview{Spec: authorizationv1.SelfSubjectRulesReviewSpec{Namespace: namespace}}
		err := c.Client.AuthorizationV1().RESTClient().Post().Resource("selfsubjectrulesreviews").
			SetHeader("Impersonate-User", "system:serviceaccount:"+own+":"+account).Body(review).Do(t.Context()).Into(review)
		if err != nil {
			t.Fatal(err)
		}
		for _, rule := range review.Status.ResourceRules {
			isForRemovals := slices.Equal(rule.Verbs, []string{"get", "patch"}) && len(rule.ResourceNames) == 0
			if isForRemovals && !slices.Contains(rule.Resources, "secrets") && !slices.Contains(rule.Resources, "*") {
				out = append(out, namespace+": "+forRemovals)
				continue
			}
			what := strings.Join(append(rule.Resources, rule.ResourceNames...), "/")
			out = append(out, fmt.Sprintf("%s: %s %s", namespace, strings.Join(rule.Verbs, ","), what))
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// checkRestricted checks that the namespace admits the Deployment's pod, and refuses one that may run as root.
func checkRestricted(t *testing.T, c *testcluster.Cluster) {
	t.Helper()
	deployment, err := c.Client.AppsV1().Deployments(own).Get(t.Context(), own, metav1.GetOptions{})
	if err != nil {
		t.Fatal(err)
	}
	pod := &corev1.Pod{Name: own, Spec: deployment.Spec.Template.Spec}
	dry := metav1.CreateOptions{DryRun: []string{metav1.DryRunAll}}
	if _, err := c.Client.CoreV1().Pods(own).Create(t.Context(), pod, dry); err != nil {
		t.Error(err)
	}
	pod.Spec.SecurityContext = nil
	if _, err := c.Client.CoreV1().Pods(own).Create(t.Context(), pod, dry); !apierrors.IsForbidden(err) {
		t.Errorf("the namespace admits a pod that may run as root: %v", err)
	}
}
