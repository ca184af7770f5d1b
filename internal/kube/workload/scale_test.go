package workload_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/workload"
	"github.com/kubectl-apl/kubectl-apl/internal/model/manifest"
	"github.com/kubectl-apl/kubectl-apl/internal/model/phrase"
)

func TestScaleOf(t *testing.T) {
	const (
		deployment = "apiVersion: apps/v1, kind: Deployment"
		collector  = "apiVersion: opentelemetry.io/v1beta1, kind: OpenTelemetryCollector"
		hpa        = "apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, spec: {maxReplicas: 5, scaleTargetRef: {kind: Deployment, name: web}}"
		otherHPA   = "apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, spec: {maxReplicas: 5, scaleTargetRef: {kind: Deployment, name: api}}"
		keda       = "apiVersion: keda.sh/v1alpha1, kind: ScaledObject, spec: {scaleTargetRef: {name: web}}"
	)
	for name, tc := range map[string]struct{ workload, autoscaler, want string }{
		"a number is fixed":               {deployment + ", spec: {replicas: 3}", "", `{"scaling":"fixed","replicas":3}`},
		"zero is a number":                {deployment + ", spec: {replicas: 0}", "", `{"scaling":"fixed","replicas":0}`},
		"null leaves the default":         {deployment + ", spec: {replicas: null}", "", `{"scaling":"default"}`},
		"a text is no number":             {deployment + ", spec: {replicas: '3'}", "", `{"scaling":"invalid"}`},
		"an autoscaler wins":              {deployment + ", spec: {replicas: 3}", hpa, `{"scaling":"autoscaler","minReplicas":1,"maxReplicas":5}`},
		"zero switches an autoscaler off": {deployment + ", spec: {replicas: 0}", hpa, `{"scaling":"fixed","replicas":0}`},
		"the target has another name":     {deployment, otherHPA, `{"scaling":"default"}`},
		"the target has another kind":     {"apiVersion: apps/v1, kind: StatefulSet", hpa, `{"scaling":"default"}`},
		"the target has another group":    {"apiVersion: argoproj.io/v1alpha1, kind: Rollout", strings.Replace(hpa, "Deployment", "Rollout, apiVersion: apps/v1", 1), `{"scaling":"default"}`},
		"KEDA has its own defaults":       {deployment + ", spec: {replicas: 0}", keda, `{"scaling":"autoscaler","minReplicas":0,"maxReplicas":100}`},
		"a DaemonSet follows the nodes":   {"apiVersion: apps/v1, kind: DaemonSet", "", `{"scaling":"per-node"}`},
		"a Job has no replicas":           {"apiVersion: batch/v1, kind: Job, spec: {parallelism: 2}", "", `{"scaling":"none"}`},
		"Knative scales by itself":        {"apiVersion: serving.knative.dev/v1, kind: Service", "", `{"scaling":"autoscaler"}`},
		"a database has instances":        {"apiVersion: postgresql.cnpg.io/v1, kind: Cluster, spec: {instances: 2}", "", `{"scaling":"fixed","replicas":2}`},
		"a collector's mode wins":         {collector + ", spec: {mode: daemonset, replicas: 1}", "", `{"scaling":"per-node"}`},
		"a collector has an autoscaler": {
			collector + ", spec: {replicas: 2, autoscaler: {maxReplicas: 4}}", "", `{"scaling":"autoscaler","minReplicas":2,"maxReplicas":4}`,
		},
	} {
		var autoscalers []manifest.Object
		if tc.autoscaler != "" {
			autoscalers = append(autoscalers, parse(t, "{metadata: {name: scaler}, "+tc.autoscaler+"}"))
		}
		scale := workload.ScaleOf(parse(t, "{metadata: {name: web}, "+tc.workload+"}"), autoscalers)
		if got := phrase.JSON(scale); got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}
