package chart

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"golang.org/x/net/http/httpproxy"

	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

// podValues has every value that both programs take, with text that YAML or a template could take for something else.
const podValues = `
  enabled: true
  replicaCount: 3
  priorityClassName: system-node-critical
  podLabels: {team: "007", pinned: "yes", removed: null}
  podAnnotations: {note: "{{ .Release.Name }}: #1\n---\nkind: Secret\n", port: "8080", empty: ""}
  affinity:
    nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: In, values: ["1e3"]}]}]}}
  extraEnv:
    - {name: GOMEMLIMIT, value: 100MiB}
    - {name: FLAG, value: first}
    - {name: FLAG, value: "on"}
    - {name: TOKEN, valueFrom: {secretKeyRef: {name: "123", key: token}}}
`

func podOf(all objects, name string) object {
	return kubefields.NestedMap(all["Deployment "+name+"/"+name], "spec", "template", "spec")
}

func containerOf(all objects, name string) any {
	return kubefields.Nested[[]any](podOf(all, name), "containers")[0]
}

func TestValuesOfBothPrograms(t *testing.T) {
	all := render(t, "webhook:"+podValues+"controller:"+podValues, "")
	for name, own := range map[string]struct{ variable, label, annotation string }{
		"apl-webhook":    {variable: "{name: MODE, value: enforce}", annotation: "kubectl.kubernetes.io/default-container: webhook"},
		"apl-controller": {variable: "{name: TMPDIR, value: /tmp}", label: "app.kubernetes.io/part-of: kubectl-apl"},
	} {
		spec := kubefields.NestedMap(all["Deployment "+name+"/"+name], "spec")
		checkFields(t, spec, "{replicas: 3, selector: {matchLabels: {app.kubernetes.io/name: "+name+"}}}")
		metadata := kubefields.NestedMap(spec, "template", "metadata")
		checkFields(t, metadata, `labels: {team: "007", pinned: "yes", app.kubernetes.io/name: `+name+", "+own.label+"}")
		checkFields(t, metadata, `annotations: {note: "{{ .Release.Name }}: #1\n---\nkind: Secret\n", port: "8080", empty: "", `+own.annotation+"}")
		checkFields(t, containerOf(all, name), "env: ["+own.variable+`, {name: GOMEMLIMIT, value: 100MiB}, {name: FLAG, value: "on"},
			{name: TOKEN, valueFrom: {secretKeyRef: {name: "123", key: token}}}]`)
		checkFields(t, kubefields.NestedMap(podOf(all, name), "affinity", "nodeAffinity"),
			`requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: In, values: ["1e3"]}]}]}`)
		checkFields(t, podOf(all, name), "priorityClassName: system-node-critical")
		checkFields(t, all["ResourceQuota "+name+"/"+name],
			"spec: {scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [system-node-critical]}]}}")
	}
	if kubefields.NestedMap(podOf(all, "apl-webhook"), "affinity", "podAntiAffinity") == nil {
		t.Error("a node affinity has removed the webhook's anti-affinity")
	}
}

func TestDefaultsCanBeRemoved(t *testing.T) {
	all := render(t, `webhook: {priorityClassName: "", affinity: {podAntiAffinity: {}}}`, "")
	checkFields(t, podOf(all, "apl-webhook"), "{priorityClassName: null, affinity: {podAntiAffinity: {}}}")
}

func TestBudgetAllowsADrain(t *testing.T) {
	for replicas := 1; replicas <= 3; replicas++ {
		budget := render(t, "", fmt.Sprint("webhook.replicaCount=", replicas))["PodDisruptionBudget apl-webhook/apl-webhook"]
		kept := int(kubefields.Nested[float64](budget, "spec", "minAvailable"))
		if kept != min(1, replicas-1) {
			t.Errorf("the budget keeps %d of %d replicas", kept, replicas)
		}
	}
}

// environment returns a container's variables as the kubelet sets them. One that comes from a Secret holds the name of its key.
func environment(container any, apiServer string) map[string]string {
	env := map[string]string{"KUBERNETES_SERVICE_HOST": apiServer}
	for _, variable := range kubefields.Nested[[]any](container, "env") {
		value := kubefields.NestedString(variable, "value") + kubefields.NestedString(variable, "valueFrom", "secretKeyRef", "key")
		for name, earlier := range env {
			value = strings.ReplaceAll(value, "$("+name+")", earlier)
		}
		env[kubefields.NestedString(variable, "name")] = value
	}
	return env
}

// TestProxy asks the library that Go's HTTP client asks.
func TestProxy(t *testing.T) {
	const proxy = "http://proxy.test:3128"
	for name, test := range map[string]struct{ extraEnv, apiServer, apiURL string }{
		"text":       {"{name: NO_PROXY, value: own.test}, {name: HTTPS_PROXY, value: '" + proxy + "'}", "10.96.0.1", "https://10.96.0.1:443"},
		"lower case": {"{name: http_proxy, value: '" + proxy + "'}, {name: no_proxy, value: own.test}", "fd00::1", "https://[fd00::1]:443"},
		"from a Secret": {
			"{name: HTTP_PROXY, valueFrom: {secretKeyRef: {name: a, key: b}}}, {name: NO_PROXY, valueFrom: {secretKeyRef: {name: a, key: own.test}}}",
			"api.cloud.test", "https://api.cloud.test:443",
		},
	} {
		all := render(t, fmt.Sprintf("{webhook: {extraEnv: [%s]}, controller: {enabled: true, extraEnv: [%[1]s]}}", test.extraEnv), "")
		for _, program := range []string{"apl-webhook", "apl-controller"} {
			env := environment(containerOf(all, program), test.apiServer)
			config := httpproxy.Config{HTTPProxy: proxy, HTTPSProxy: proxy, NoProxy: env["NO_PROXY"]}
			for address, want := range map[string]bool{
				"https://git.example.test/values.git": true,
				"https://own.test/values.git":         false,
				test.apiURL:                           false,
				"http://git-server.git-server.svc.cluster.local/otomi/values.git": false,
				"http://gitea-http.gitea.svc:3000/otomi/values.git":               false,
				"http://gitea-http.gitea:3000/otomi/values.git":                   false,
			} {
				parsed, err := url.Parse(address)
				check(t, err)
				through, err := config.ProxyFunc()(parsed)
				check(t, err)
				if (through != nil) != want {
					t.Errorf("%s: %s reaches %s through the proxy %v", name, program, address, through)
				}
			}
		}
	}
}

const certificate = "-----BEGIN CERTIFICATE-----\n{{ text }}\n-----END CERTIFICATE-----\n"

func TestControllerVolumes(t *testing.T) {
	all := render(t, `controller: {enabled: true, workSizeLimit: 5Gi, chartSecret: "123", caCertificates: {volume: {secret: {secretName: ca}}}}`, "")
	checkFields(t, podOf(all, "apl-controller"), `volumes: [{name: work, emptyDir: {sizeLimit: 5Gi}}, {name: tmp, emptyDir: {}},
		{name: ca-dir, secret: {secretName: ca}}, {name: chart-logins, secret: {secretName: "123", optional: true}}]`)
	checkFields(t, containerOf(all, "apl-controller"), `{
		args: [--git-secret=apl-secrets/apl-git-config, --work-dir=/work, --ca-dir=/etc/apl/ca-dir, --chart-logins=/etc/apl/chart-logins],
		volumeMounts: [{name: work, mountPath: /work}, {name: tmp, mountPath: /tmp},
			{name: ca-dir, mountPath: /etc/apl/ca-dir, readOnly: true}, {name: chart-logins, mountPath: /etc/apl/chart-logins, readOnly: true}]}`)
}

func TestNewCertificatesRestartTheController(t *testing.T) {
	templates := map[string]bool{}
	for _, data := range []string{certificate, certificate + certificate} {
		all := render(t, fmt.Sprintf("controller: {enabled: true, caCertificates: {data: %q}}", data), "")
		checkFields(t, all["ConfigMap apl-controller/apl-controller-ca"], fmt.Sprintf("data: {ca.crt: %q}", data))
		templates[fmt.Sprint(kubefields.NestedMap(all["Deployment apl-controller/apl-controller"], "spec", "template"))] = true
	}
	if len(templates) != 2 {
		t.Error("the pod's template does not change with the certificates")
	}
}

func TestNamespaceKeepsWhatTheValuesName(t *testing.T) {
	for _, values := range []string{
		"chartSecret: logins",
		"caCertificates: {volume: {configMap: {name: ca}}}",
		"extraEnv: [{name: HTTPS_PROXY, valueFrom: {secretKeyRef: {name: proxy, key: url}}}]",
	} {
		for _, set := range []string{"controller.enabled=true", "controller.enabled=false"} {
			namespace := render(t, "controller: {"+values+"}", set)["Namespace /apl-controller"]
			if kubefields.NestedString(namespace, "metadata", "annotations", "helm.sh/resource-policy") != "keep" {
				t.Errorf("with %s and %s, the namespace is not kept", values, set)
			}
		}
	}
}
