package plugin_test

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/gittest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

// serviceValues has the values of one service in a chart that ranges over its services.
const serviceValues = `  NAME:
    enabled: ENABLED
    replicas: 2
    image:
      repository: registry.example.test/NAME
      tag: v1.4.0
    resources:
      requests:
        cpu: 100m
        memory: 128Mi
      limits:
        memory: 256Mi
    env:
`

// valuesOfService returns an entry of the key services, with eight variables.
func valuesOfService(number int, isEnabled bool) string {
	name := fmt.Sprintf("service-%04d", number)
	text := strings.NewReplacer("NAME", name, "ENABLED", fmt.Sprint(isEnabled)).Replace(serviceValues)
	for variable := range 8 {
		text += fmt.Sprintf("      SETTING_%d: value-%d-%d\n", variable, number, variable)
	}
	return text
}

// serviceDeployment is the template for the Deployment of $service.
const serviceDeployment = `---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
spec:
  replicas: {{ $service.replicas }}
  selector:
    matchLabels: {app: {{ $name }}}
  template:
    metadata:
      labels: {app: {{ $name }}}
      annotations: {{- toYaml (default dict $annotations) | nindent 8 }}
    spec:
      containers:
      - name: main
        image: {{ $service.image.repository }}:{{ $service.image.tag }}
        resources: {{- toYaml $service.resources | nindent 10 }}
        env:
        {{- range $variable, $value := $service.env }}
        - name: {{ $variable }}
          value: {{ $value | quote }}
        {{- end }}
`

// forEachService returns a template that has some objects for each enabled service.
func forEachService(objects string) string {
	return "{{- range $name, $service := .Values.services }}{{ if $service.enabled }}{{ $annotations := dict }}\n" + objects + "{{- end }}{{ end }}\n"
}

// newBenchRepo commits some files to a clone of the team's repository, and returns its folder.
func newBenchRepo(b *testing.B, files map[string]string) string {
	b.Helper()
	repo := gittest.New(b)
	repo.Git(b, "remote", "add", "origin", teamRepoURL)
	repo.Commit(b, files)
	return repo.Dir
}

// offlineTimer returns a function that runs the plugin offline in a repository, checks its output, and returns its CPU time.
func offlineTimer(b *testing.B, dir, want string, args ...string) func() time.Duration {
	return func() time.Duration {
		out, took := cpuOf(b, "../bin/kubectl-apl", append(args, "--offline", "--repo", dir)...)
		if !strings.Contains(string(out), want) {
			b.Fatalf("want %q in:\n%.2000s", want, out)
		}
		return took
	}
}

// BenchmarkPatchLargeValues compares the CPU time of patch with one helm template, for a value file that has far more than
// the five services that the app runs.
//
//bench:bound
func BenchmarkPatchLargeValues(b *testing.B) {
	const patch = `{"spec":{"template":{"spec":{"containers":[{"name":"main","resources":{"limits":{"memory":"300Mi"}}}]}}}}`
	bounds := map[int]float64{85: 4.65, 937: 7.2} // Each is 25% above the measured ratio.
	for kilobytes, bound := range bounds {
		b.Run(fmt.Sprint(kilobytes, "kB"), func(b *testing.B) {
			text := []byte("services:\n")
			for number := 0; len(text) < kilobytes*1000; number++ {
				text = append(text, valuesOfService(number, number < 5)...)
			}
			files := previewtest.Chart("web", "services: {}\n", forEachService(serviceDeployment))
			files["values/prod.yaml"] = string(text)
			files["apps/prod.yaml"] = teamApplication("prod", folderSource("web, helm: {valueFiles: [/values/prod.yaml]}"))
			dir := newBenchRepo(b, files)
			const want = "+ services.service-0003.resources.limits.memory: 300Mi"
			ours := offlineTimer(b, dir, want, "patch", "deployment/service-0003", "--app", "prod", "-p", patch)
			helm := cpuTimer(b, helmProgram(b), "template", "prod", filepath.Join(dir, "web"), "--values", filepath.Join(dir, "values/prod.yaml"))
			speed.HoldToRatio(b, bound, "x-helm", ours, helm)
		})
	}
}

// largeAppObjects has the seven objects of $service. As in many charts, the Deployment has the hash of its configuration.
const largeAppObjects = `{{- $annotations = dict "checksum" (include "config" (list $ $name) | sha256sum) }}
` + serviceDeployment + `---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ $name }}}
data:
  config.yaml: | {{- include "config" (list $ $name) | nindent 4 }}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{ $name }}-variables}
data:
  names: {{ keys $service.env | join "," }}
---
apiVersion: v1
kind: Service
metadata: {name: {{ $name }}}
spec: {selector: {app: {{ $name }}}, ports: [{name: http, port: 80, targetPort: 8080}]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{ $name }}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: {{ $name }}}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: {{ $name }}}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: {{ $name }}}
spec:
  rules:
  - host: {{ $name }}.example.test
    http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: {{ $name }}, port: {name: http}}}}]}
`

// largeAppShared has the helper that writes a configuration, and two objects that all services share.
const largeAppShared = `{{- define "config" }}
{{- $values := (first .).Values }}
{{- $service := get $values.services (last .) }}
cluster: {{ $values.cluster }}
{{- range $name, $backend := $values.backends }}
{{ $name }}: {{- toYaml (merge (deepCopy $backend) (pick $service "replicas")) | nindent 2 }}
{{- end }}
{{- end }}
apiVersion: v1
kind: Namespace
metadata: {name: prod}
---
apiVersion: v1
kind: Secret
metadata: {name: broker}
stringData: {url: {{ printf "amqp://app:%s@broker" .Values.backends.broker.login | quote }}}
`

// BenchmarkRenderLargeApp compares the CPU time of render with helm template, for 702 objects and five value files. A value that
// looks generated reaches both a Secret and the ConfigMaps, another reaches no Secret, and a template depends on the order of keys.
// Each of the three takes one more render.
// The app imitates the chart swh of SoftwareHeritage/swh-charts at 7c04e8d7, for which the goal is a ratio of 1.5.
//
//bench:bound
func BenchmarkRenderLargeApp(b *testing.B) {
	const services, valueFiles, backends = 100, 5, 20
	defaults := "cluster: k7x2m9q4w8\nservices: {}\nbackends:\n  broker: {host: broker, login: q8W7e6R5t4y3}\n"
	for number := range backends {
		defaults += fmt.Sprintf("  store%d: {host: store-%[1]d.example.test, port: 5432, retry: {count: 3, pause: 2s}}\n", number)
	}
	files := previewtest.Chart("web", defaults, forEachService(largeAppObjects))
	files["web/templates/shared.yaml"] = largeAppShared
	var names []string
	for part := range valueFiles {
		name := fmt.Sprintf("values/part-%d.yaml", part)
		names = append(names, name)
		files["web/"+name] = "services:\n"
		for number := part; number < services; number += valueFiles {
			files["web/"+name] += valuesOfService(number, true)
		}
	}
	files["apps/prod.yaml"] = teamApplication("prod", folderSource("web, helm: {valueFiles: ["+strings.Join(names, ", ")+"]}"))
	dir := newBenchRepo(b, files)
	helmArgs := []string{"template", "prod", filepath.Join(dir, "web")}
	for _, name := range names {
		helmArgs = append(helmArgs, "--values", filepath.Join(dir, "web", name))
	}
	ours := offlineTimer(b, dir, "host: service-0099.example.test", "render", "prod")
	const bound = 2.4 // It is 25% above the measured ratio.
	speed.HoldToRatio(b, bound, "x-helm", ours, cpuTimer(b, helmProgram(b), helmArgs...))
}

// stubSecret is the Secret of a service in a base.
const stubSecret = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: NAME}\nstringData: {password: change-me}\n"

// servicePatch sets one field of a service's Deployment.
const servicePatch = `- target: {kind: Deployment, name: %s}
  patch: |-
    - {op: add, path: /metadata/labels/setting-%d, value: enabled}
`

// BenchmarkSetImageLargeOverlay compares the CPU time of set image with one kustomize build of the overlay, which has 144 objects.
// The base has Secrets, and a second overlay has the same images and four times the patches.
// It imitates the overlay prod of Halildeu/platform-k8s-gitops at bf4a42d1, for which the goal is a ratio of 3.
//
//bench:bound
func BenchmarkSetImageLargeOverlay(b *testing.B) {
	const services = 24
	files := overlayFiles("test", "prod")
	delete(files, "base/web.yaml")
	base, images := "resources:\n", "images:\n"
	var names []string
	for number := range services {
		name := fmt.Sprintf("service-%02d", number)
		names = append(names, name)
		objects := serviceObjects + "        - {name: LEVEL, value: info}\n" + stubSecret
		files["base/"+name+"/objects.yaml"] = strings.NewReplacer("NAME", name, "KIND", "Deployment", "LIMIT", "512Mi").Replace(objects)
		files["base/"+name+"/kustomization.yaml"] = "resources: [objects.yaml]\n"
		base += "- " + name + "\n"
		images += "- {name: registry.example.test/" + name + ", newTag: v2}\n"
	}
	files["base/kustomization.yaml"] = base
	for stage, patchesPerService := range map[string]int{"prod": 2, "test": 8} {
		patches := "patches:\n"
		for _, name := range names {
			for number := range patchesPerService {
				patches += fmt.Sprintf(servicePatch, name, number)
			}
		}
		files[stage+"/kustomization.yaml"] += images + patches
	}
	dir := newBenchRepo(b, files)
	const image = "registry.example.test/service-03:v3"
	ours := offlineTimer(b, dir, "service-03, newTag: v3}", "set", "image", "deployment/service-03", "service-03="+image, "--app", "prod")
	speed.HoldToRatio(b, 3, "x-kustomize", ours, cpuTimer(b, "kustomize", "build", filepath.Join(dir, "prod")))
}
