package syncrisk

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const (
	movedCache = `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: shop-cache, namespace: argocd}, spec: {
  destination: {namespace: shop}, syncPolicy: {automated: {}}, sources: [
  {repoURL: "https://git.example.test/charts.git", path: cache, targetRevision: v1, helm: {releaseName: cache, valueFiles: [
    $values/env/values/shop/cache/values.managed.yaml, $values/env/values/shop/cache/values.custom.yaml]}},
  {repoURL: "https://git.example.test/values.git", targetRevision: main, ref: values}]}}`
	cacheSet = `{spec: {replicas: 2, serviceName: cache, selector: {matchLabels: {app: cache}}, template: {image: 'cache:1'}, volumeClaimTemplates: [
  {metadata: {name: data}, spec: {storageClassName: slow, resources: {requests: {storage: 2Gi}}}}]}}`
)

func TestSteps(t *testing.T) {
	parse := func(text string, changes ...string) object {
		tree, err := values.DecodeObject("object", []byte(strings.NewReplacer(changes...).Replace(text)))
		if err != nil {
			t.Fatal(err)
		}
		return tree
	}
	set := func(name string, changes ...string) Object {
		id := manifest.ID{Group: "apps", Kind: "StatefulSet", Namespace: "shop", Name: name}
		return Object{ID: id, Before: parse(cacheSet), After: parse(cacheSet, changes...), Risks: []Risk{{Kind: Immutable}}}
	}
	const awaitCommit = `wait applications.argoproj.io shop-cache -n argocd --for=jsonpath="{.status.sync.revisions[?(@=='` + PulledCommit + `')]}" --timeout=5m`
	grow := func(name string) string {
		return "patch pvc -n shop data-" + name + "-0 data-" + name + `-1 -p '{"spec":{"resources":{"requests":{"storage":"5Gi"}}}}'`
	}
	remove := func(name string) string { return "delete statefulset.apps -n shop " + name + " --cascade=orphan" }
	check := func(name, size string) []string {
		wait := "wait statefulset.apps -n shop " + name
		return []string{
			wait + " --for=create --timeout=2m",
			wait + " --for=jsonpath='{.spec.volumeClaimTemplates[0].spec.resources.requests.storage}'=" + size + " --timeout=10s",
		}
	}
	larger := set("a", "2Gi", "5Gi")
	growing := append([]string{awaitCommit, grow("a"), remove("a")}, check("a", "5Gi")...)

	for name, c := range map[string]struct {
		objects    []Object
		appChanges []string
		cluster    string
		want       []string
	}{
		"a larger volume":                         {objects: []Object{larger}, want: growing},
		"mutable fields can change with it":       {objects: []Object{set("a", "2Gi", "5Gi", "cache:1", "cache:2", "replicas: 2", "replicas: 3")}, want: growing},
		"the check has the server's form of size": {objects: []Object{set("a", "2Gi", "5120Mi")}, want: growing},
		"a claim cannot shrink": {
			objects: []Object{set("a", "2Gi", "1Gi")}, want: append([]string{awaitCommit, remove("a")}, check("a", "1Gi")...),
		},
		"neither of two comes back before both are deleted": {
			objects: []Object{larger, set("b", "2Gi", "5Gi")},
			want:    slices.Concat([]string{awaitCommit, grow("a"), remove("a"), grow("b"), remove("b")}, check("a", "5Gi"), check("b", "5Gi")),
		},

		"a new selector does not match the old pods": {objects: []Object{set("a", "app: cache", "app: store")}},
		"nor does it with a larger volume":           {objects: []Object{set("a", "app: cache", "app: store", "2Gi", "5Gi")}},
		"the old pods cannot get a second volume":    {objects: []Object{set("a", "Templates: [", "Templates: [{metadata: {name: log}},")}},
		"or another service's name":                  {objects: []Object{set("a", "serviceName: cache", "serviceName: store")}},
		"existing claims keep their class":           {objects: []Object{set("a", "slow", "fast")}},
		"a huge size cannot be compared":             {objects: []Object{set("a", "2Gi", "'1e999999999'")}},
		"another kind has no sequence":               {objects: []Object{{ID: manifest.ID{Kind: "Service"}, Risks: larger.Risks}}},
		"another immutable field keeps it missing":   {objects: []Object{larger, set("b", "slow", "fast")}},
		"so does an invalid object":                  {objects: []Object{larger, {Risks: []Risk{{Kind: Refused}}}}},
		"and an app without auto-sync":               {objects: []Object{larger}, appChanges: []string{"automated: {}", ""}},
		"another app may not read this repo":         {objects: []Object{larger}, appChanges: []string{"ref: values", "ref: other"}},
		"another cluster needs another context":      {objects: []Object{larger}, cluster: "edge"},
	} {
		t.Run(name, func(t *testing.T) {
			app, err := argocd.New(parse(movedCache, c.appChanges...))
			if err != nil {
				t.Fatal(err)
			}
			synced := Assessment{Objects: c.objects}
			var got []string
			for _, command := range slices.Concat(synced.Steps(State{App: app, Cluster: c.cluster}, false).ByObject...) {
				got = append(got, strings.TrimPrefix(command.String(), "kubectl "))
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}
