package references

import (
	"slices"
	"testing"
)

// The user is in the namespace shop, and what permits it in edge.
func TestPermits(t *testing.T) {
	const parent, fromAll = "{name: a, namespace: edge}", "allowedRoutes: {namespaces: {from: All}}"
	const attached, backend = "parentRefs: [" + parent + "], ", "rules: [{backendRefs: [{name: login, namespace: edge}]}], "
	const nameLabel = "kubernetes.io/metadata.name"
	listener := func(fields string) string { return "listeners: [{name: web, port: 80, " + fields + "}]" }
	selecting := func(selector string) string {
		return listener("allowedRoutes: {namespaces: {from: Selector, selector: {" + selector + "}}}")
	}
	granting := func(from, to string) string {
		return "from: [{group: " + gatewayGroup + ", " + from + "}], to: [{" + to + "}]"
	}
	wildcard := listener(fromAll + ", hostname: '*.a.test'")
	const routes = "kind: HTTPRoute, namespace: shop"
	for name, tc := range map[string]struct {
		route, kind, spec string
		want              bool
	}{
		"all namespaces":                  {attached, gateway, listener(fromAll), true},
		"its own namespace by default":    {attached, gateway, listener(""), false},
		"a label that is not known":       {attached, gateway, selecting("matchLabels: {team: a}"), true},
		"another namespace by its label":  {attached, gateway, selecting("matchLabels: {" + nameLabel + ": blog}"), false},
		"a listed namespace":              {attached, gateway, selecting("matchExpressions: [{key: " + nameLabel + ", operator: In, values: [shop]}]"), true},
		"an excluded namespace":           {attached, gateway, selecting("matchExpressions: [{key: " + nameLabel + ", operator: NotIn, values: [shop]}]"), false},
		"another kind of route":           {attached, gateway, listener("allowedRoutes: {namespaces: {from: All}, kinds: [{kind: GRPCRoute}]}"), false},
		"a wildcard takes several labels": {attached + "hostnames: [x.y.a.test]", gateway, wildcard, true},
		"a wildcard of the route":         {attached + "hostnames: ['*.test']", gateway, wildcard, true},
		"a wildcard lacks its own domain": {attached + "hostnames: [x.a.test, a.test]", gateway, wildcard, false},
		"a name for another parent":       {"parentRefs: [" + parent + ", " + parent + "], hostnames: [x.a.test, b.test]", gateway, wildcard, true},
		"only the chosen listener counts": {"parentRefs: [{name: a, namespace: edge, port: 443}]", gateway, listener(fromAll + "}, {name: tls, port: 443"), false},
		"a grant for all Services":        {backend, grant, granting(routes, "kind: Service"), true},
		"a grant for another Service":     {backend, grant, granting(routes, "kind: Service, name: db"), false},
		"a grant for the core group":      {backend, grant, granting(routes, "group: '', kind: Service"), true},
		"a grant for another group":       {backend, grant, granting(routes, "group: v1, kind: Service"), false},
		"a grant for Secrets":             {backend, grant, granting(routes, "kind: Secret"), false},
		"a grant for another namespace":   {backend, grant, granting("kind: HTTPRoute, namespace: blog", "kind: Service"), false},
		"a route of a mesh needs none":    {backend + "parentRefs: [{kind: Service, name: login}]", grant, "", true},
	} {
		permitting := parse(t, gatewayGroup+"/v1 "+tc.kind, "spec: {"+tc.spec+"}")
		permitting.ID.Namespace = "edge"
		isDenied := func(r Reference) bool { return r.NeedsPermit() && !Offers(permitting)[0].Serves(r) }
		if got := !slices.ContainsFunc(From(parse(t, gatewayGroup+"/v1 HTTPRoute", "spec: {"+tc.route+"}")), isDenied); got != tc.want {
			t.Errorf("%s: permitted is %t, want %t", name, got, tc.want)
		}
	}
}
