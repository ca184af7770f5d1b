package preview

import (
	"testing"

	"github.com/kubectl-apl/kubectl-apl/internal/test/previewtest"
)

// printingApp returns an app whose chart prints its values into a ConfigMap and into the arguments of a Deployment.
func printingApp() files {
	const defaults = "{mode: fast, workers: 4, port: 80, note: '', replicas: 2, env: {}}"
	const settings = `apiVersion: v1
kind: ConfigMap
metadata: {name: web}
data:
  mode: "{{ .Values.mode }}"
  own: "{{ .Values.own }}"
  source: "var seen map[string]bool"
  start: "serve --port={{ .Values.port }} --quiet"
  {{- range $key, $value := .Values.env }}
  {{ $key }}: {{ quote $value }}
  {{- end }}
---
`
	const web = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: web:1
        args:
        - --workers={{ .Values.workers }}
        {{- with .Values.note }}
        - --note={{ . }}
        {{- end }}
`
	return previewtest.Join(previewtest.Chart("web", defaults, settings+web), files{
		"apps.yaml": previewtest.App("web", "path: web, helm: {valueFiles: [/prod.txt]}"), "prod.txt": "{own: x1, note: hello, workers: 8}",
	})
}

func TestPrintedMaps(t *testing.T) {
	nested := files{"prod.txt": "{own: x1, env: {HOST: {valueFrom: db}}}"}
	runHarmCases(t, printingApp(), map[string]harmCase{
		"a map for a plain value": {change: nested, want: "override-go-map"},
		"a list of maps":          {change: files{"prod.txt": "{own: [{name: a}]}"}, want: "override-go-map"},
		"a map among the defaults": {
			change: files{"web/values.yaml": "{mode: {speed: fast}, workers: 4, port: 80, note: '', replicas: 2, env: {}}"}, want: "override-go-map",
		},
		"a plain value":        {change: files{"prod.txt": "{own: x1, env: {HOST: db}}"}},
		"a text of that form":  {change: files{"prod.txt": "{own: 'map[a:b]'}"}},
		"a map that was there": {base: nested, change: files{"prod.txt": "{own: x2, env: {HOST: {valueFrom: db}}}"}},
	})
}

func TestEmptiedValues(t *testing.T) {
	with := func(values string) files { return files{"prod.txt": "{" + values + "}"} }
	runHarmCases(t, printingApp(), map[string]harmCase{
		"a whole field":              {change: with("own: x1, note: hello, workers: 8, mode: null"), want: "value-emptied"},
		"an argument":                {change: with("own: x1, note: hello, workers: null"), want: "value-emptied"},
		"one of fewer arguments":     {change: with("own: x1, workers: null"), want: "value-emptied"},
		"a flag within a command":    {change: with("own: x1, note: hello, workers: 8, port: null"), want: "value-emptied"},
		"a key without a default":    {change: with("note: hello, workers: 8"), want: "value-emptied"},
		"the default takes over":     {change: with("own: x1, note: hello")},
		"a whole argument goes":      {change: with("own: x1, workers: 8, note: null")},
		"an empty value is typed":    {change: with("own: '', note: hello, workers: 8")},
		"an autoscaler takes over":   {change: with("own: x1, note: hello, workers: 8, replicas: null")},
		"a value that was gone":      {base: with("own: x1, workers: null"), change: with("own: x2, workers: null")},
		"another key goes beside it": {change: with("own: '', workers: 8")},
	})
}
