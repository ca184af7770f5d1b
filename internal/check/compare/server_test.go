//go:build apiserver

package compare_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubectl-apl/kubectl-apl/internal/check/compare"
	"github.com/kubectl-apl/kubectl-apl/internal/cluster"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/config"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/secret"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/internal/valuesrepo/inventory"
	"github.com/kubectl-apl/kubectl-apl/pkg/finding"
	"github.com/kubectl-apl/kubectl-apl/pkg/layout"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

const chartOfObjects = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app.kubernetes.io/instance: web}}
spec:
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app: web {{- if .Values.tier }}, tier: web{{ end }}}}
  template:
    metadata: {labels: {app: web, tier: web}}
    spec: {containers: [{name: web, image: "web:{{ .Values.tag }}", resources: {limits: {cpu: 1000m}}}]}
---
apiVersion: v1
kind: Service
metadata: {name: web, labels: {helm.sh/chart: "web-{{ .Values.chart | default 1 }}"}}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Secret
metadata: {name: web}
stringData: {login: {{ .Values.password }}{{ with .Values.word }}{{ sha1sum . }}{{ end }}, token: {{ randAlphaNum 20 }}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: web}
data: {url: "web?key={{ .Values.password }}", day: "{{ .Values.tag }}" {{- with .Values.word }}, word: {{ . }}{{ end }}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: web}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: web, annotations: {helm.sh/hook: pre-install}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.a.test}
spec:
  group: a.test
  scope: Namespaced
  names: {kind: Widget, plural: widgets, singular: widget, listKind: WidgetList}
  versions:
  - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
  - {name: v1beta1, served: {{ not .Values.drop }}, storage: false, schema: {openAPIV3Schema: {type: object}}}
{{- if .Values.fresh }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: fresh}
data: {a: "1" {{- if .Values.more }}, b: "2"{{ end }}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: fresh}
spec:
  serviceName: fresh
  selector: {matchLabels: {app: fresh}}
  template:
    metadata: {labels: {app: fresh}}
    spec:
      containers:
      - name: a
        image: a
        env:
        - {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}
        {{- if .Values.more }}
        - {name: MORE, value: "1"}
        {{- end }}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
{{- end }}
{{- range .Values.extra }}
---
{{ toJson . }}
{{- end }}
{{- if .Values.other }}
---
apiVersion: other.example.test/v1
kind: Other
metadata: {name: web}
{{- end }}
`

// objectsOf is an app on a real API server, as Argo CD would have applied it.
type objectsOf struct {
	charts *chart.Store
	live   *argocd.Application
	repo   inventory.Repo
	files  map[string]string
}

const before = "replicas: 2\ntag: '1'\npassword: Zq8-plain-2024\n"

func newObjects(t *testing.T, c *testcluster.Cluster) *objectsOf {
	t.Helper()
	dir := t.TempDir()
	for name, text := range map[string]string{"Chart.yaml": "apiVersion: v2\nname: web\nversion: 1.0.0\n", "values.yaml": "other: false\n", "templates/all.yaml": chartOfObjects} {
		file := filepath.Join(dir, "charts", "web", name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	o := &objectsOf{charts: chart.NewStore(chart.WithFolder(dir)), files: map[string]string{layout.ManagedFile(web): before, layout.CustomFile(web): ""}}
	o.repo.Files = []string{layout.ManagedFile(web), layout.CustomFile(web)}
	o.repo.Read = func(path string) ([]byte, error) {
		text, ok := o.files[path]
		if !ok {
			return nil, os.ErrNotExist
		}
		return []byte(text), nil
	}
	resources := []any{
		map[string]any{"version": "v1", "kind": "ConfigMap", "namespace": "web", "name": "left"},
		map[string]any{"version": "v1", "kind": "ConfigMap", "namespace": "web", "name": "gone"},
		map[string]any{"version": "v1", "kind": "PersistentVolumeClaim", "namespace": "web", "name": "data"},
		map[string]any{"version": "v1", "kind": "PersistentVolumeClaim", "namespace": "web", "name": "safe"},
		map[string]any{"group": "apps", "version": "v1", "kind": "StatefulSet", "namespace": "web", "name": "old"},
		map[string]any{"version": "v1", "kind": "Service", "namespace": "web", "name": "web"},
	}
	o.live = application(t, map[string]any{"source": chartWith(map[string]any{"values": before})}, map[string]any{"resources": resources})
	labelled := o.live.Object()
	labelled["metadata"] = map[string]any{"name": "web-web", "namespace": "argocd", "labels": map[string]any{"otomi.io/app": "managed"}}

	c.Namespace(t, "web")
	var stream strings.Builder
	for _, object := range o.rendered(t, before) {
		if !object.Hook {
			stream.WriteString(applied(t, object.Tree) + "\n---\n")
		}
	}
	stream.WriteString(`{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"left","namespace":"web","annotations":{"helm.sh/resource-policy":"keep"}}}` + "\n---\n")
	const claim = `{"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"data","namespace":"web"},"spec":{"accessModes":["ReadWriteOnce"],"resources":{"requests":{"storage":"1Gi"}}}}`
	stream.WriteString(`{"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"name":"old","namespace":"web"},"spec":{"selector":{"matchLabels":{"a":"b"}},
		"template":{"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"a","image":"a"}]}},"volumeClaimTemplates":[` + strings.Replace(claim, `,"namespace":"web"`, "", 1) + "]}}\n---\n")
	stream.WriteString(claim + "\n---\n" + strings.Replace(claim, `"data",`, `"safe","annotations":{"argocd.argoproj.io/sync-options":"Prune=false"},`, 1) + "\n---\n")
	stream.WriteString(`{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"argocd-cm","namespace":"argocd"},
		"data":{"resource.customizations.ignoreDifferences.ConfigMap":"jqPathExpressions: [.data.day]"}}`)
	c.Install(t, []byte(stream.String()))
	return o
}

func (o *objectsOf) rendered(t *testing.T, live string) []manifest.Object {
	t.Helper()
	located, err := o.charts.Locate(t.Context(), chart.Source{RepoURL: "https://git.test/charts", Path: "charts/web"})
	if err != nil {
		t.Fatal(err)
	}
	loaded, err := located.Load()
	if err != nil {
		t.Fatal(err)
	}
	doc, err := values.Parse("live", []byte(live))
	if err != nil {
		t.Fatal(err)
	}
	documents, err := loaded.Render(t.Context(), chart.Rendering{Release: "web", Namespace: "web", Values: doc.Values, KubeVersion: "1.36.0"})
	if err != nil {
		t.Fatal(err)
	}
	var texts []manifest.Text
	for _, d := range documents {
		texts = append(texts, manifest.Text{Source: d.Source, Content: d.Text})
	}
	objects, err := manifest.Objects(texts)
	if err != nil {
		t.Fatal(err)
	}
	return objects
}

// applied is an object with what Argo CD puts into it when it applies it: the mark of the Application, and the note of kubectl apply.
func applied(t *testing.T, tree map[string]any) string {
	t.Helper()
	metadata := tree["metadata"].(map[string]any)
	if tree["kind"] != "ClusterRole" && tree["kind"] != "CustomResourceDefinition" {
		metadata["namespace"] = "web"
	}
	metadata["annotations"] = map[string]any{"argocd.argoproj.io/tracking-id": "web-web:a/b:web/web"}
	if labels, ok := metadata["labels"].(map[string]any); ok {
		labels["app.kubernetes.io/instance"] = "web-web"
	}
	note, err := json.Marshal(tree)
	if err != nil {
		t.Fatal(err)
	}
	metadata["annotations"].(map[string]any)["kubectl.kubernetes.io/last-applied-configuration"] = string(note)
	out, err := json.Marshal(tree)
	if err != nil {
		t.Fatal(err)
	}
	return string(out)
}

// run compares the objects with what the repo has now, as a user; "" is an administrator.
func (o *objectsOf) run(t *testing.T, c *testcluster.Cluster, user, managed string, serverSide bool) (compare.App, []compare.Text) {
	t.Helper()
	o.files[layout.ManagedFile(web)] = managed
	connect := *c.Config
	connect.Impersonate.UserName = user
	client, err := cluster.New(&connect)
	if err != nil {
		t.Fatal(err)
	}
	comparer := &compare.Comparer{Detector: secret.New(), Charts: o.charts}
	m := &compare.Manifests{Comparer: comparer, Cluster: client, ServerSide: serverSide}
	if m.InstanceLabel, m.Ignored, err = client.Comparing(t.Context(), "argocd"); user == "" && err != nil {
		t.Fatal(err)
	}
	if m.Kinds, err = client.Kinds(t.Context()); err != nil {
		t.Fatal(err)
	}
	if m.Capabilities, err = client.Capabilities(t.Context()); err != nil {
		t.Fatal(err)
	}
	report, err := comparer.Run(t.Context(), compare.Input{Repo: o.repo, Live: []*argocd.Application{o.live}, Config: &config.Config{}, Manifests: m})
	if err != nil || len(report.Apps) != 1 {
		t.Fatal(report, err)
	}
	texts, err := report.Texts()
	if err != nil {
		t.Fatal(err)
	}
	return report.Apps[0], texts
}

// changes lists the objects that differ, and where.
func changes(a compare.App) (out []string) {
	for _, o := range a.Objects {
		line := string(o.Change) + " " + o.ID.String()
		for _, d := range o.Differences {
			line += " " + d.Path
		}
		out = append(out, line)
	}
	return out
}

// TestObjects compares rendered objects with those of a real API server.
//
//test:race
func TestObjects(t *testing.T) {
	c := testcluster.Start(t)
	o := newObjects(t, c)
	for name, serverSide := range map[string]bool{"ClientSide": false, "ServerSide": true} {
		t.Run(name, func(t *testing.T) {
			same, _ := o.run(t, c, "", before, serverSide)
			if len(same.Findings) != 3+1 || !strings.Contains(same.Findings[0].Message+same.Findings[1].Message, "ConfigMap web/left: would be pruned, despite helm.sh/resource-policy: keep") {
				t.Errorf("what is pruned and should not is told: %+v", same.Findings)
			}
			fixture.Same(t, "the rule of a pruned object", same.Findings[1].Rule, compare.RulePruned)
			if diff := cmp.Diff([]string{"ConfigMap web/left", "PersistentVolumeClaim web/data", "PersistentVolumeClaim web/safe", "StatefulSet.apps web/old"}, same.OnlyLive); diff != "" || len(same.Objects) > 0 || same.Hooks != 1 {
				t.Errorf("what was applied does not differ: %v %+v\n%s", changes(same), same.Findings, diff)
			}
			got, texts := o.run(t, c, "", "replicas: 3\ntag: '2'\npassword: Zq9-plain-2025\nother: true\n", serverSide)
			want := []string{"changed ConfigMap web/web data.url", "changed Deployment.apps web/web spec.replicas spec.template.spec.containers", "changed Secret web/web data.login"}
			if diff := cmp.Diff(want, changes(got)); diff != "" {
				t.Errorf("(-want +got)\n%s", diff)
			}
			if got.Result != compare.Unknown || !slices.ContainsFunc(got.Findings, func(f finding.Finding) bool {
				return f.Rule == compare.RuleObject && strings.HasPrefix(f.Message, "Other.other.example.test web could not be compared: ")
			}) {
				t.Errorf("a kind that is not served is told: %s %+v", got.Result, got.Findings)
			}
			stuck, _ := o.run(t, c, "", before+"tier: true\n", serverSide)
			if diff := cmp.Diff([]string{"changed Deployment.apps web/web spec.selector.matchLabels.tier"}, changes(stuck)); diff != "" || stuck.Result != compare.Differs ||
				!slices.ContainsFunc(stuck.Findings, func(f finding.Finding) bool { return f.Rule == compare.RuleImmutable && f.Path == "spec.selector" }) {
				t.Errorf("a field that cannot be changed is told: %s %+v\n%s", stuck.Result, stuck.Findings, diff)
			}
			for values, want := range map[string]string{
				"fresh: true\n": "StatefulSet.apps web/old: would be pruned, and a renamed StatefulSet does not reuse its volumes; possibly renamed to StatefulSet.apps web/fresh",
				"drop: true\n":  "CustomResourceDefinition.apiextensions.k8s.io widgets.a.test: version v1beta1 is no longer served",
			} {
				if got, _ := o.run(t, c, "", before+values, serverSide); got.Result != compare.Differs || !slices.ContainsFunc(got.Findings, func(f finding.Finding) bool { return f.Message == want }) {
					t.Errorf("%s: %s %+v", values, got.Result, got.Findings)
				}
			}
			if relabelled, texts := o.run(t, c, "", before+"chart: 2\n", serverSide); len(relabelled.Objects) != 1 || !relabelled.Objects[0].Relabelled() || len(texts) > 0 {
				t.Errorf("another version of the chart in a label alone: %v %v", changes(relabelled), texts)
			}
			hashed, hashedTexts := o.run(t, c, "", before+"word: walnut\n", serverSide)
			if !slices.ContainsFunc(changes(hashed), func(line string) bool { return strings.Contains(line, "data.word") }) {
				t.Errorf("a value that is hashed into a Secret changes the ConfigMap too: %v", changes(hashed))
			}
			texts = append(texts, hashedTexts...)
			shown, err := json.Marshal([]compare.App{got, hashed})
			if err != nil {
				t.Fatal(err)
			}
			all := string(shown)
			for _, text := range texts {
				all += text.Live + text.Repo
			}
			for _, secret := range []string{"walnut", "Zq8", "Zq9", "WnE4", "WnE5"} { // in base64 too
				if strings.Contains(all, secret) {
					t.Errorf("%s is shown", secret)
				}
			}
			if !strings.Contains(all, "*** (before)") || !strings.Contains(all, "*** (after)") {
				t.Error("a secret that changes is not seen to")
			}
		})
	}
	t.Run("AppliedServerSide", func(t *testing.T) { o.appliedServerSide(t, c) })
	t.Run("Refused", func(t *testing.T) { o.refused(t, c) })
	t.Run("Trusted", func(t *testing.T) { o.trusted(t, c) })
	t.Run("Forbidden", func(t *testing.T) {
		got, _ := o.run(t, c, "nobody", before, false)
		if got.Result != compare.Unknown || len(got.Findings) < 3 {
			t.Errorf("what may not be read is not equal: %s %+v", got.Result, got.Findings)
		}
	})
}

// trusted holds that the fields of a manager whom the Application names are left to it, and no others.
func (o *objectsOf) trusted(t *testing.T, c *testcluster.Cluster) {
	deployments := c.Dynamic.Resource(schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}).Namespace("web")
	scaled := []byte(`{"spec":{"replicas":5,"template":{"spec":{"containers":[{"name":"web","image":"web:5"}]}}}}`)
	if _, err := deployments.Patch(t.Context(), "web", types.StrategicMergePatchType, scaled, metav1.PatchOptions{FieldManager: "scaler"}); err != nil {
		t.Fatal(err)
	}
	spec := o.live.Object()["spec"].(map[string]any)
	for name, want := range map[string][]string{"scaler": nil, "other": {"changed Deployment.apps web/web spec.replicas spec.template.spec.containers"}} {
		spec["ignoreDifferences"] = []any{map[string]any{"group": "*", "kind": "*", "managedFieldsManagers": []any{name}}}
		for _, serverSide := range []bool{false, true} {
			got, _ := o.run(t, c, "", before, serverSide)
			if diff := cmp.Diff(want, changes(got)); diff != "" {
				t.Errorf("%s, server-side %t (-want +got)\n%s", name, serverSide, diff)
			}
		}
	}
	delete(spec, "ignoreDifferences")
}

// appliedServerSide holds that what goes from a chart differs where Argo CD has applied it server-side, and left no annotation to tell what it was.
func (o *objectsOf) appliedServerSide(t *testing.T, c *testcluster.Cluster) {
	client, err := cluster.New(c.Config)
	if err != nil {
		t.Fatal(err)
	}
	for _, object := range o.rendered(t, before+"fresh: true\nmore: true\n") {
		if object.ID.Name == "fresh" {
			if _, err := client.ServerSideApply(t.Context(), object.In("web").Tree, cluster.WriteOptions{Manager: "argocd-controller"}, true); err != nil {
				t.Fatal(err)
			}
		}
	}
	for _, serverSide := range []bool{false, true} {
		if same, _ := o.run(t, c, "", before+"fresh: true\nmore: true\n", serverSide); len(same.Objects) > 0 {
			t.Errorf("server-side %t: what was applied does not differ: %v", serverSide, changes(same))
		}
		got, _ := o.run(t, c, "", before+"fresh: true\n", serverSide)
		want := []string{"changed ConfigMap web/fresh data.b", "changed StatefulSet.apps web/fresh spec.template.spec.containers"}
		if diff := cmp.Diff(want, changes(got)); diff != "" {
			t.Errorf("server-side %t: (-want +got)\n%s", serverSide, diff)
		}
	}
}
