package plugin_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
	"github.com/kubectl-apl/kubectl-apl/internal/test/speed"
)

const umbrellaHelpers = `{{- define "common.labels" -}}
app: {{ .Chart.Name }}
environment: {{ .Values.global.environment }}
{{- end }}
`

const subchartTemplate = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Chart.Name }}
spec:
  selector:
    matchLabels: {{- include "common.labels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "common.labels" . | nindent 8 }}
    spec:
      containers:
      - name: main
        image: {{ .Values.image.repository }}:{{ .Values.image.tag }}
        resources: {{- toYaml .Values.resources | nindent 10 }}
        env:
        {{- range $group, $settings := .Values.settings }}
        {{- range $name, $value := $settings }}
        - name: {{ printf "%s_%s" $group $name | upper }}
          value: {{ $value | quote }}
        {{- end }}
        {{- end }}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{ .Chart.Name }}
stringData:
  password: {{ .Values.password | default (randAlphaNum 20) }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Chart.Name }}
data:
  global.yaml: {{ toYaml .Values.global.settings | quote }}
`

// settingsYAML returns the key settings with some groups of ten values each, in flow style.
func settingsYAML(groups int) string {
	var text strings.Builder
	for group := range groups {
		fmt.Fprintf(&text, "group%d: {a: 1, b: 2, c: 3, d: 4, e: 5, f: 6, g: 7, h: 8, i: 9, j: 10}, ", group)
	}
	return "settings: {" + text.String() + "}"
}

// umbrellaFiles returns a chart of 50 subcharts, which each depend on one library, and a value file that enables half of them.
func umbrellaFiles() map[string]string {
	const (
		chart   = "apiVersion: v2\nname: %s\nversion: 1.0.0\n"
		library = "dependencies:\n- {name: common, version: 1.0.0}\n"
	)
	global := "global: {environment: test, " + settingsYAML(8) + "}\n"
	files := map[string]string{
		"all/Chart.yaml": fmt.Sprintf(chart, "all") + library, "all/values.yaml": global,
		"all/charts/common/Chart.yaml": fmt.Sprintf(chart, "common") + "type: library\n", "all/charts/common/templates/_labels.tpl": umbrellaHelpers,
		"production.yaml": "global: {environment: production}\n",
		"app.yaml":        previewtest.App("all", "path: all, helm: {valueFiles: [/production.yaml]}"),
	}
	for i := range 50 {
		name := fmt.Sprint("part", i)
		dir := "all/charts/" + name
		files["all/Chart.yaml"] += fmt.Sprintf("- {name: %s, version: 1.0.0, condition: %[1]s.enabled}\n", name)
		files["all/values.yaml"] += name + ": {enabled: false}\n"
		files[dir+"/Chart.yaml"] = fmt.Sprintf(chart, name) + library
		files[dir+"/values.yaml"] = global + "password: ''\nimage: {repository: " + name + ", tag: v1}\nresources: {}\n" + settingsYAML(6) + "\n"
		files[dir+"/templates/all.yaml"] = subchartTemplate
		if i%2 == 0 {
			files["production.yaml"] += name + ":\n  enabled: true\n  image: {tag: v2}\n"
		}
	}
	return files
}

// BenchmarkUmbrella compares the CPU time of set resources, for one workload of an umbrella chart, with helm template twice.
//
//bench:bound
func BenchmarkUmbrella(b *testing.B) {
	r := &platformRepo{dir: b.TempDir()}
	r.writeAll(b, umbrellaFiles())
	commitAll(b, r.dir)
	addOrigin(b, r.dir, previewtest.URL)
	ours := outputTimer(b, "+ part8.resources.limits.memory: 7Gi", "set", "resources", "deployment/part8", "--limits=memory=7Gi", "--repo", r.dir)
	template := cpuTimer(b, helmProgram(b), "template", "all", r.path("all"), "--values", r.path("production.yaml"))
	speed.HoldToRatio(b, 4, "x-helm", ours, func() time.Duration { return template() + template() })
}
