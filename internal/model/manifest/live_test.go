package manifest_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// objectOf reads one object.
func objectOf(t *testing.T, content string) manifest.Object {
	t.Helper()
	objects, err := manifest.Objects(text(content))
	if err != nil || len(objects) != 1 {
		t.Fatal(objects, err)
	}
	return objects[0]
}

// TestApplied holds the rules of a client-side apply, and of ignoreDifferences. A real API server is asked by package compare.
func TestApplied(t *testing.T) {
	config := "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: web}\ndata: {k: v}\n"
	webhook := "apiVersion: admissionregistration.k8s.io/v1\nkind: ValidatingWebhookConfiguration\nmetadata: {name: a}\n" +
		"webhooks: [{name: a.test, clientConfig: {url: 'https://a.test', caBundle: %}}]\n"
	certificate := func(ca string) string { return webhook[:len(webhook)-5] + ca + "}}]\n" }
	note := `{kubectl.kubernetes.io/last-applied-configuration: '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"k":"v","old":"1"}}'}`
	caBundle, err := manifest.NewIgnore("admissionregistration.k8s.io", "*", "", "", nil, []string{".webhooks[]?.clientConfig.caBundle"})
	if err != nil {
		t.Fatal(err)
	}
	pointer, err := manifest.NewIgnore("", "ConfigMap", "web", "", []string{"/data/k", "/data/none/0", "/metadata/labels/a~1b"}, nil)
	if err != nil {
		t.Fatal(err)
	}
	trusted, err := manifest.NewIgnore("*", "*", "", "", nil, nil, "scaler")
	if err != nil {
		t.Fatal(err)
	}
	aggregated, err := manifest.NewIgnore("rbac.authorization.k8s.io", "ClusterRole", "", "", nil, []string{"select(.aggregationRule).rules"})
	if err != nil {
		t.Fatal(err)
	}
	const role = "apiVersion: rbac.authorization.k8s.io/v1\nkind: ClusterRole\nmetadata: {name: a}\n"
	const rules = "rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]\n"
	scaled := strings.Replace(strings.Replace(deployment, "replicas: 1", "replicas: 3", 1), "cpu: 1000m", "cpu: 2", 1)
	owned := func(by string) string {
		return strings.Replace(scaled, "{name: web, labels: {a: b}}", "{name: web, labels: {a: b}, managedFields: [{manager: "+by+", operation: Update, fieldsV1: {'f:spec': {'f:replicas': {}, "+
			`'f:template': {'f:spec': {'f:containers': {'k:{"name":"web"}': {'f:resources': {'f:limits': {'f:cpu': {}}}}}}}}}}]}`, 1)
	}
	port := func(target, metadata string) string {
		return "apiVersion: v1\nkind: Service\nmetadata: {name: a" + metadata + "}\nspec: {ports: [{port: 53, protocol: UDP, targetPort: 1}, {port: 53, targetPort: " + target + "}]}\n"
	}
	const ofPort = `, managedFields: [{manager: scaler, operation: Apply, fieldsV1: {'f:spec': {'f:ports': {'k:{"port":53,"protocol":"TCP"}': {'.': {}, 'f:targetPort': {}}}}}}]`
	for name, tc := range map[string]struct {
		reason         string
		rendered, live string
		ignored        *manifest.Ignore
		want           []string
	}{
		"Same":   {"what only the live object has is somebody else's", config, config + "immutable: false\nbinaryData: {x: aGk=}\nstatus: {a: b}\n", nil, nil},
		"Change": {"a field that is rendered otherwise", config, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: w}\n", nil, []string{"data.k"}},
		"Gone": {"a field that was applied and is not rendered any more goes",
			config, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, annotations: " + note + "}\ndata: {k: v, old: '1', other: '2'}\n", nil, []string{"data.old"}},
		"Note":        {"a note that does not parse says nothing", config, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, annotations: {kubectl.kubernetes.io/last-applied-configuration: '{'}}\ndata: {k: v}\n", nil, nil},
		"Certificate": {"a certificate that is rendered otherwise", certificate("YQ=="), certificate("Yg=="), nil, []string{"webhooks[0].clientConfig.caBundle"}},
		"Query":       {"and is left out by a path of jq", certificate("YQ=="), certificate("Yg=="), caBundle, nil},
		"Pointer":     {"a JSON pointer; those that lead nowhere do nothing", config, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: w}\n", pointer, nil},
		"Trusted":     {"fields are left to a manager, of items of lists too", deployment, owned("scaler"), trusted, nil},
		"Untrusted":   {"and not to others", deployment, owned("kubectl-edit"), trusted, []string{"spec.replicas", "spec.template.spec.containers[0].resources.limits.cpu"}},
		"Port":        {"a port without a protocol is one of TCP", port("2", ""), port("3", ofPort), trusted, nil},
		"Aggregated":  {"the rules of an aggregated role are the API server's", role + "aggregationRule: {clusterRoleSelectors: [{matchLabels: {a: b}}]}\nrules: []\n", role + "aggregationRule: {clusterRoleSelectors: [{matchLabels: {a: b}}]}\n" + rules, aggregated, nil},
		"Role":        {"those of others are not", role + "rules: []\n", role + rules, aggregated, []string{"rules"}},
		"Unfit":       {"a rule of another kind", config, "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: w}\n", caBundle, []string{"data.k"}},
	} {
		t.Run(name, func(t *testing.T) {
			rendered := objectOf(t, tc.rendered)
			left := manifest.Left{ID: rendered.ID}
			if tc.ignored != nil {
				left.Ignored = []*manifest.Ignore{tc.ignored}
			}
			is, would, err := left.Applied(rendered.Tree, objectOf(t, tc.live).Tree)
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, path := range values.Differences(is, would, 10) {
				got = append(got, path.String())
			}
			if diff := cmp.Diff(tc.want, got); diff != "" {
				t.Errorf("%s (-want +got)\n%s", tc.reason, diff)
			}
		})
	}
	for _, expression := range []string{".a[", "error(", "$x"} {
		if _, err := manifest.NewIgnore("", "", "", "", nil, []string{expression}); err == nil {
			t.Errorf("%q is no path of jq", expression)
		}
	}
}

// TestSecretFields finds what Secrets hold, also those that others are to make.
func TestSecretFields(t *testing.T) {
	for content, want := range map[string]string{
		"apiVersion: v1\nkind: Secret\nmetadata: {name: a}\ndata: {k: aGk=}\n": "data.k",
		policy: "spec.rules[0].generate.data.data",
		"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {k: v}\n": "",
	} {
		got := ""
		for _, path := range manifest.SecretFields(objectOf(t, content).Tree) {
			got += path.String()
		}
		if got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
