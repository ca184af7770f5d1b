package argoproject

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argoversion"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func application(t *testing.T, namespace, destination string) *argocd.Application {
	t.Helper()
	return fixture.Application(t, "{metadata: {name: a, namespace: "+namespace+"},"+
		" spec: {source: {repoURL: 'https://git.example.test/a/b.git', path: p}, destination: {namespace: shop, "+destination+"}}}")
}

const local, anyRepo = "server: 'https://kubernetes.default.svc'", "sourceRepos: ['*'], "

func TestRefusesApp(t *testing.T) {
	const anywhere = "destinations: [{server: '*', namespace: '*'}]"
	for _, c := range []struct{ spec, namespace, destination, want string }{
		{anyRepo + anywhere, "argocd", local, ""},
		{"sourceRepos: ['https://git.example.test/a/*'], " + anywhere, "argocd", local, ""},
		{"sourceRepos: ['https://git.example.test/*'], " + anywhere, "argocd", local, "spec.source.repoURL"},
		{anyRepo + "destinations: [{server: '*', namespace: 'sh*'}]", "argocd", local, ""},
		{anyRepo + "destinations: [{server: '*', namespace: db}]", "argocd", local, "spec.destination"},
		{anyRepo + "destinations: [{server: '*', namespace: '!shop'}, {server: '*', namespace: '*'}]", "argocd", local, "spec.destination"},
		{anyRepo + "destinations: [{server: 'https://east', namespace: '*'}]", "argocd", "name: in-cluster", "spec.destination"},
		{anyRepo + "destinations: [{name: west, namespace: '*'}]", "argocd", "name: east", "spec.destination"},
		{anyRepo + "destinations: [{server: 'https://east', namespace: '*'}]", "argocd", "name: east", ""}, // Git does not tell its URL.
		{anyRepo + anywhere, "team", local, "metadata.namespace"},
		{anyRepo + "sourceNamespaces: ['te*'], " + anywhere, "team", local, ""},
	} {
		var got []string
		for _, r := range (Project{Namespace: "argocd", Spec: fixture.Tree(t, "{"+c.spec+"}")}).RefusesApp(application(t, c.namespace, c.destination), argoversion.Version{}) {
			got = append(got, r.At.String())
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}

func TestDenialByName(t *testing.T) {
	for _, c := range []struct {
		denial                 string
		refusedOld, refusedNew bool
	}{
		{"{name: '!east', namespace: db}", true, false},
		{"{name: '!east', namespace: shop}", true, true},
		{"{name: east, namespace: '!shop'}", false, true},
	} {
		p := Project{Spec: fixture.Tree(t, "{"+anyRepo+"destinations: [{name: '*', namespace: '*'}, "+c.denial+"]}")}
		for version, want := range map[string]bool{"3.5": c.refusedOld, "3.6": c.refusedNew} {
			refusals := p.RefusesApp(application(t, "argocd", "name: east"), argoversion.MustParse(version))
			if (refusals != nil) != want {
				t.Errorf("%s with Argo CD %s: got %v, want a refusal: %t", c.denial, version, refusals, want)
			}
		}
	}
}

func TestRefusesObject(t *testing.T) {
	role := manifest.ID{Group: "rbac.authorization.k8s.io", Kind: "ClusterRole", Name: "reader"}
	settings := manifest.ID{Kind: "ConfigMap", Namespace: "shop", Name: "a"}
	for _, c := range []struct {
		rules   string
		id      manifest.ID
		version string
		want    string
	}{
		{"", role, "3.4", "kind"},
		{"clusterResourceWhitelist: [{group: '*', kind: '*'}]", role, "3.4", ""},
		{"clusterResourceWhitelist: [{group: '', kind: '*'}]", role, "3.4", "kind"},
		{"clusterResourceWhitelist: [{group: '*', kind: '*'}], clusterResourceBlacklist: [{group: 'rbac.*', kind: '*'}]", role, "3.4", "kind"},
		{"clusterResourceWhitelist: [{group: '*', kind: '*', name: 'team-*'}]", role, "3.4", "kind"},
		{"clusterResourceWhitelist: [{group: '*', kind: '*', name: 'team-*'}]", role, "3.2", ""},
		{"", settings, "3.4", ""},
		{"namespaceResourceWhitelist: [{group: apps, kind: '*'}]", settings, "3.4", "kind"},
		{"namespaceResourceBlacklist: [{group: '', kind: ConfigMap}]", settings, "3.4", "kind"},
		{"", manifest.ID{Kind: "ConfigMap", Namespace: "db", Name: "a"}, "3.4", "metadata.namespace"},
	} {
		p := Project{Spec: fixture.Tree(t, "{destinations: [{server: '*', namespace: shop}], "+c.rules+"}")}
		got := ""
		if r := p.RefusesObject(application(t, "argocd", local), c.id, c.id.Namespace != "", argoversion.MustParse(c.version)); r != nil {
			got = r.At.String()
		}
		if got != c.want {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
