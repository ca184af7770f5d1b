package workload_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
)

func TestContainers(t *testing.T) {
	type amounts = map[string]string
	for name, tc := range map[string]struct {
		object string
		want   []workload.Container
	}{
		"init containers come last": {
			"apiVersion: batch/v1, kind: CronJob, spec: {jobTemplate: {spec: {template: {spec: {initContainers: [{name: wait}], containers: [{name: run}]}}}}}",
			[]workload.Container{{Name: "run", Amounts: amounts{}}, {Name: "wait", IsInit: true, Amounts: amounts{}}},
		},
		"numbers stay as they are written, and null is no amount": {
			"apiVersion: v1, kind: Pod, spec: {containers: [{name: a, resources: {requests: {cpu: 0.5, memory: 1000000000}, limits: {cpu: null}}}]}",
			[]workload.Container{{Name: "a", Amounts: amounts{"requests.cpu": "0.5", "requests.memory": "1000000000"}}},
		},
		"what is no quantity is not repeated": {
			"apiVersion: v1, kind: Pod, spec: {containers: [{name: a, resources: {limits: {cpu: {a: b}, memory: 2 GB}}}]}",
			[]workload.Container{{Name: "a", Amounts: amounts{"limits.cpu": "<invalid>", "limits.memory": "<invalid>"}}},
		},
		"a database has the operator's container": {
			"apiVersion: postgresql.cnpg.io/v1, kind: Cluster, spec: {resources: {limits: {memory: 1Gi}}}",
			[]workload.Container{{Name: "postgres", Amounts: amounts{"limits.memory": "1Gi"}}},
		},
		"a patch wins over the field of a custom resource": {
			"apiVersion: monitoring.coreos.com/v1, kind: Prometheus, spec: {resources: {limits: {cpu: 1, memory: 1Gi}}, " +
				"containers: [{name: prometheus, resources: {limits: {memory: 2Gi}}}]}",
			[]workload.Container{{Name: "prometheus", Amounts: amounts{"limits.cpu": "1", "limits.memory": "2Gi"}}},
		},
		"a missing template has no containers": {"apiVersion: apps/v1, kind: Deployment", nil},
	} {
		pod, _ := workload.PodOf(parse(t, "{metadata: {name: web}, "+tc.object+"}"))
		if diff := cmp.Diff(tc.want, pod.Containers()); diff != "" {
			t.Errorf("%s (-want +got):\n%s", name, diff)
		}
	}
}
