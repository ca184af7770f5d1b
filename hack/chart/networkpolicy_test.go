package chart

import (
	"testing"

	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
)

// selects reports whether a selector matches labels, which are written as in kubectl -l. A nil selector matches all.
func selects(t *testing.T, selector *metav1.LabelSelector, text string) bool {
	t.Helper()
	if selector == nil {
		return true
	}
	parsed, err := metav1.LabelSelectorAsSelector(selector)
	check(t, err)
	set, err := labels.ConvertSelectorToLabelsMap(text)
	check(t, err)
	return parsed.Matches(set)
}

// admits reports whether a policy, if it is the only one, lets a pod reach a port.
func admits(t *testing.T, policy networkingv1.NetworkPolicy, namespace, podLabels string, port int) bool {
	t.Helper()
	for _, rule := range policy.Spec.Ingress {
		open := len(rule.Ports) == 0
		for _, p := range rule.Ports {
			open = open || p.Port.IntValue() == port
		}
		for _, peer := range rule.From {
			inNamespace := namespace == policy.Namespace
			if peer.NamespaceSelector != nil {
				inNamespace = selects(t, peer.NamespaceSelector, "kubernetes.io/metadata.name="+namespace)
			}
			if open && inNamespace && selects(t, peer.PodSelector, podLabels) {
				return true
			}
		}
	}
	return false
}

// The chart is rendered without a cluster, as Argo CD does, so the policy can be the first one on the server.
func TestGitNetworkPolicyCutsOffNoPlatformClient(t *testing.T) {
	for server, test := range map[string]struct {
		podLabels string
		port      int
	}{
		"git-server": {"app=git-server", 80},
		"gitea":      {"app.kubernetes.io/name=gitea,app.kubernetes.io/instance=gitea", 3000},
	} {
		all := render(t, "", "controller.enabled=true,controller.gitNetworkPolicy.enabled=true,controller.gitNetworkPolicy.server="+server)
		var policy networkingv1.NetworkPolicy
		check(t, runtime.DefaultUnstructuredConverter.FromUnstructured(all["NetworkPolicy "+server+"/apl-controller"], &policy))
		if !selects(t, &policy.Spec.PodSelector, test.podLabels) || selects(t, &policy.Spec.PodSelector, "cnpg.io/cluster=gitea-db") {
			t.Errorf("%s: the policy must select the server alone: %v", server, policy.Spec.PodSelector)
		}
		for _, client := range []struct {
			namespace, podLabels string
			port                 int
			want                 bool
		}{
			{"apl-controller", "app.kubernetes.io/name=apl-controller", test.port, true},
			{"apl-operator", "app=any", test.port, true},
			{"argocd", "app.kubernetes.io/name=argocd-repo-server", test.port, true},
			{"otomi", "app.kubernetes.io/name=otomi-api", test.port, true},
			{"istio-system", "gateway.networking.k8s.io/gateway-name=platform", test.port, true},
			{"apl-controller", "app.kubernetes.io/name=apl-controller", 22, false},
			{"apl-controller", "app=other", test.port, false},
			{"default", "app.kubernetes.io/name=apl-controller", test.port, false},
		} {
			if admits(t, policy, client.namespace, client.podLabels, client.port) != client.want {
				t.Errorf("%s: want %+v", server, client)
			}
		}
	}
}
