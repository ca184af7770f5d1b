package argocd

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestIgnored(t *testing.T) {
	a := &Application{object: map[string]any{"spec": map[string]any{"ignoreDifferences": []any{
		map[string]any{"group": "apps", "kind": "Deployment", "name": "web", "jsonPointers": []any{"/spec/replicas", 7}}, "no entry",
	}}}}
	if diff := cmp.Diff([]Ignored{{Group: "apps", Kind: "Deployment", Name: "web", Pointers: []string{"/spec/replicas"}}, {}}, a.Ignored()); diff != "" {
		t.Errorf("(-want +got)\n%s", diff)
	}
}

// TestIgnoredByAll reads argocd-cm in both of its forms.
func TestIgnoredByAll(t *testing.T) {
	got, err := IgnoredByAll(map[string]string{
		"resource.customizations":                                          "apps/StatefulSet: {ignoreDifferences: 'jsonPointers: [/a]', health.lua: x}\n",
		"resource.customizations.ignoreDifferences.all":                    "managedFieldsManagers: [hpa]\n",
		"resource.customizations.ignoreDifferences.cert-manager.io_Issuer": "jqPathExpressions:\n- .spec.a\n",
		"resource.customizations.ignoreDifferences.Secret":                 "jsonPointers: [/data]\n",
		"resource.customizations.health.apps_Deployment":                   "return {}",
		"resource.compareoptions":                                          "ignoreAggregatedRoles: true\nignoreResourceStatusField: none\n",
	})
	want := []Ignored{
		{Kind: "Secret", Pointers: []string{"/data"}}, {Group: "*", Kind: "*", Managers: []string{"hpa"}},
		{Group: "apps", Kind: "StatefulSet", Pointers: []string{"/a"}}, {Group: "cert-manager.io", Kind: "Issuer", Expressions: []string{".spec.a"}},
		{Group: "rbac.authorization.k8s.io", Kind: "ClusterRole", Expressions: []string{"select(.aggregationRule).rules"}},
	}
	if diff := cmp.Diff(want, got); diff != "" || err != nil {
		t.Errorf("%v (-want +got)\n%s", err, diff)
	}
	if _, err := IgnoredByAll(map[string]string{"resource.customizations.ignoreDifferences.all": "a: ["}); err == nil {
		t.Error("what does not parse is no rule")
	}
}
