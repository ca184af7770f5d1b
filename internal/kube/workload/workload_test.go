package workload_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/itempath"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
	"github.com/kubectl-apl/kubectl-apl/pkg/treediff"
)

func TestMatch(t *testing.T) {
	long := strings.Repeat("long-", 10) + "name"
	var known []manifest.Object
	for _, id := range []manifest.ID{
		{Group: "apps", Kind: "Deployment", Name: "web"}, {Group: "apps", Kind: "DaemonSet", Name: "web-exporter"}, {Kind: "Service", Name: "web"},
		{Group: "apps", Kind: "StatefulSet", Name: "cache"}, {Group: "batch", Kind: "CronJob", Name: "prune"}, {Group: "apps", Kind: "Deployment", Name: long},
		{Group: "monitoring.coreos.com", Kind: "Prometheus", Name: "po"}, {Group: "postgresql.cnpg.io", Kind: "Cluster", Name: "db"},
		{Group: "networking.k8s.io", Kind: "NetworkPolicy", Name: "web"}, {Group: "apps", Kind: "DaemonSet", Name: "web-logger"}, {Kind: "Pod", Name: "probe"},
		{Group: "monitoring.coreos.com", Kind: "ThanosRuler", Name: "rules"}, {Group: "postgresql.cnpg.io", Kind: "Pooler", Name: "pool"},
	} {
		known = append(known, manifest.Object{ID: id})
	}
	known = append(known,
		parse(t, "{apiVersion: monitoring.coreos.com/v1, kind: Prometheus, metadata: {name: big}, spec: {shards: 2}}"),
		parse(t, "{apiVersion: opentelemetry.io/v1beta1, kind: OpenTelemetryCollector, metadata: {name: logs}, spec: {mode: daemonset}}"),
		parse(t, "{apiVersion: batch/v1, kind: Job, metadata: {name: import}, spec: {completionMode: Indexed}}"),
	)
	for typed, want := range map[string]string{
		"deploy/web": "deployment/web", "Deployment/web": "deployment/web", "deployments.apps/web": "deployment/web", "deployment.batch/web": "",
		"svc/web": "service/web", "networkpolicies/web": "networkpolicy/web", "web": "deployment/web", "sts/web": "",
		"web-6d5f7c9b8-x2x4q": "deployment/web", "pod/web-6d5f7c9b8-x2x4q": "deployment/web", "rs/web-6d5f7c9b8": "deployment/web",
		"web-exporter-x2x4q": "daemonset/web-exporter", "cache-12": "statefulset/cache", "cache-a": "", "svc/cache-0": "",
		"prune-29123456-x2x4q": "cronjob/prune", "job/prune-29123456": "cronjob/prune", long + "-6d5x2x4q": "deployment/" + long,
		"prometheus-po-0": "prometheus/po", "sts/prometheus-po": "prometheus/po", "db-1": "cluster/db",
		"web-logger-x7k2p": "daemonset/web-logger", "web-shipper-x7k2p": "", "web-6d5f7c9b8-redis": "", "web-exporter-redis": "", "rs/web-backend": "",
		"probe-x2x4q": "", "cache-01": "", "db-0": "", "sts/db": "", "prune-2-x2x4q": "", long + "-logx2x4q": "", "import-3-x2x4q": "job/import",
		"thanos-ruler-rules-0": "thanosruler/rules", "prometheus-big-shard-1-0": "prometheus/big", "prometheus-po-shard-1-0": "",
		"pool-6d5f7c9b8-x2x4q": "pooler/pool", "deploy/pool": "pooler/pool", "logs-collector-x2x4q": "opentelemetrycollector/logs",
		"ds/logs-collector": "opentelemetrycollector/logs", "deploy/logs-collector": "", "logs-collector-6d5f7c9b8-x2x4q": "",
	} {
		name := workload.ParseName(typed)
		best := slices.MaxFunc(known, func(a, b manifest.Object) int { return name.Match(a) - name.Match(b) })
		got := ""
		if name.Match(best) > 0 {
			got = workload.NameOf(best.ID)
		}
		if got != want {
			t.Errorf("%s names %q, want %q", typed, got, want)
		}
	}
}

func TestWithoutHash(t *testing.T) {
	for id, want := range map[manifest.ID]string{
		{Kind: "ConfigMap", Name: "web-2748f727mg"}:                        "web",
		{Kind: "Secret", Name: "web-tls-2748f727mg"}:                       "web-tls",
		{Kind: "ConfigMap", Name: "web-dashboards"}:                        "web-dashboards",
		{Kind: "Service", Name: "web-2748f727mg"}:                          "web-2748f727mg",
		{Group: "example.test", Kind: "ConfigMap", Name: "web-2748f727mg"}: "web-2748f727mg",
	} {
		if got := workload.WithoutHash(id); got != want {
			t.Errorf("WithoutHash(%v) = %q, want %q", id, got, want)
		}
	}
}

const objects = `
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: agent}, spec: {template: {
  metadata: {annotations: {kubectl.kubernetes.io/default-container: b, sidecar.opentelemetry.io/inject: logs}},
  spec: {initContainers: [{name: i}], containers: [{name: a}, {name: b, env: [{name: A, value: x}]}], tolerations: [{key: t, effect: NoSchedule}]}}}}
---
{apiVersion: postgresql.cnpg.io/v1, kind: Cluster, metadata: {name: db}, spec: {instances: 1}}
---
{apiVersion: postgresql.cnpg.io/v1, kind: Pooler, metadata: {name: pool}, spec: {template: {spec: {containers: []}}}}
---
{apiVersion: opentelemetry.io/v1beta1, kind: OpenTelemetryCollector, metadata: {name: logs}, spec: {mode: daemonset}}
---
{apiVersion: example.test/v1, kind: Queue, metadata: {name: queue}, spec: {replicas: 1}}
`

func TestWanted(t *testing.T) {
	all, err := manifest.Objects([]manifest.Text{{Content: objects}})
	if err != nil {
		t.Fatal(err)
	}
	for _, tc := range []struct {
		line  string
		flags workload.Flags
		want  string
	}{
		{"env agent A=1", workload.Flags{}, `containers[name=b].env[name=A].value="1"`},
		{"env agent B=a=b", workload.Flags{Container: "i"}, `initContainers[name=i].env[name=B]={"name":"B","value":"a=b"}`},
		{"env agent A=1", workload.Flags{Container: "c"}, "no container is named c. Its containers are a, b, i"},
		{"env agent A=two words", workload.Flags{}, "put a value with spaces in quotes"},
		{"env agent", workload.Flags{FromSecret: []string{"A=hunter2"}}, "--from-secret takes NAME=SECRET/KEY"},
		{"env agent", workload.Flags{}, "as in kubectl apl set env"},
		{"image agent *=x", workload.Flags{}, `containers[name=a].image="x" containers[name=b].image="x" initContainers[name=i].image="x"`},
		{"image agent i*=x", workload.Flags{}, `initContainers[name=i].image="x"`},
		{"env agent A=1", workload.Flags{Container: "*b*"}, `containers[name=b].env[name=A].value="1"`},
		{"env agent A=1", workload.Flags{Container: "c*"}, "no container is named c*. Its containers are a, b, i"},
		{"env agent A=1", workload.Flags{Container: "otc-container"}, "name opentelemetrycollector/logs instead"},
		{"env db A=1", workload.Flags{Container: "post*"}, `spec.env[name=A]={"name":"A","value":"1"}`},
		{"env agent", workload.Flags{Arguments: []string{"A=1"}}, `containers[name=b].env[name=A].value="1"`},
		{"env agent", workload.Flags{Arguments: []string{"A"}}, "as in kubectl apl set env"},
		{"replicas db", workload.Flags{Arguments: []string{"3"}}, "spec.instances=3"},
		{"replicas db", workload.Flags{Arguments: []string{"-1"}}, "expected COUNT"},
		{"replicas db 2", workload.Flags{Arguments: []string{"3"}}, "expected one number"},
		{"resources agent", workload.Flags{Requests: []string{"cpu=1"}}, `containers[name=b].resources={"requests":{"cpu":"1"}}`},
		{"resources agent", workload.Flags{Limits: []string{"memory=1GB"}}, "--limits=memory=1GB: expected a resource and a quantity"},
		{"resources agent", workload.Flags{Limits: []string{"memory=1e999999999"}}, "expected a resource and a quantity"},
		{"resources agent", workload.Flags{Limits: []string{"memory=512m"}}, "only 0.512 bytes; did you mean --limits=memory=512Mi?"},
		{"resources agent", workload.Flags{Requests: []string{"memory=2"}}, "did you mean --requests=memory=2Gi?"},
		{"replicas agent 2", workload.Flags{}, "it has no replicas"},
		{"replicas agent 2 3", workload.Flags{}, "expected one number"},
		{"toleration agent t-", workload.Flags{}, "tolerations[0]={}"},
		{"toleration agent t:Never", workload.Flags{}, "EFFECT is one of"},
		{"node-selector agent a=b/c", workload.Flags{}, "the value is not a valid label"},
		{"replicas db 3", workload.Flags{}, "spec.instances=3"},
		{"node-selector db a=b", workload.Flags{}, `spec.affinity={"nodeSelector":{"a":"b"}}`},
		{"replicas pool 3", workload.Flags{}, "spec.instances=3"},
		{"image pool pgbouncer=x", workload.Flags{}, `containers[name=pgbouncer]={"image":"x","name":"pgbouncer"}`},
		{"pod-annotation logs a=b", workload.Flags{}, `spec.podAnnotations={"a":"b"}`},
		{"replicas logs 3", workload.Flags{}, "it has no replicas"},
		{"replicas queue 3", workload.Flags{}, "spec.replicas=3"},
		{"node-selector queue a=b", workload.Flags{}, `it has no field "nodeSelector"`},
	} {
		words := strings.Fields(tc.line)
		subcommand := workload.Subcommands()[slices.IndexFunc(workload.Subcommands(), func(s workload.Subcommand) bool { return s.Name == words[0] })]
		o := all[slices.IndexFunc(all, func(o manifest.Object) bool { return o.ID.Name == words[1] })]
		got, err := changesOf(subcommand, words[1:], tc.flags, o)
		if err == nil && got != tc.want || err != nil && !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%s: got %s, %v; want %s", tc.line, got, err, tc.want)
		}
	}
}

func TestTolerations(t *testing.T) {
	const (
		a       = "{key: pool, value: a, effect: NoSchedule}"
		b       = "{key: pool, operator: Equal, value: b, effect: NoSchedule}"
		c       = "{key: pool, operator: Equal, value: c, effect: NoSchedule}"
		anyPool = "{key: pool, operator: Exists, effect: NoSchedule}"
		anyKey  = "{operator: Exists, effect: NoExecute}"
		timed   = "{operator: Exists, effect: NoExecute, tolerationSeconds: 60}"
		refused = "refused"
	)
	pod := func(tolerations []string) manifest.Object {
		return parse(t, "{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {tolerations: ["+strings.Join(tolerations, ", ")+"]}}")
	}
	subcommand := workload.Subcommands()[slices.IndexFunc(workload.Subcommands(), func(s workload.Subcommand) bool { return s.Name == "toleration" })]
	for _, tc := range []struct {
		arguments    string
		before, want []string
	}{
		{"pool=b:NoSchedule pool=c:NoSchedule", []string{a}, []string{a, b, c}},
		{"pool=a:NoSchedule", []string{a}, []string{a}},
		{"pool=b:NoSchedule", []string{anyPool}, []string{anyPool, b}},
		{"pool:NoSchedule", []string{a}, []string{a, anyPool}},
		{"pool:NoSchedule", []string{anyPool}, []string{anyPool}},
		{":NoExecute", []string{a}, []string{a, anyKey}},
		{":NoExecute", []string{a, timed}, []string{a, anyKey}},
		{"pool=a:NoSchedule-", []string{a, b, anyPool}, []string{b, anyPool}},
		{"pool=b-", []string{a, b}, []string{a}},
		{"pool:NoSchedule-", []string{a, b, anyKey}, []string{anyKey}},
		{":NoExecute-", []string{a, anyKey}, []string{a}},
		{":-", []string{a, "{operator: Exists}"}, []string{a}},
		{":", nil, []string{refused}},
		{"-", nil, []string{refused}},
		{"=a:NoSchedule", nil, []string{refused}},
	} {
		_, change, err := subcommand.Parse(strings.Fields(tc.arguments), workload.Flags{})
		if (err != nil) != (tc.want[0] == refused) {
			t.Errorf("%s: got the error %v", tc.arguments, err)
		}
		if err != nil {
			continue
		}
		got, err := change.Wanted(pod(tc.before))
		if want := phrase.JSON(pod(tc.want).Tree); err != nil || phrase.JSON(got) != want {
			t.Errorf("%s: got %s, %v; want %s", tc.arguments, phrase.JSON(got), err, want)
		}
	}
}

func changesOf(subcommand workload.Subcommand, args []string, flags workload.Flags, o manifest.Object) (string, error) {
	_, change, err := subcommand.Parse(args, flags)
	if err != nil {
		return "", err
	}
	after, err := change.Wanted(o)
	if err != nil {
		return "", err
	}
	var texts []string
	for _, c := range treediff.Changes(o.Tree, after) {
		texts = append(texts, fmt.Sprintf("%s=%s", strings.TrimPrefix(itempath.String(c.Path), "spec.template.spec."), phrase.JSON(c.After)))
	}
	if texts == nil {
		return "no change", nil
	}
	return strings.Join(texts, " "), nil
}
