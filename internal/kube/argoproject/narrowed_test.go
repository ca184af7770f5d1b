package argoproject

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

func TestMayRefuseMore(t *testing.T) {
	const role, all = `{group: rbac, kind: Role}`, `{group: "*", kind: "*"}`
	const shop = `{server: "https://a.example.test", namespace: shop}`
	projectOf := func(spec string) Project {
		tree, err := values.DecodeObject("spec", []byte("{"+spec+"}"))
		if err != nil {
			t.Fatal(err)
		}
		return Project{Spec: tree}
	}
	for _, tc := range []struct{ narrow, wide string }{
		{"", "clusterResourceWhitelist: [" + role + "]"},
		{"clusterResourceWhitelist: [" + role + "]", "clusterResourceWhitelist: [" + all + "]"},
		{"namespaceResourceWhitelist: [" + role + "]", ""},
		{"namespaceResourceBlacklist: [" + role + "]", ""},
		{"destinations: [" + shop + "]", `destinations: [{server: "*", namespace: "sh*"}]`},
		{"destinations: [" + shop + `, {server: "*", namespace: "!db"}]`, "destinations: [" + shop + "]"},
	} {
		narrow, wide := projectOf(tc.narrow), projectOf(tc.wide)
		if !narrow.MayRefuseMore(wide) || wide.MayRefuseMore(narrow) || narrow.MayRefuseMore(narrow) {
			t.Errorf("only the change from {%s} to {%s} must refuse more", tc.wide, tc.narrow)
		}
	}
}
