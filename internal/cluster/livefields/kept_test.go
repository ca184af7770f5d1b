//go:build apiserver

package livefields_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubectl-apl/kubectl-apl/internal/cluster/livefields"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/argocd"
	"github.com/kubectl-apl/kubectl-apl/pkg/cluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/manifest"
)

const (
	installedDeployment = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, namespace: NAMESPACE, annotations: {team: a}},
  spec: {replicas: 3, selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [
    {name: main, image: web, args: [a, b], env: [{name: A, value: a}, {name: B, value: b}, {name: C, value: c}],
      ports: [{containerPort: 80}, {containerPort: 81}], livenessProbe: {tcpSocket: {port: 80}}, resources: {limits: {cpu: 500m, memory: 1Gi}}}]}}}}`
	installedSecret = `{apiVersion: v1, kind: Secret, metadata: {name: web, namespace: NAMESPACE}, stringData: {a: x, b: z}}`
)

// installed is an object that Helm has created, and Argo CD has applied.
type installed struct {
	t             *testing.T
	client        *cluster.Client
	before, after manifest.Object
}

// TestKept creates an object as Helm does, and removes a field from its manifest. A wait and a dry run have to name the same
// fields, whether or not Argo CD has synced since, and the printed command has to remove them.
func TestKept(t *testing.T) {
	server := testcluster.Start(t)
	admin, err := cluster.New(server.Config)
	if err != nil {
		t.Fatal(err)
	}
	number := 0
	for name, tc := range map[string]struct {
		removed, ignored string
		isSecret         bool
		want             []string
	}{
		"nothing, though Helm owns the defaults": {},
		"a limit":                                {removed: "cpu: 500m, ", want: []string{container + ".resources.limits.cpu"}},
		"a map with its defaults":                {removed: "livenessProbe: {tcpSocket: {port: 80}}, ", want: []string{container + ".livenessProbe"}},
		"two items":                              {removed: "{name: A, value: a}, {name: B, value: b}, ", want: []string{container + ".env[name=A]", container + ".env[name=B]"}},
		"an item whose key has a default":        {removed: "{containerPort: 80}, ", want: []string{container + ".ports[0]"}},
		"an item of an atomic list":              {removed: ", b"},
		"the only annotation of the chart":       {removed: ", annotations: {team: a}", want: []string{"metadata.annotations.team"}},
		"the replicas":                           {removed: "replicas: 3, "},
		"an ignored field":                       {removed: "cpu: 500m, ", ignored: "/spec/template/spec/containers/0/resources"},
		"nothing of a Secret's stringData":       {isSecret: true},
		"a key of a Secret's stringData":         {isSecret: true, removed: ", b: z", want: []string{"data.b"}},
	} {
		for _, isSynced := range []bool{false, true} {
			number++
			namespace := fmt.Sprint("kept", number)
			t.Run(fmt.Sprint(name, ", synced: ", isSynced), func(t *testing.T) {
				text := installedDeployment
				if tc.isSecret {
					text = installedSecret
				}
				server.Namespace(t, namespace)
				o := installed{t: t, client: admin, before: objectOf(t, namespace, text), after: objectOf(t, namespace, strings.Replace(text, tc.removed, "", 1))}
				o.create(server)
				if isSynced {
					o.apply(o.after, false)
				}
				kept := o.inDryRun(tc.ignored)
				if diff := cmp.Diff(tc.want, pathsOf(kept)); diff != "" {
					t.Fatalf("a dry run (-want +got):\n%s", diff)
				}
				if diff := cmp.Diff(tc.want, o.inWait(tc.ignored)); diff != "" && !tc.isSecret { // A wait never reads a Secret.
					t.Fatalf("a wait (-want +got):\n%s", diff)
				}
				if tc.want != nil {
					o.runCommand(kept)
				}
			})
		}
	}
}

func (o installed) check(err error) {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
}

// create creates the object with Helm's marks, and applies it with Argo CD's.
func (o installed) create(server *testcluster.Cluster) {
	object := (&unstructured.Unstructured{Object: o.before.Tree}).DeepCopy()
	object.SetLabels(map[string]string{"app.kubernetes.io/managed-by": "Helm"})
	o.check(unstructured.SetNestedField(object.Object, "web", "metadata", "annotations", "meta.helm.sh/release-name"))
	resource := schema.GroupVersionResource{Group: o.before.ID.Group, Version: "v1", Resource: strings.ToLower(o.before.ID.Kind) + "s"}
	_, err := server.Dynamic.Resource(resource).Namespace(o.before.ID.Namespace).Create(o.t.Context(), object, metav1.CreateOptions{FieldManager: "helm"})
	o.check(err)
	o.apply(o.before, false)
}

func (o installed) apply(version manifest.Object, isDryRun bool) map[string]any {
	object := (&unstructured.Unstructured{Object: version.Tree}).DeepCopy()
	o.check(unstructured.SetNestedField(object.Object, "web:tracked", "metadata", "annotations", argocd.TrackingID))
	applied, err := o.client.ServerSideApply(o.t.Context(), object.Object, cluster.WriteOptions{Manager: "argocd-controller", DryRun: isDryRun}, true)
	o.check(err)
	return applied
}

func (o installed) live() map[string]any {
	live, err := o.client.Live(o.t.Context(), o.after.Tree)
	o.check(err)
	return live
}

func (o installed) inDryRun(ignored string) livefields.Kept {
	left := manifest.Left{ID: o.after.ID}
	if ignored != "" {
		rule, err := manifest.NewIgnore("apps", "Deployment", "", "", []string{ignored}, nil)
		o.check(err)
		left.Ignored = append(left.Ignored, rule)
	}
	kept, err := livefields.KeptIn(o.t.Context(), o.client, livefields.DryRun{Left: left, Desired: o.after.Tree, Live: o.live(), Applied: o.apply(o.after, true)})
	o.check(err)
	return kept
}

func (o installed) inWait(ignored string) (paths []string) {
	const application = `{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: web},
  spec: {destination: {name: in-cluster}, ignoreDifferences: [{group: apps, kind: Deployment, jsonPointers: [%s]}]}}`
	a, err := argocd.New(objectOf(o.t, "", fmt.Sprintf(application, ignored)).Tree)
	o.check(err)
	checker, err := livefields.NewChecker(o.t.Context(), o.client, "argocd")
	o.check(err)
	kept, _, err := checker.KeptByHelm(o.t.Context(), a, []livefields.Removal{{Before: o.before, After: o.after}})
	o.check(err)
	for _, k := range kept {
		paths = append(paths, pathsOf(k)...)
	}
	return paths
}

// runCommand sends the patch of the printed command. The object must then have lost exactly the kept fields, and a second run
// must fail.
func (o installed) runCommand(kept livefields.Kept) {
	_, quoted, _ := strings.Cut(kept.Command(), " --type json -p ")
	var patch []cluster.Operation
	o.check(json.Unmarshal([]byte(strings.Trim(quoted, "'")), &patch))
	want := manifest.Plain(kept.Without(o.live()))
	patched, err := o.client.PatchObject(o.t.Context(), o.after.Tree, patch, cluster.WriteOptions{Manager: "kubectl-patch"})
	o.check(err)
	if diff := cmp.Diff(want, manifest.Plain(patched)); diff != "" {
		o.t.Errorf("after the command (-want +got):\n%s", diff)
	}
	if _, err := o.client.PatchObject(o.t.Context(), o.after.Tree, patch, cluster.WriteOptions{Manager: "kubectl-patch"}); err == nil {
		o.t.Error("the command works twice")
	}
}

func pathsOf(kept livefields.Kept) (paths []string) {
	for _, path := range kept.Fields() {
		paths = append(paths, itempath.String(path))
	}
	return paths
}
