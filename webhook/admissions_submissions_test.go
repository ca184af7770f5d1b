//go:build apiserver

package webhook

import (
	"context"
	"fmt"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"

	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/model/submission"
	"github.com/kubectl-apl/kubectl-apl/internal/render/catalog"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/testcluster"
	"github.com/kubectl-apl/kubectl-apl/pkg/app"
)

// ada may submit, and patch the Applications of the apps; eve may submit only.
const ada, eve = "ada", "eve"

const collector = "system:serviceaccount:apl-controller:apl-controller"

// configMap is what hands in values of an app, with changes.
func configMap(id, text string, edits ...func(*corev1.ConfigMap)) *corev1.ConfigMap {
	object := &corev1.ConfigMap{
		APIVersion: "v1", Kind: "ConfigMap",
		Namespace: submission.Namespace, Labels: map[string]string{submission.Label: submission.LabelCustom},
		Annotations: map[string]string{submission.AppAnnotation: id},
		Data:        map[string]string{submission.Key: text},
	}
	for _, e := range edits {
		e(object)
	}
	return object
}

func annotated(key, value string) func(*corev1.ConfigMap) {
	return func(c *corev1.ConfigMap) { c.Annotations[key] = value }
}

// publishCharts makes the catalog: the chart web at v1 with a schema, plain without one; and managed values of an app.
func publishCharts(t *testing.T, cluster *testcluster.Cluster) {
	t.Helper()
	at := func(name string) chart.Source {
		return chart.Source{RepoURL: "https://git.example.com/apl/core.git", Path: "charts/" + name, Revision: "v1"}
	}
	schema := []byte(`{"type":"object","required":["host"],"properties":{
		"replicas":{"type":"integer","maximum":9},"host":{"type":"string"},"tls":{"type":"object","maxProperties":1}}}`)
	objects, err := catalog.Encode(catalog.Input{
		Charts: []catalog.Chart{
			{Source: at("web"), Interface: chart.Interface{Name: "web", Version: "1.0.0", Values: map[string]any{"host": "a", "replicas": float64(1)}, Schema: schema}},
			{Source: at("plain"), Interface: chart.Interface{Name: "plain", Version: "1.0.0", Values: map[string]any{}}},
		},
		Managed: []catalog.Managed{{App: app.ID{Namespace: "docs", Release: "web"}, Text: []byte("tls: {issuer: platform}\n")}},
		Config:  []byte("exclude:\n- {app: legacy/web, reason: moves next year}\n"),
	})
	if err != nil {
		t.Fatal(err)
	}
	cluster.Namespace(t, catalog.Namespace)
	for _, object := range objects {
		if _, err := cluster.Client.CoreV1().ConfigMaps(catalog.Namespace).Create(t.Context(), object, metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
	}
}

// submissionCases are the requests about ConfigMaps, each of its own. What there has to be before is made here: no webhook is there yet.
func submissionCases(t *testing.T, cluster *testcluster.Cluster) []admissionCase {
	t.Helper()
	publishCharts(t, cluster)
	path := func(name string) edit { return inSource(0, "path", "charts/"+name) }
	for namespace, edits := range map[string][]edit{
		"docs": nil, "legacy": nil, "plain": {path("plain")}, "newer": {inSource(0, "targetRevision", "v2")}, "unknown": {path("unknown")}, "unmoved": {inline},
	} {
		cluster.Create(t, "before", &unstructured.Unstructured{Object: application(namespace, edits...)})
	}
	patchApplications := rbacv1.PolicyRule{APIGroups: []string{"argoproj.io"}, Resources: []string{"applications"}, Verbs: []string{"patch"}}
	cluster.MemberKubeconfig(t, argocd.Namespace, ada, patchApplications)
	cluster.Namespace(t, submission.Namespace)
	cluster.MemberKubeconfig(t, argocd.Namespace, collector, patchApplications)
	cluster.MemberKubeconfig(t, submission.Namespace, collector,
		rbacv1.PolicyRule{APIGroups: []string{""}, Resources: []string{"configmaps"}, Verbs: []string{"create", "patch"}})
	for _, user := range []string{ada, eve} {
		binding := &rbacv1.RoleBinding{
			Name: user, Namespace: submission.Namespace,
			RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "apl-submitter"}, // which ships
			Subjects: []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: user}},
		}
		if _, err := cluster.Client.RbacV1().RoleBindings(submission.Namespace).Create(t.Context(), binding, metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
	}
	var out []admissionCase
	add := func(reason, as, denied, warned string, do asking) {
		out = append(out, admissionCase{reason: reason, as: as, do: do, denied: denied, warned: warned})
	}
	n := 0
	name := func(object *corev1.ConfigMap) { n++; object.Name = fmt.Sprintf("n%d", n) }
	create := func(reason, as, denied, warned string, object *corev1.ConfigMap) {
		name(object)
		add(reason, as, denied, warned, func(ctx context.Context, client dynamic.Interface, dry []string) error {
			_, err := configMapsOf(client, object.Namespace).Create(ctx, tree(t, object), metav1.CreateOptions{DryRun: dry})
			return err
		})
	}
	before := func(object *corev1.ConfigMap) string {
		name(object)
		if _, err := cluster.Client.CoreV1().ConfigMaps(submission.Namespace).Create(t.Context(), object, metav1.CreateOptions{}); err != nil {
			t.Fatal(err)
		}
		return object.Name
	}
	patch := func(reason, as, denied, text string) {
		old := before(configMap("docs/web", "replicas: 2\n", annotated(submission.ByAnnotation, ada)))
		add(reason, as, denied, "", func(ctx context.Context, client dynamic.Interface, dry []string) error {
			_, err := configMapsOf(client, submission.Namespace).Patch(ctx, old, types.MergePatchType, []byte(text), metav1.PatchOptions{DryRun: dry})
			return err
		})
	}
	apply := func(reason, denied string, object *corev1.ConfigMap) {
		before(object.DeepCopy())
		object.Name = fmt.Sprintf("n%d", n)
		add(reason, ada, denied, "", func(ctx context.Context, client dynamic.Interface, dry []string) error {
			object := object.DeepCopy()
			object.Data[submission.Key] += "replicas: 3\n"
			options := metav1.ApplyOptions{DryRun: dry, FieldManager: "apl", Force: true}
			_, err := configMapsOf(client, submission.Namespace).Apply(ctx, object.Name, tree(t, object), options)
			return err
		})
	}

	create("values that the schema takes", ada, "", "", configMap("docs/web", "replicas: 2\n"))
	create("no values", ada, "", "", configMap("docs/web", ""))
	create("values that the schema refuses, with their line", ada, "values.custom.yaml:2:1: replicas: + (values-schema)", "",
		configMap("docs/web", "# more\nreplicas: many\n"))
	create("every violation in one answer", ada, "values.custom.yaml:1:1: replicas + values.custom.yaml:2:1: host", "",
		configMap("docs/web", "replicas: 10\nhost: 1\n"))
	create("more of them than an answer holds", ada, "and + more", "", configMap("docs/web", duplicates(500)))
	create("values that the schema refuses with managed ones", ada, "(values-schema)", "", configMap("docs/web", "tls: {secretName: mine}\n"))
	create("what Helm cannot read", ada, "(values-parse)", "", configMap("docs/web", "a: [\n"))
	create("a second document", ada, "(values-parse)", "", configMap("docs/web", "a: 1\n---\nb: 1\n"))
	create("a key twice", ada, "(values-parse)", "", configMap("docs/web", "a: 1\na: 2\n"))
	create("a secret", ada, "(values-secret)", "", configMap("docs/web", "auth:\n  password: warm-kettle-19\n"))
	create("no app", ada, "missing annotation apl.io/app", "", configMap("", "", func(c *corev1.ConfigMap) { c.Annotations = nil }))
	create("an app that is none", ada, "not of the form", "", configMap("docs-web", ""))
	create("no values' key", ada, "missing key values.custom.yaml", "", configMap("docs/web", "", func(c *corev1.ConfigMap) { c.Data = nil }))
	create("a key beside it", ada, `unexpected key "values.yaml"`, "", configMap("docs/web", "", func(c *corev1.ConfigMap) { c.Data["values.yaml"] = "" }))
	create("a binary key", ada, "unexpected key", "", configMap("docs/web", "", func(c *corev1.ConfigMap) { c.BinaryData = map[string][]byte{"a": nil} }))
	create("another namespace", "", "must be submitted in namespace apl-submissions", "", configMap("docs/web", "", func(c *corev1.ConfigMap) { c.Namespace = "default" }))
	create("a team's app", ada, "is a team app", "", configMap("team-a/web", ""))
	create("an app that is not there", ada, "Application nowhere-web not found", "", configMap("nowhere/web", ""))
	create("an app that .apl.yaml leaves out", ada, "moves next year", "", configMap("legacy/web", "a: 1\n"))
	create("a chart without a schema", ada, "", "schema", configMap("plain/web", "a: 1\n"))
	create("a version that nobody published: the nearest one judges", ada, "(values-schema)", "closest", configMap("newer/web", "replicas: many\n"))
	create("a chart that nobody published", ada, "kubectl apl schema publish", "", configMap("unknown/web", "replicas: 2\n"))
	create("an app that is not moved yet", ada, "", "no effect yet", configMap("unmoved/web", "replicas: 2\n"))
	create("who may not patch the app's Application", eve, `"eve" may not submit values for docs/web`, "", configMap("docs/web", "replicas: 2\n"))
	create("who may not hears nothing of the app", eve, `"eve" may not submit values for nowhere/web`, "", configMap("nowhere/web", "replicas: 2\n"))
	create("in somebody else's name", ada, "does not match the submitting user", "", configMap("docs/web", "replicas: 2\n", annotated(submission.ByAnnotation, eve)))
	create("a ConfigMap that is no submission", eve, "", "", configMap("docs/web", "replicas: many\n", func(c *corev1.ConfigMap) { c.Labels = nil }))

	patch("values that are changed are judged", ada, "(values-schema)", `{"data":{"values.custom.yaml":"replicas: many\n"}}`)
	patch("good ones are taken", ada, "", `{"data":{"values.custom.yaml":"replicas: 3\n"}}`)
	patch("somebody else may not change them", eve, "may not submit", `{"data":{"values.custom.yaml":"replicas: 3\n"}}`)
	patch("nor the app that they are for", eve, "may not submit", `{"metadata":{"annotations":{"apl.io/app":"plain/web"}}}`)
	patch("a label more", eve, "", `{"metadata":{"labels":{"team":"a"}}}`)
	patch("it is marked as collected", ada, "", `{"metadata":{"annotations":{"apl.io/collected":"c0ffee"}}}`)
	patch("the controller marks someone else's", collector, "", `{"metadata":{"annotations":{"apl.io/collected":"c0ffee"}}}`)
	patch("it records why it is not collected", collector, "", `{"metadata":{"annotations":{"apl.io/outcome":"{}"}}}`)
	create("it publishes a custom file, which is no submission", collector, "", "",
		configMap("docs/web", "replicas: many\n", func(c *corev1.ConfigMap) { c.Labels[submission.Label] = "current" }))
	apply("applied as kubectl apl submit does", "", configMap("docs/web", ""))
	apply("applied, and wrong", "(values-parse)", configMap("docs/web", "replicas: 2\n"))
	old := before(configMap("docs/web", ""))
	add("a submission is taken back", eve, "", "", func(ctx context.Context, client dynamic.Interface, dry []string) error {
		return configMapsOf(client, submission.Namespace).Delete(ctx, old, metav1.DeleteOptions{DryRun: dry})
	})
	return out
}

// duplicates are keys that stand twice.
func duplicates(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "key-%d: 1\nkey-%d: 2\n", i, i)
	}
	return b.String()
}

func configMapsOf(client dynamic.Interface, namespace string) dynamic.ResourceInterface {
	return client.Resource(corev1.SchemeGroupVersion.WithResource("configmaps")).Namespace(namespace)
}

func tree(t *testing.T, object *corev1.ConfigMap) *unstructured.Unstructured {
	t.Helper()
	out, err := runtime.DefaultUnstructuredConverter.ToUnstructured(object)
	if err != nil {
		t.Fatal(err)
	}
	return &unstructured.Unstructured{Object: out}
}
