//go:build apiserver

package compare_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
)

// refused checks the warnings about objects that the API server would not take. They are the same with its dry run.
func (o *objectsOf) refused(t *testing.T, c *testcluster.Cluster) {
	t.Helper()
	c.Install(t, []byte(`apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: gateways.b.test}
spec:
  group: b.test
  scope: Namespaced
  names: {kind: Gateway, plural: gateways}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {size: {type: integer}}}}}]
`))
	extra := func(object string) string { return before + "extra: [{" + object + "}]\n" }
	claim := func(size string) string {
		return extra("apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: " + size + "}}}")
	}
	for name, tc := range map[string]struct{ values, want string }{
		"WrongType": {strings.Replace(before, "replicas: 2", "replicas: two", 1), "object-refused spec.replicas"},
		"Invalid":   {strings.Replace(before, "replicas: 2", "replicas: -1", 1), "object-refused spec.replicas"},
		"Smaller":   {claim("1Mi"), "object-immutable spec.resources"},
		"New":       {extra("apiVersion: v1, kind: Service, metadata: {name: new}, spec: {ports: [{port: 80000, targetPort: 80}]}"), "object-refused spec.ports[0].port"},
		"Dropped":   {extra("apiVersion: v1, kind: ConfigMap, metadata: {name: new}, date: {}"), "object-dropped date"},
		"OwnCRD":    {extra("apiVersion: a.test/v1, kind: Widget, metadata: {name: new}, spec: {}"), "object-dropped spec"},
		"LiveCRD":   {extra("apiVersion: b.test/v1, kind: Gateway, metadata: {name: new}, size: big"), "object-refused size"},
	} {
		for _, serverSide := range []bool{false, true} {
			app, _ := o.run(t, c, "", tc.values, serverSide)
			var got []string
			for _, f := range app.Findings {
				if !slices.Contains([]string{compare.RulePruned, compare.RuleRandom}, f.Rule) {
					got = append(got, f.Rule+" "+f.Path)
				}
			}
			if diff := cmp.Diff([]string{tc.want}, got); diff != "" || app.Result != compare.Differs || len(app.Objects) != 1 || len(app.Objects[0].Differences) > 1 {
				t.Errorf("%s, server-side %t: %s %v (-want +got)\n%s", name, serverSide, app.Result, changes(app), diff)
			}
		}
	}
}
