// Package chart tests config/charts/apl. The tests with the tag e2e need helm and promtool on the PATH.
package chart

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/engine"
	"helm.sh/helm/v3/pkg/releaseutil"
	"helm.sh/helm/v3/pkg/strvals"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/kubectl-apl/kubectl-apl/config"
	"github.com/kubectl-apl/kubectl-apl/internal/controller/manifests"
	"github.com/kubectl-apl/kubectl-apl/internal/model/kubefields"
)

const (
	chartDir = "../../config/charts/apl"
	image    = "registry.example.com:5000/apl-webhook:1.10"
	setImage = "image.repository=registry.example.com:5000/apl-webhook,image.tag=1.10"
)

type object = map[string]any

// objects are keyed by "Kind namespace/name".
type objects map[string]object

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func decode(t *testing.T, streams ...string) objects {
	t.Helper()
	all := objects{}
	for _, document := range releaseutil.SplitManifests(strings.Join(streams, "\n---\n")) {
		var o unstructured.Unstructured
		if err := yaml.UnmarshalStrict([]byte(document), &o.Object); err != nil {
			t.Fatalf("%v in:\n%s", err, document)
		}
		key := o.GetKind() + " " + o.GetNamespace() + "/" + o.GetName()
		if all[key] != nil {
			t.Fatalf("%s is there twice", key)
		}
		if o.Object != nil {
			all[key] = o.Object
		}
	}
	return all
}

// tryRender renders the chart with a values file and a --set, as helm template does with --api-versions.
func tryRender(t *testing.T, namespace, file, set string, apiVersions ...string) (objects, error) {
	t.Helper()
	chart, err := loader.Load(chartDir)
	if err != nil {
		t.Fatal(err)
	}
	values, err := chartutil.ReadValues([]byte(file))
	if err != nil || strvals.ParseInto(set, values) != nil {
		t.Fatalf("cannot read the values %q and %q: %v", file, set, err)
	}
	capabilities := chartutil.DefaultCapabilities.Copy()
	capabilities.APIVersions = slices.Concat(capabilities.APIVersions, apiVersions)
	values, err = chartutil.ToRenderValues(chart, values, chartutil.ReleaseOptions{Name: "apl", Namespace: namespace}, capabilities)
	if err != nil {
		return nil, err
	}
	files, err := engine.Render(chart, values)
	delete(files, "apl/templates/NOTES.txt")
	return decode(t, slices.Collect(maps.Values(files))...), err
}

func render(t *testing.T, file, set string) objects {
	t.Helper()
	all, err := tryRender(t, "argocd", file, setImage+","+set)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// printed returns what the two manifests commands print, plus the annotations that keep users' objects. nil leaves one out.
func printed(t *testing.T, webhook *config.Options, controller *manifests.Options) objects {
	t.Helper()
	var streams []string
	add := func(stream []byte, err error) {
		if err != nil {
			t.Fatal(err)
		}
		streams = append(streams, string(stream))
	}
	if webhook != nil {
		add(config.Manifests(*webhook))
	}
	if controller != nil {
		add(manifests.Render(*controller))
	}
	all := decode(t, streams...)
	for key, o := range all {
		holdsKey := key == "Namespace /apl-controller" && strings.HasPrefix(controller.GitSecret, "apl-controller/")
		if holdsKey || key == "Namespace /apl-submissions" || o["kind"] == "CustomResourceDefinition" {
			annotations := object{"helm.sh/resource-policy": "keep", "argocd.argoproj.io/sync-options": "Prune=false,Delete=false"}
			maps.Copy(annotations, kubefields.NestedMap(o, "metadata", "annotations"))
			kubefields.NestedMap(o, "metadata")["annotations"] = annotations
		}
	}
	return all
}

func TestChartMatchesManifests(t *testing.T) {
	compare := func(set string, webhook *config.Options, controller *manifests.Options) {
		t.Run(set, func(t *testing.T) {
			t.Parallel()
			if diff := cmp.Diff(printed(t, webhook, controller), render(t, "", set)); diff != "" {
				t.Errorf("run make generate, or change the templates (-manifests +chart):\n%s", diff)
			}
		})
	}
	both, defaults := []bool{false, true}, &config.Options{Image: image}
	compare("", defaults, nil)
	for _, mode := range config.Modes() {
		for _, certManager := range both {
			for _, instances := range both {
				for _, helm := range []string{"auto", "3", "4"} {
					compare(fmt.Sprintf("mode=%s,certManager.enabled=%t,instances.enabled=%t,webhook.helmVersion=%s", mode, certManager, instances, helm),
						&config.Options{Image: image, Mode: mode, CertManager: certManager, Instances: instances, Helm: helm}, nil)
				}
			}
		}
	}
	for _, webhook := range []*config.Options{nil, defaults} {
		for _, moveNew := range both {
			for _, secret := range []string{manifests.DefaultGitSecret, "apl-controller/git", "123/1.10"} {
				set := fmt.Sprintf("controller.enabled=true,webhook.enabled=%t,controller.moveNew=%t", webhook != nil, moveNew)
				if secret != manifests.DefaultGitSecret {
					set += ",controller.gitSecret=" + secret
				}
				compare(set, webhook, &manifests.Options{Image: image, GitSecret: secret, MoveNew: moveNew, Webhook: webhook != nil})
			}
		}
	}
}

func TestBadValuesAreRefused(t *testing.T) {
	for name, test := range map[string]struct{ file, set, want string }{
		"no image":              {set: "image.repository=", want: "image.repository is empty: .* make image"},
		"controller, no image":  {set: "image.repository=,webhook.enabled=false,controller.enabled=true", want: "image.repository is empty"},
		"tag in the repository": {set: "image.repository=example.com/apl:v1", want: "put the tag in image.tag"},
		"URL as repository":     {set: "image.repository=https://example.com/apl", want: "a scheme"},
		"quote in the image":    {set: `image.repository=a"b`, want: "/image/repository"},
		"1.10 is read as 1.1":   {file: "image: {tag: 1.10}", want: "/image/tag.*want string"},
		"1.0 is read as 1":      {file: "image: {tag: 1.0}", want: "/image/tag.*want string"},
		"unknown mode":          {set: "mode=deny", want: "'audit', 'warn', 'enforce'"},
		"no mode":               {file: "mode: null", want: "missing property 'mode'"},
		"misspelled key":        {set: "controler.enabled=true", want: "'controler' not allowed"},
		"misspelled inner key":  {set: "controller.enable=true", want: "'enable' not allowed"},
		"text for a boolean":    {file: `instances: {enabled: "false"}`, want: "/instances/enabled"},
		"unknown Helm":          {set: "webhook.helmVersion=2", want: "/webhook/helmVersion"},
		"unknown Helm as text":  {set: "webhook.helmVersion=v3", want: "/webhook/helmVersion"},
		"argument for a flag":   {set: "webhook.extraArgs={deny}", want: "/webhook/extraArgs/0"},
		"limit in bytes":        {set: "webhook.resources.limits.memory=1000000", want: "/limits/memory"},
		"URL for a Secret":      {set: "controller.enabled=true,controller.gitSecret=https://me:hunter2@example.com/a", want: "NAMESPACE/NAME"},
		"instances alone":       {set: "webhook.enabled=false,controller.enabled=true,instances.enabled=true", want: "instances run in the webhook"},
		"no replica":            {set: "webhook.replicaCount=0", want: "/webhook/replicaCount"},
		"selector's label":      {file: "webhook: {podLabels: {app.kubernetes.io/name: a}}", want: "webhook.podLabels cannot set app.kubernetes.io/name"},
		"number for a label":    {set: "controller.podLabels.team=7", want: "/controller/podLabels/team.*want null or string"},
		"mode as a variable":    {file: "webhook: {extraEnv: [{name: MODE, value: enforce}]}", want: "cannot set MODE.*set mode"},
		"two sources":           {file: "controller: {extraEnv: [{name: A, value: hunter2, valueFrom: {}}]}", want: "/controller/extraEnv/0"},
		"size in bytes":         {file: `controller: {workSizeLimit: "2"}`, want: "/controller/workSizeLimit"},
		"login for a Secret":    {set: "controller.enabled=true,controller.chartSecret=me:hunter2", want: "must be the name of a Secret"},
		"file name for a CA":    {set: "controller.enabled=true,controller.caCertificates.data=ca.crt", want: "--set-file"},
		"key for a CA":          {set: "controller.enabled=true,controller.caCertificates.data=PRIVATE KEY hunter2", want: "holds a private key"},
		"CA twice":              {set: "controller.enabled=true,controller.caCertificates.data=a,controller.caCertificates.volume.secret.secretName=a", want: "remove one"},
		"CA from the node":      {set: "controller.caCertificates.volume.hostPath.path=/etc", want: "'hostPath' not allowed"},
		"unknown git server":    {set: "controller.gitNetworkPolicy.server=gitlab", want: "'git-server', 'gitea'"},
		"nothing":               {set: "webhook.enabled=false", want: "nothing to install"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := tryRender(t, "argocd", test.file, "image.repository=example.com/apl,"+test.set)
			if message := fmt.Sprint(err); !regexp.MustCompile(test.want).MatchString(message) || strings.Contains(message, "hunter2") {
				t.Errorf("got %s, want %s", message, test.want)
			}
		})
	}
}

func TestPodValues(t *testing.T) {
	all := render(t, `
global: {of: a parent chart}
webhook:
  extraArgs: ['--host="a": {{ b }} #c']
  resources: {requests: {cpu: 1}, limits: {memory: 1.5Gi, cpu: null}}
controller: {enabled: true, resources: {requests: null, limits: {memory: 2000Mi}}}
imagePullSecrets: [{name: "123"}]
nodeSelector: {infra: "true", removed: null}
tolerations: [{key: infra, operator: Exists}]`, "image.tag=")
	for name, container := range map[string]string{
		"apl-webhook": `{args: [--mode=$(MODE), '--host="a": {{ b }} #c'], env: [{name: MODE, value: enforce}, {name: GOMEMLIMIT, value: 1382MiB}],
			resources: {requests: {cpu: 1, memory: 128Mi}, limits: {memory: 1.5Gi}}}`,
		"apl-controller": `{env: [{name: TMPDIR, value: /tmp}, {name: GOMEMLIMIT, value: 1800MiB}], resources: {limits: {memory: 2000Mi}}}`,
	} {
		pod := kubefields.NestedMap(all["Deployment "+name+"/"+name], "spec", "template", "spec")
		checkFields(t, pod, `{imagePullSecrets: [{name: "123"}], nodeSelector: {infra: "true"}, tolerations: [{key: infra, operator: Exists}]}`)
		checkFields(t, kubefields.Nested[[]any](pod, "containers")[0], container)
		checkFields(t, kubefields.Nested[[]any](pod, "containers")[0], `image: "registry.example.com:5000/apl-webhook:dev"`)
	}
}

// checkFields compares the fields that a YAML map names.
func checkFields(t *testing.T, got any, fields string) {
	t.Helper()
	var want object
	if err := yaml.Unmarshal([]byte(fields), &want); err != nil {
		t.Fatal(err)
	}
	for key, value := range want {
		if diff := cmp.Diff(value, kubefields.NestedMap(got)[key]); diff != "" {
			t.Errorf("%s (-want +got):\n%s", key, diff)
		}
	}
}

const setMonitoring = "monitoring.serviceMonitor.enabled=true,monitoring.alerts.enabled=true,monitoring.dashboard.enabled=true"

func TestMonitoringObjects(t *testing.T) {
	webhook := []string{"PrometheusRule apl-webhook/apl-webhook", "ServiceMonitor apl-webhook/apl-webhook"}
	controller := []string{"PrometheusRule apl-controller/apl-controller", "Service apl-controller/apl-controller", "ServiceMonitor apl-controller/apl-controller"}
	for set, want := range map[string][]string{
		"controller.enabled=false":                      slices.Concat(webhook, []string{"ConfigMap apl-webhook/apl-dashboard"}),
		"controller.enabled=true":                       slices.Concat(webhook, controller, []string{"ConfigMap apl-webhook/apl-dashboard"}),
		"controller.enabled=true,webhook.enabled=false": slices.Concat(controller, []string{"ConfigMap apl-controller/apl-dashboard"}),
	} {
		added := render(t, "", set+","+setMonitoring)
		for key := range render(t, "", set) {
			delete(added, key)
		}
		if diff := cmp.Diff(slices.Sorted(slices.Values(want)), slices.Sorted(maps.Keys(added))); diff != "" {
			t.Errorf("%s (-want +got):\n%s", set, diff)
		}
	}
}

func TestMonitoringSelectsAndIsSelected(t *testing.T) {
	all := render(t, `monitoring: {alerts: {labels: {prometheus: null, removed: null, team: "1"}}}`, "controller.enabled=true,"+setMonitoring)
	const labels = "labels: {app.kubernetes.io/name: %s, app.kubernetes.io/part-of: kubectl-apl, %s}"
	checkFields(t, all["ConfigMap apl-webhook/apl-dashboard"]["metadata"], fmt.Sprintf(labels, "apl-webhook", "release: grafana-dashboards"))
	for _, name := range []string{"apl-webhook", "apl-controller"} {
		get := func(kind string, path ...string) object {
			return kubefields.NestedMap(all[kind+" "+name+"/"+name], path...)
		}
		checkFields(t, get("ServiceMonitor", "metadata"), fmt.Sprintf(labels, name, "prometheus: system"))
		checkFields(t, get("PrometheusRule", "metadata"), fmt.Sprintf(labels, name, `team: "1"`))

		// The monitor finds the Service, the Service finds the pods, and both name the port of the metrics.
		selector := "app.kubernetes.io/name: " + name
		checkFields(t, get("ServiceMonitor", "spec", "selector"), "matchLabels: {"+selector+"}")
		checkFields(t, get("Service", "metadata", "labels"), selector)
		checkFields(t, get("Service", "spec"), "selector: {"+selector+"}")
		checkFields(t, get("Deployment", "spec", "template", "metadata", "labels"), selector)
		checkFields(t, kubefields.Nested[[]any](get("ServiceMonitor", "spec"), "endpoints")[0], "port: metrics")
		ports := kubefields.Nested[[]any](get("Service", "spec"), "ports")
		checkFields(t, ports[len(ports)-1], "{name: metrics, targetPort: metrics}")
		ports = kubefields.Nested[[]any](kubefields.Nested[[]any](get("Deployment", "spec", "template", "spec"), "containers")[0], "ports")
		checkFields(t, ports[len(ports)-1], "{name: metrics, containerPort: 8080}")
	}
}

// TestArgoCDKeepsTheKey renders without a cluster, as Argo CD does, which prunes whatever is neither rendered nor marked.
func TestArgoCDKeepsTheKey(t *testing.T) {
	on := render(t, "", "controller.gitSecret=apl-controller/git,controller.enabled=true")
	off := render(t, "", "controller.gitSecret=apl-controller/git")
	const namespace = "Namespace /apl-controller"
	if diff := cmp.Diff(on[namespace], off[namespace]); diff != "" {
		t.Errorf("turning the controller off changes its namespace (-on +off):\n%s", diff)
	}
	checkFields(t, kubefields.NestedMap(off[namespace], "metadata", "annotations"), "argocd.argoproj.io/sync-options: Prune=false,Delete=false")
}
