package syncrisk

import (
	"strings"
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
)

func TestResetReplicas(t *testing.T) {
	const (
		stops, notes = "warning " + RuleReplicasReset, "info " + RuleReplicasReset
		serverSide   = "syncPolicy: {syncOptions: [ServerSideApply=true]}"
		respects     = "syncPolicy: {syncOptions: [RespectIgnoreDifferences=true]}"
		ignores      = "ignoreDifferences: [{group: apps, kind: Deployment, jsonPointers: [/spec/replicas]}]"
		keda         = "{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: web}, spec: {scaleTargetRef: {name: web}}}"
	)
	twelve := strings.Replace(validDeployment, "replicas: 1", "replicas: 12", 1)
	without := strings.Replace(validDeployment, "replicas: 1, ", "", 1)
	autoscaled := documents{without, validAutoscaler}
	for name, c := range map[string]struct {
		spec          string
		before, after documents
		want          string
	}{
		"a new autoscaler":            {"", documents{twelve}, autoscaled, stops},
		"server-side":                 {serverSide, documents{twelve}, autoscaled, stops},
		"one of KEDA":                 {"", documents{twelve}, documents{without, keda}, stops},
		"one pod stays one":           {"", documents{validDeployment}, autoscaled, ""},
		"no autoscaler":               {"", documents{twelve}, documents{without}, notes},
		"an older autoscaler":         {"", documents{twelve, validAutoscaler}, autoscaled, stops},
		"it may own the field":        {serverSide, documents{twelve, validAutoscaler}, autoscaled, notes},
		"it may have scaled down":     {"", documents{twelve, keda}, documents{without, keda}, notes},
		"the sync keeps the replicas": {respects + ", " + ignores, documents{twelve}, autoscaled, ""},
		"it only ignores them":        {ignores, documents{twelve}, autoscaled, stops},
		"it keeps other fields":       {respects + ", " + strings.Replace(ignores, "replicas", "paused", 1), documents{twelve}, autoscaled, stops},
	} {
		fixture.Same(t, name, rulesOfNotes(assess(t, c.spec, c.before, c.after)), c.want)
	}
}
