//go:build apiserver || e2e

package testcluster

import (
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
)

// Kubeconfig writes an administrator's kubeconfig file, and returns its path.
func (c *Cluster) Kubeconfig(t testing.TB) string {
	t.Helper()
	return c.user(t, envtest.User{Name: "admin", Groups: []string{"system:masters"}})
}

// ArgoCDAccount is the user name of Argo CD's application controller in a real cluster.
const ArgoCDAccount = "system:serviceaccount:argocd:argocd-application-controller"

// ArgoCDKubeconfig returns the path of a kubeconfig for an administrator with the name ArgoCDAccount. The path has colons,
// so it cannot stand in KUBECONFIG.
func (c *Cluster) ArgoCDKubeconfig(t testing.TB) string {
	t.Helper()
	return c.user(t, envtest.User{Name: ArgoCDAccount, Groups: []string{"system:masters"}})
}

// UserKubeconfig creates a user with only the given rules, cluster-wide, and returns the path of its kubeconfig.
func (c *Cluster) UserKubeconfig(t testing.TB, name string, rules ...rbacv1.PolicyRule) string {
	t.Helper()
	meta := metav1.ObjectMeta{Name: name}
	role := &rbacv1.ClusterRole{ObjectMeta: meta, Rules: rules}
	if _, err := c.Client.RbacV1().ClusterRoles().Create(context.Background(), role, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	binding := &rbacv1.ClusterRoleBinding{
		ObjectMeta: meta,
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: name},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: name}},
	}
	if _, err := c.Client.RbacV1().ClusterRoleBindings().Create(context.Background(), binding, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	c.awaitAccess(t, "", name, rules)
	return c.user(t, envtest.User{Name: name})
}

// MemberKubeconfig is like UserKubeconfig, but grants the rules in one namespace only.
func (c *Cluster) MemberKubeconfig(t testing.TB, namespace, name string, rules ...rbacv1.PolicyRule) string {
	t.Helper()
	meta := metav1.ObjectMeta{Name: name, Namespace: namespace}
	role := &rbacv1.Role{ObjectMeta: meta, Rules: rules}
	if _, err := c.Client.RbacV1().Roles(namespace).Create(context.Background(), role, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	binding := &rbacv1.RoleBinding{
		ObjectMeta: meta,
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: name},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: name}},
	}
	if _, err := c.Client.RbacV1().RoleBindings(namespace).Create(context.Background(), binding, metav1.CreateOptions{}); err != nil {
		t.Fatal(err)
	}
	c.awaitAccess(t, namespace, name, rules)
	return c.user(t, envtest.User{Name: name})
}

// awaitAccess waits until a new role is in effect: the authorizer reads roles and bindings from a cache.
func (c *Cluster) awaitAccess(t testing.TB, namespace, user string, rules []rbacv1.PolicyRule) {
	t.Helper()
	if len(rules) == 0 {
		return
	}
	rule := rules[0]
	access := &authorizationv1.ResourceAttributes{Namespace: namespace, Verb: rule.Verbs[0], Group: rule.APIGroups[0], Resource: rule.Resources[0]}
	if len(rule.ResourceNames) > 0 {
		access.Name = rule.ResourceNames[0]
	}
	review := &authorizationv1.SubjectAccessReview{Spec: authorizationv1.SubjectAccessReviewSpec{User: user, ResourceAttributes: access}}
	const interval = 20 * time.Millisecond
	if err := wait.PollUntilContextTimeout(t.Context(), interval, time.Minute, true, func(ctx context.Context) (bool, error) {
		answer, err := c.Client.AuthorizationV1().SubjectAccessReviews().Create(ctx, review, metav1.CreateOptions{})
		return err == nil && answer.Status.Allowed, err
	}); err != nil {
		t.Fatalf("wait for the role of %s: %v", user, err)
	}
}

func (c *Cluster) user(t testing.TB, user envtest.User) string {
	t.Helper()
	added, err := c.env.AddUser(user, nil)
	if err != nil {
		t.Fatal(err)
	}
	data, err := added.KubeConfig()
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join(t.TempDir(), user.Name+".kubeconfig")
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}
