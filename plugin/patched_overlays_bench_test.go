package plugin_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

// serviceObjects has the objects of one service, apart from the variables of its container.
const serviceObjects = `apiVersion: v1
kind: Service
metadata: {name: NAME}
spec: {selector: {app: NAME}, ports: [{name: http, port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: NAME}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: NAME}
data: {level: info, region: north}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: NAME}
spec:
  podSelector: {matchLabels: {app: NAME}}
  policyTypes: [Ingress]
  ingress: [{from: [{podSelector: {matchLabels: {role: gateway}}}], ports: [{port: 8080}]}]
---
apiVersion: apps/v1
kind: KIND
metadata: {name: NAME, labels: {app: NAME}}
spec:
  replicas: 2
  selector: {matchLabels: {app: NAME}}
  template:
    metadata: {labels: {app: NAME}}
    spec:
      serviceAccountName: NAME
      containers:
      - name: NAME
        image: registry.example.test/NAME:v1
        ports: [{name: http, containerPort: 8080}]
        readinessProbe: {httpGet: {path: /ready, port: http}, periodSeconds: 5}
        livenessProbe: {httpGet: {path: /alive, port: http}, periodSeconds: 20}
        resources:
          requests: {cpu: 100m, memory: 128Mi}
          limits: {cpu: 500m, memory: LIMIT}
        env:
`

// patchedOverlay replaces the resources of the Deployments. Its memory limit equals that of the StatefulSets, whose lines are
// therefore false leads in a search for the limit.
const patchedOverlay = `namespace: STAGE
resources: [../base]
labels: [{pairs: {stage: STAGE}, includeSelectors: true}]
commonAnnotations: {stage: STAGE}
patches:
- target: {kind: Deployment}
  patch: |-
    - {op: replace, path: /spec/replicas, value: 1}
- target: {kind: Deployment}
  patch: |-
    - op: replace
      path: /spec/template/spec/containers/0/resources
      value:
        requests: {cpu: 50m, memory: 64Mi}
        limits: {cpu: 250m, memory: 256Mi}
images:
`

// patchedOverlayFiles returns a base of 70 objects with 9 Deployments and 5 StatefulSets, and the apps dev and prod that patch it.
func patchedOverlayFiles() map[string]string {
	const deployments, services, variables = 9, 14, 12
	files := overlayFiles("dev", "prod")
	delete(files, "base/web.yaml")
	base, overlay := "resources:\n", patchedOverlay
	for i := range services {
		name := fmt.Sprintf("service-%02d", i)
		kind, limit := "StatefulSet", "256Mi"
		if i < deployments {
			kind, limit = "Deployment", "512Mi"
			overlay += "- {name: registry.example.test/" + name + ", newTag: v2}\n"
		}
		objects := strings.NewReplacer("NAME", name, "KIND", kind, "LIMIT", limit).Replace(serviceObjects)
		for number := range variables {
			objects += fmt.Sprintf("        - {name: LEVEL_%d, valueFrom: {configMapKeyRef: {name: %s, key: level}}}\n", number, name)
		}
		files["base/"+name+"/objects.yaml"] = objects
		files["base/"+name+"/kustomization.yaml"] = "resources: [objects.yaml]\n"
		base += "- " + name + "\n"
	}
	files["base/kustomization.yaml"] = base
	for _, stage := range []string{"dev", "prod"} {
		files[stage+"/kustomization.yaml"] = strings.ReplaceAll(overlay, "STAGE", stage)
	}
	return files
}

// BenchmarkPatchedOverlays compares the CPU time of two commands with kustomize build of each affected overlay, before and after the
// change. Set changes a memory limit in the JSON patch of one overlay. Diff previews a limit in the base, which both overlays override.
// The repository imitates Integration-Project-2026-Groep-2/k8s-manifests.
//
//bench:bound
func BenchmarkPatchedOverlays(b *testing.B) {
	const edited = "base/service-03/objects.yaml"
	r := &platformRepo{dir: b.TempDir()}
	files := patchedOverlayFiles()
	r.writeAll(b, files)
	commitAll(b, r.dir)
	addOrigin(b, r.dir, teamRepoURL)
	hold := func(name string, bound float64, want, command string, overlays ...string) {
		b.Run(name, func(b *testing.B) {
			ours := func() time.Duration {
				out, took := cpuOf(b, "../bin/kubectl-apl", append(strings.Fields(command), "--offline", "--repo", r.dir)...)
				if !strings.Contains(string(out), want) {
					b.Fatalf("want %q in:\n%s", want, out)
				}
				return took
			}
			speed.HoldToRatio(b, bound, "x-kustomize", ours, func() (sum time.Duration) {
				for _, overlay := range overlays {
					build := cpuTimer(b, "kustomize", "build", r.path(overlay))
					sum += build() + build()
				}
				return sum
			})
		})
	}
	hold("Set", 1.2, "OK: this changes 9 objects of dev", "set resources deployment/service-03 --limits=memory=300Mi --app dev", "dev")
	r.write(b, r.path(edited), strings.Replace(files[edited], "512Mi", "640Mi", 1))
	hold("Diff", 1.3, "prod/kustomization.yaml:15 overrides it", "diff --base HEAD", "dev", "prod")
}
