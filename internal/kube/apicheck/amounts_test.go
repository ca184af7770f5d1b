package apicheck_test

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/kube/apicheck"
	"github.com/kubectl-apl/kubectl-apl/internal/kube/dryrun"
)

func TestTinyAmounts(t *testing.T) {
	limit := func(entry string) string { return workload("Deployment", "", "resources: {limits: {"+entry+"}}") }
	const claim = "spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10}}}"
	for name, tc := range map[string]struct{ object, want string }{
		"Milli":         {limit("memory: 512m"), "512Mi"},
		"AboveOneByte":  {limit("memory: 2048m"), "2048Mi"},
		"NoUnit":        {limit("memory: 2048"), "2048Mi"},
		"SmallNumber":   {limit("memory: '0.5'"), "0.5Gi"},
		"Ephemeral":     {limit("ephemeral-storage: 500m"), "500Mi"},
		"Claim":         {"apiVersion: v1, kind: PersistentVolumeClaim, " + named + claim, "10Gi"},
		"ClaimTemplate": {workload("StatefulSet", "volumeClaimTemplates: [{metadata: {name: a}, "+claim+"}]", ""), "10Gi"},
		"Quota":         {"apiVersion: v1, kind: ResourceQuota, " + named + "spec: {hard: {limits.memory: 512m, pods: 10}}", "512Mi"},
		"LimitRange":    {"apiVersion: v1, kind: LimitRange, " + named + "spec: {limits: [{type: Container, max: {memory: 512m}}]}", "512Mi"},
		"Prometheus":    {prometheus + "spec: {resources: {requests: {memory: 400m}}}", "400Mi"},
		"Database":      {postgres + "spec: {storage: {size: '100'}}", "100Gi"},

		"CPU":           {limit("cpu: 500m, example.test/memory: 2"), ""},
		"Units":         {limit("memory: 512M, ephemeral-storage: 64Ki"), ""},
		"Bytes":         {limit("memory: 536870912"), ""},
		"Canonical":     {limit("memory: 1288490188800m"), ""},
		"Zero":          {limit("memory: 0"), ""},
		"Configuration": {collector + "spec: {config: {limits: {memory: 512}}}", ""},
	} {
		t.Run(name, func(t *testing.T) {
			result := (&apicheck.Server{}).DryRun(t.Context(), dryrun.Request{Object: decodeFlow(t, name, tc.object)})
			var got []string
			for _, p := range result.Problems {
				got = append(got, strings.TrimSuffix(strings.TrimPrefix(p.Next.String(), "write "), " if you mean that"))
			}
			if strings.Join(got, ", ") != tc.want || result.Refused() {
				t.Errorf("got %+v, want %q", result, tc.want)
			}
		})
	}
}
