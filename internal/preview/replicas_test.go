package preview

import (
	"strings"
	"testing"
)

// The advice of replicas-reset must not lead to another stop.
func TestHandOverOfReplicas(t *testing.T) {
	const (
		keeps = "  ignoreDifferences: [{group: apps, kind: Deployment, jsonPointers: [/spec/replicas]}]\n" +
			"  syncPolicy: {syncOptions: [RespectIgnoreDifferences=true]}\n"
		autoscaler = "{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web}, " +
			"spec: {maxReplicas: 20, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}\n"
	)
	withReplicas := func(count string) files {
		return files{"web/web.yaml": strings.Replace(webWith(""), "spec: {", "spec: {replicas: "+count+", ", 1)}
	}
	keeping := plainApp()["apps.yaml"] + keeps
	common := withReplicas("12")
	common["apps.yaml"] = plainApp()["apps.yaml"]
	runHarmCases(t, common, map[string]harmCase{
		"in one commit":  {change: files{"apps.yaml": keeping, "web/web.yaml": webWith(""), "web/hpa.yaml": autoscaler}, want: "replicas-reset"},
		"in a later one": {base: files{"apps.yaml": keeping}, change: files{"web/web.yaml": webWith(""), "web/hpa.yaml": autoscaler}},
		"a new number":   {base: files{"apps.yaml": keeping}, change: withReplicas("6"), want: "change-ignored"},
	})
}
