package syncrisk

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/podsecurity"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

const (
	prometheus = "{apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {name: x, namespace: shop}, spec: {replicas: 2, scrapeInterval: 1m, " +
		"resources: {limits: {memory: 1Gi}}, storage: {volumeClaimTemplate: {spec: {storageClassName: slow, resources: {requests: {storage: 5Gi}}}}}}}"
	collector = "{apiVersion: opentelemetry.io/v1beta1, kind: OpenTelemetryCollector, metadata: {name: x}, spec: {mode: daemonset, config: {level: info}}}"
	pooler    = "{apiVersion: postgresql.cnpg.io/v1, kind: Pooler, metadata: {name: x}, spec: {instances: 1, template: {spec: {containers: []}}}}"
)

func TestKeptClaims(t *testing.T) {
	stored := strings.Replace(cluster, "instances: 1", "instances: 1, storage: {size: 5Gi}", 1)
	for name, c := range map[string]struct {
		object string
		edits  edits
		want   string
	}{
		"a larger volume": {prometheus, edits{"5Gi", "50Gi"},
			`: kubectl patch pvc -n shop prometheus-x-db-prometheus-x-0 prometheus-x-db-prometheus-x-1 -p '{"spec":{"resources":{"requests":{"storage":"50Gi"}}}}'`},
		"of a named template with shards": {strings.NewReplacer("Template: {", "Template: {metadata: {name: d}, ", "replicas", "shards").Replace(prometheus),
			edits{"5Gi", "50Gi"}, "shop d-prometheus-x-0 d-prometheus-x-shard-1-0 -p"},
		"a smaller one":          {prometheus, edits{"5Gi", "2Gi"}, "cannot shrink"},
		"the same in other unit": {prometheus, edits{"5Gi", "5120Mi"}, ""},
		"another class":          {prometheus, edits{"slow", "fast"}, "keep their StorageClass"},
		"another name":           {prometheus, edits{"Template: {", "Template: {metadata: {name: d}, "}, "without their data"},
		"a temporary volume":     {prometheus, edits{"storage: {vol", "storage: {emptyDir: {}, vol"}, "without their data"},
		"a database grows":       {stored, edits{"5Gi", "50Gi"}, ""},
		"unless it is told not":  {stored, edits{"5Gi", "50Gi, resizeInUseVolumes: false"}, "keep their size"},
	} {
		got := ""
		for _, p := range keptClaims(parse(t, c.object), parse(t, strings.NewReplacer(c.edits...).Replace(c.object))) {
			got += phrase.Join("; ", p.Message, p.Next.String())
		}
		if !strings.Contains(got, c.want) || (got == "") != (c.want == "") {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestPodSecurityOfOperatedPods(t *testing.T) {
	const user = "securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}, containers: [{name: config-reloader}], replicas: 2"
	restricted := strings.Replace(prometheus, "replicas: 2", user, 1)
	for object, want := range map[string]string{
		cluster:    "",
		pooler:     "",
		restricted: "",
		strings.Replace(restricted, "1000", "0", 1):                          "runAsUser=0",
		strings.Replace(restricted, "replicas: 2", "hostNetwork: true", 1):   "host namespaces",
		strings.Replace(restricted, "config-reloader", "proxy, image: a", 1): "allowPrivilegeEscalation",
		collector: "allowPrivilegeEscalation",
		strings.Replace(collector, "daemonset", "sidecar", 1): "",
	} {
		problem, isForbidden := Judge{}.ForbiddenPods(Pods{}, Pods{parse(t, object), podsecurity.Level{Name: "restricted"}})
		if isForbidden != (want != "") || !strings.Contains(problem.Message, want) {
			t.Errorf("%s: got %q, want %q", object, problem.Message, want)
		}
	}
}
