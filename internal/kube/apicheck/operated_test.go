package apicheck_test

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
)

const (
	prometheus = "apiVersion: monitoring.coreos.com/v1, kind: Prometheus, " + named
	postgres   = "apiVersion: postgresql.cnpg.io/v1, kind: Cluster, " + named
	pooler     = "apiVersion: postgresql.cnpg.io/v1, kind: Pooler, " + named
	collector  = "apiVersion: opentelemetry.io/v1beta1, kind: OpenTelemetryCollector, " + named
)

func TestOperatedPods(t *testing.T) {
	const (
		above   = "resources: {limits: {memory: 1Gi}, requests: {memory: 2Gi}}"
		request = "resources.requests.memory"
	)
	for name, tc := range map[string]struct {
		object, want string
		isSuspect    bool
	}{
		"Prometheus":          {object: prometheus + "spec: {" + above + "}", want: "spec." + request},
		"Alertmanager":        {object: "apiVersion: monitoring.coreos.com/v1, kind: Alertmanager, " + named + "spec: {" + above + "}", want: "spec." + request},
		"ThanosRuler":         {object: "apiVersion: monitoring.coreos.com/v1, kind: ThanosRuler, " + named + "spec: {" + above + "}", want: "spec." + request},
		"Database":            {object: postgres + "spec: {" + above + "}", want: "spec." + request},
		"Collector":           {object: collector + "spec: {additionalContainers: [{name: a, image: a}], " + above + "}", want: "spec." + request},
		"Pooler":              {object: pooler + "spec: {template: {spec: {containers: [{name: pgbouncer, " + above + "}]}}}", want: "spec.template.spec.containers[0]." + request},
		"ThanosSidecar":       {object: prometheus + "spec: {thanos: {" + above + "}}", want: "spec.thanos." + request},
		"OwnSidecar":          {object: prometheus + "spec: {containers: [{name: a, image: a, " + above + "}]}", want: "spec.containers[0]." + request},
		"NoQuantity":          {object: postgres + "spec: {resources: {limits: {memory: 1GB}}}", want: "spec.resources.limits.memory"},
		"Toleration":          {object: postgres + "spec: {affinity: {tolerations: [{key: a, effect: Never}]}}", want: "spec.affinity.tolerations[0].effect"},
		"Label":               {object: prometheus + "spec: {podMetadata: {labels: {a: b c}}}", want: "spec.podMetadata.labels.a"},
		"SidecarWithoutImage": {object: prometheus + "spec: {containers: [{name: a}]}", want: "spec.containers[0]", isSuspect: true},
		"RolloutWithoutImage": {
			object: "apiVersion: argoproj.io/v1alpha1, kind: Rollout, " + named + "spec: {template: {spec: {containers: [{name: a}]}}}",
			want:   "spec.template.spec.containers[0]", isSuspect: true,
		},
		"Image": {object: postgres + "spec: {imageName: 'pg:'}", want: "spec.imageName", isSuspect: true},

		"TwoBootstraps": {object: postgres + "spec: {bootstrap: {initdb: {}, recovery: {source: a}}}", want: "spec.bootstrap"},
		"OneBootstrap":  {object: postgres + "spec: {bootstrap: {initdb: null, pg_basebackup: {source: a}}}"},

		"Empty":             {object: prometheus + "spec: {resources: {}, nodeSelector: null, image: ''}"},
		"OtherCluster":      {object: "apiVersion: cluster.x-k8s.io/v1beta1, kind: Cluster, " + named + "spec: {" + above + "}"},
		"PatchRaisesLimit":  {object: prometheus + "spec: {containers: [{name: prometheus, resources: {limits: {memory: 2Gi}}}], " + above + "}"},
		"PatchOfAProbe":     {object: prometheus + "spec: {containers: [{name: config-reloader, startupProbe: {failureThreshold: 9}}]}"},
		"OperatorsVolume":   {object: prometheus + "spec: {volumeMounts: [{name: secret-a, mountPath: /a}], secrets: [a, b]}"},
		"OperatorsOwnField": {object: prometheus + "spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: a, whenUnsatisfiable: DoNotSchedule, additionalLabelSelectors: OnShard}]}"},
		"PoolerWithoutOwn":  {object: pooler + "spec: {template: {spec: {containers: []}}}"},
	} {
		t.Run(name, func(t *testing.T) {
			result := (&apicheck.Server{}).DryRun(t.Context(), dryrun.Request{Object: decodeFlow(t, name, tc.object)})
			wantsRefusal := tc.want != "" && !tc.isSuspect
			if summary(result) != tc.want || result.Refused() != wantsRefusal || result.Unchecked != "no CRD" {
				t.Errorf("got %+v, want %q", result, tc.want)
			}
		})
	}
}
