package workload_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

const withParts = `
{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: edge}, spec: {gatewayClassName: istio}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: mesh}, spec: {gatewayClassName: istio-waypoint}}
---
{apiVersion: gateway.networking.k8s.io/v1, kind: Gateway, metadata: {name: old, annotations: {gateway.istio.io/name-override: ingress}}, spec: {gatewayClassName: istio}}
---
{apiVersion: operator.knative.dev/v1beta1, kind: KnativeServing, metadata: {name: serving}, spec: {ingress: {gateway-api: {enabled: true}},
  workloads: [{name: activator, resources: [{container: activator, limits: {memory: 512Mi}}]}, {name: extra}]}}
---
{apiVersion: opentelemetry.io/v1beta1, kind: OpenTelemetryCollector, metadata: {name: metrics}, spec: {mode: statefulset, targetAllocator: {enabled: true}}}
---
{apiVersion: opentelemetry.io/v1beta1, kind: OpenTelemetryCollector, metadata: {name: traces}, spec: {}}
---
{apiVersion: serving.knative.dev/v1, kind: Service, metadata: {name: hello}, spec: {template: {metadata: {name: hello-blue}, spec: {containers: [{image: a}]}}}}
---
{apiVersion: serving.knative.dev/v1, kind: Service, metadata: {name: a-name-that-is-so-long-that-its-pods-lose-a-part}}
`

// bestFit returns the object of withParts that a name fits best, and reports whether any fits.
func bestFit(name workload.Name) (manifest.Object, bool) {
	all := fixture.Must(manifest.Objects([]manifest.Text{{Content: withParts}}))
	best := slices.MaxFunc(all, func(a, b manifest.Object) int { return name.Match(a) - name.Match(b) })
	return best, name.Match(best) > 0
}

func TestNamesOfParts(t *testing.T) {
	const pod = "-6d5f7c9b8-x2x4q"
	for typed, want := range map[string]string{
		"edge-istio" + pod: "gateway/edge edge-istio", "deploy/edge-istio": "gateway/edge edge-istio", "gtw/edge": "gateway/edge",
		"edge" + pod: "", "edge": "", "sts/edge-istio": "", "mesh" + pod: "gateway/mesh mesh", "ingress" + pod: "gateway/old ingress", "old-istio" + pod: "",

		"activator" + pod: "knativeserving/serving activator", "autoscaler-hpa" + pod: "knativeserving/serving autoscaler-hpa",
		"rs/webhook-6d5f7c9b8": "knativeserving/serving webhook", "extra" + pod: "knativeserving/serving extra", "serving" + pod: "",
		"net-gateway-api-controller" + pod: "knativeserving/serving net-gateway-api-controller", "net-istio-controller" + pod: "",

		"metrics-collector-0": "opentelemetrycollector/metrics", "traces-collector" + pod: "opentelemetrycollector/traces",
		"metrics-targetallocator" + pod: "opentelemetrycollector/metrics metrics-targetallocator", "traces-targetallocator" + pod: "",

		"hello-00012-deployment" + pod: "service/hello", "hello-blue-deployment" + pod: "service/hello", "deploy/hello-00001-deployment": "service/hello",
		"revision/hello-00002": "service/hello", "ksvc/hello": "service/hello", "hello" + pod: "", "hello-red-deployment" + pod: "",
		"a-name-that-is-so-long-that-its-pods-lose-a-part-00003-depx2x4q": "service/a-name-that-is-so-long-that-its-pods-lose-a-part",
	} {
		name := workload.ParseName(typed)
		got := ""
		if o, fits := bestFit(name); fits {
			got = phrase.Join(" ", workload.NameOf(o.ID), name.Part(o))
		}
		if got != want {
			t.Errorf("%s names %q, want %q", typed, got, want)
		}
	}
}

// The rules about pods, and set with an app or --all, take the kinds for which Is is true.
func TestPartsAreNoWorkloads(t *testing.T) {
	for _, typed := range []string{"gateway/edge", "knativeserving/serving"} {
		o, _ := bestFit(workload.ParseName(typed))
		_, hasPod := workload.PodOf(o)
		if workload.Is(o.ID) || workload.IsOperated(o.ID) || hasPod {
			t.Errorf("%s counts as a workload", typed)
		}
		if workload.RestartingFields(o) != nil || !workload.CanOwnPods(o.ID) {
			t.Errorf("%s has fields that restart it, or no pod leads to it", typed)
		}
	}
}

func TestCollector(t *testing.T) {
	for typed, want := range map[string]string{
		"platform-logs-collector-x2x4q": "platform-logs", "a-collector-0": "a", "deploy/a-targetallocator": "a", "a-collector-config": "", "web-x2x4q": "",
	} {
		if id, _ := workload.ParseName(typed).Collector(); id.Name != want {
			t.Errorf("%s is of the collector %q, want %q", typed, id.Name, want)
		}
	}
}

func TestWantedOfParts(t *testing.T) {
	memory := workload.Flags{Limits: []string{"memory=1Gi"}}
	for _, tc := range []struct {
		line  string
		flags workload.Flags
		want  string
	}{
		{"resources activator", memory, `spec.workloads[name=activator].resources[0].limits.memory="1Gi"`},
		{"resources webhook", memory, `spec.workloads[name=webhook]={"name":"webhook","resources":[{"container":"webhook","limits":{"memory":"1Gi"}}]}`},
		{"env activator A=b", workload.Flags{}, `spec.workloads[name=activator].env[0]={"container":"activator","envVars":[{"name":"A","value":"b"}]}`},
		{"env webhook A-", workload.Flags{}, ""},
		{"env activator A=b", workload.Flags{Container: "side"}, "no container is named side. Its container is activator"},
		{"replicas activator 2", workload.Flags{}, "spec.workloads[name=activator].replicas=2"},
		{"image activator activator=x", workload.Flags{}, `it has no field "image"`},
		{"replicas knativeserving/serving 2", workload.Flags{}, "it creates several Deployments; name one, such as deployment/activator"},
		{"resources metrics-targetallocator", memory, `spec.targetAllocator.resources={"limits":{"memory":"1Gi"}}`},
		{"resources metrics-collector-0", memory, `spec.resources={"limits":{"memory":"1Gi"}}`},
		{"resources edge-istio", memory, `it has no field "resources"`},
		{"pod-annotation gateway/edge a=b", workload.Flags{}, `spec.infrastructure={"annotations":{"a":"b"}}`},
		{"image ksvc/hello user-container=b", workload.Flags{}, `spec.template.spec.containers[0].image="b"`},
	} {
		words := strings.Fields(tc.line)
		subcommands := workload.Subcommands()
		subcommand := subcommands[slices.IndexFunc(subcommands, func(s workload.Subcommand) bool { return s.Name == words[0] })]
		_, change, err := subcommand.Parse(words[1:], tc.flags)
		fixture.Check(t, err)
		name := workload.ParseName(words[1])
		o, _ := bestFit(name)
		var got []string
		if after, err := change.Wanted(o, name.Part(o)); err != nil {
			got = []string{err.Error()}
		} else {
			for _, c := range treediff.Changes(o.Tree, after) {
				got = append(got, itempath.String(c.Path)+"="+phrase.JSON(c.After))
			}
		}
		if strings.Join(got, " ") != tc.want {
			t.Errorf("%s: got %s, want %s", tc.line, got, tc.want)
		}
	}
}
