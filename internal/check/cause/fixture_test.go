package cause_test

import (
	"fmt"
	"os"
	"testing"
	"testing/fstest"

	"github.com/kubectl-apl/kubectl-apl/internal/check/cause"
	"github.com/kubectl-apl/kubectl-apl/internal/model/argocd"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/fixture"
	"github.com/kubectl-apl/kubectl-apl/pkg/values"
)

// deployment passes most of its values through, as charts do.
const deployment = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ .Values.name | default "web" }}
  annotations: {token: {{ randAlphaNum 8 | quote }}}
spec:
  replicas: {{ .Values.replicas | default 1 }}
  selector: {matchLabels: {app: {{ .Values.app | default "web" }}}}
  template:
    metadata:
      labels: {{ merge (dict "app" (.Values.app | default "web")) (.Values.labels | default dict) | toJson }}
    spec:
      containers:
      {{- range .Values.sidecars }}
      - {{ toJson . }}
      {{- end }}
      - name: web
        image: web
        env: {{ toJson .Values.env }}
        ports: {{ toJson .Values.ports }}
        resources: {{ toJson .Values.resources }}
        livenessProbe: {{ toJson .Values.probe }}
`

func load(t *testing.T, files map[string]string) *chart.Chart {
	t.Helper()
	folder := fstest.MapFS{"Chart.yaml": {Data: []byte("apiVersion: v2\nname: web\nversion: 1.0.0\n")}}
	for name, text := range files {
		folder[name] = &fstest.MapFile{Data: []byte(text)}
	}
	dir := t.TempDir()
	if err := os.CopyFS(dir, folder); err != nil {
		t.Fatal(err)
	}
	loaded, err := chart.NewFolder(dir).Load(".")
	if err != nil {
		t.Fatal(err)
	}
	return loaded
}

func parse(t *testing.T, text string) *values.Document {
	t.Helper()
	return fixture.Document(t, "custom.yaml", text)
}

func newApp(t *testing.T, c *chart.Chart, managed, custom string) cause.App {
	t.Helper()
	a := cause.App{Custom: parse(t, custom)}
	a.Chart = c
	a.Below = parse(t, managed).Values
	a.Rendering = chart.Rendering{Release: "web", Namespace: "web", Values: values.Merge(a.Below, a.Custom.Values)}
	return a
}

// causes describes each problem by its key, or as "chart" or "custom" if it has none. An old one starts with "old".
func causes(problems []cause.Problem) (out []string) {
	for _, p := range problems {
		cause := fmt.Sprint(p.Key)
		switch {
		case !p.Custom:
			cause = "chart"
		case p.Key == nil:
			cause = "custom"
		}
		if !p.New {
			cause = "old " + cause
		}
		out = append(out, cause)
	}
	return out
}

func application(t *testing.T, serverSide bool) *argocd.Application {
	t.Helper()
	const text = "{metadata: {name: web}, spec: {destination: {namespace: web}, syncPolicy: {syncOptions: [ServerSideApply=%t]}}}"
	return fixture.Application(t, fmt.Sprintf(text, serverSide))
}
