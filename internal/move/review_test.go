package move_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/kubectl-apl/kubectl-apl/internal/move"
	"github.com/kubectl-apl/kubectl-apl/internal/move/reconcile"
	"github.com/kubectl-apl/kubectl-apl/internal/render/chart"
	"github.com/kubectl-apl/kubectl-apl/internal/test/part"
)

// deploymentChart is a chart without a schema. Its parameters are the keys for the selector, and the unit of memory.
const deploymentChart = `apiVersion: apps/v1
kind: Deployment
metadata: {name: {{ .Release.Name }}}
spec:
  replicas: {{ .Values.replicas | default 1 }}
  selector: {matchLabels: {tier: {{ .Values.%[1]s | default "front" }}}}
  template:
    metadata: {labels: {tier: {{ .Values.%[1]s | default "front" }}}}
    spec:
      containers:
      - name: web
        image: web
        {{- with .Values.memory }}
        resources: {limits: {memory: "{{ . }}%[2]s"}}
        {{- end }}
        {{- with .Values.%[3]s }}
        args: [{{ .first | quote }}]
        {{- end }}
        {{- if .Values.debug }}
        {{ .Values.field | default "tty" }}: true
        {{- end }}
`

// templatesIn returns charts in which v2.0.0 renames tier to role, appends a unit to memory, and needs a map in flags.
func templatesIn(t *testing.T) func() (*chart.Store, error) {
	return twoCharts(t,
		chartVersion{template: fmt.Sprintf(deploymentChart, "tier", "", "args")},
		chartVersion{template: fmt.Sprintf(deploymentChart, "role", "Mi", "flags")})
}

type chartVersion struct{ defaults, template string }

// twoCharts returns a store with the chart web at v1.0.0 and v2.0.0.
func twoCharts(t *testing.T, first, second chartVersion) func() (*chart.Store, error) {
	dir := t.TempDir()
	for revision, version := range map[string]chartVersion{"v1.0.0": first, "v2.0.0": second} {
		if err := os.CopyFS(filepath.Join(dir, revision), fstest.MapFS{
			"web/Chart.yaml":         {Data: []byte("{apiVersion: v2, name: web, version: 1.0.0}\n")},
			"web/values.yaml":        {Data: []byte(version.defaults)},
			"web/templates/web.yaml": {Data: []byte(version.template)},
		}); err != nil {
			t.Fatal(err)
		}
	}
	at := func(_ context.Context, revision string) string { return filepath.Join(dir, revision) }
	return func() (*chart.Store, error) {
		return chart.NewStore(chart.WithOffline(), chart.WithFolder(dir), chart.WithFolderAt(at)), nil
	}
}

func TestUpdateIsCheckedByItsObjects(t *testing.T) {
	part.LeaveToGate(t)
	const (
		refused = `{operationState: {phase: Failed, message: 'Deployment.apps "web" is invalid: spec.selector: field is immutable'}}`
		gitDown = `{conditions: [{type: ComparisonError, message: failed to get git client}]}`
		lenient = "rules: [{rule: values-refused, severity: warning, reason: we recreate it}]\n"
	)
	for name, tc := range map[string]struct{ custom, managed, revision, status, config, want, key string }{
		"the custom values fit":                 {custom: "replicas: 2", want: "update"},
		"the new chart makes one invalid":       {custom: "memory: 1Gi", want: "blocked values-refused", key: "memory"},
		"it would change a selector":            {custom: "tier: back", want: "blocked values-refused", key: "tier"},
		"it does not render with them":          {custom: "flags: quiet", want: "blocked values-render", key: "flags"},
		"managed values uncover a mistake":      {custom: "field: image", managed: "debug: true", revision: "v1.0.0", want: "blocked values-refused", key: "field"},
		"the platform's values are refused":     {custom: "replicas: 2", managed: "memory: 1Gi", want: "blocked chart-refused"},
		"they change a selector":                {custom: "replicas: 2", managed: "role: back", want: "blocked chart-refused"},
		"they do not render":                    {custom: "replicas: 2", managed: "flags: quiet", want: "blocked values-render"},
		"without overrides, the update goes on": {managed: "role: back", want: "update chart-refused"},
		"the app is refused already":            {custom: "replicas: many", want: "update"},
		"it does not render already":            {custom: "{args: quiet, flags: quiet}", want: "update values-render"},
		"the cluster has other objects":         {custom: "role: back", status: refused, want: "update values-refused"},
		"another failure releases nothing":      {custom: "role: back", status: gitDown, want: "blocked values-refused", key: "role"},
		"the rule is only a warning":            {custom: "tier: back", config: lenient, want: "update values-refused"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newSite(t, files{".apl.yaml": tc.config}, files{"web": "a: 1", "db": "a: 1"})
			s.deps.Charts = templatesIn(t)
			s.commit(customFile, "# Ours\n"+tc.custom+"\n")
			s.apps["db"].revision = "v2.0.0"
			web := s.apps["web"]
			web.values = "a: 2\n" + tc.managed
			web.revision = cmp.Or(tc.revision, "v2.0.0")
			web.status = tc.status
			result := s.round(tc.want)
			if appOf(result, "db").Action != reconcile.Update || result.Pushed == nil {
				t.Errorf("the neighbour did not go on: %+v", result)
			}
			if tc.key == "" {
				return
			}
			if f := appOf(result, "web").Findings[0]; f.File != customFile || f.Line != 2 || f.Path != tc.key {
				t.Errorf("want key %s in line 2 of the custom file: %+v", tc.key, f)
			}
			if strings.Contains(s.server.File(t, managedFile), "a: 2") {
				t.Error("the held app has its new values")
			}
		})
	}
}

func TestHeldAppIsNotCheckedInEachRound(t *testing.T) {
	t.Parallel()
	s := newSite(t, nil, files{"web": "a: 1"})
	now := time.Now()
	s.deps.Now = func() time.Time { return now }
	s.deps.Verdicts = &move.Verdicts{}
	charts := templatesIn(t)
	var opened int
	var down error
	s.deps.Charts = func() (*chart.Store, error) {
		opened++
		if down != nil {
			return nil, down
		}
		return charts()
	}
	round := func(want string, wantOpened int) {
		t.Helper()
		s.round(want)
		if opened != wantOpened {
			t.Fatalf("the charts were opened %d times, want %d", opened, wantOpened)
		}
	}
	s.commit(customFile, "memory: 1Gi\n")
	s.apps["web"].revision = "v2.0.0"
	round("blocked values-refused", 1)
	round("blocked values-refused", 1)

	now = now.Add(time.Hour)
	down = errors.New("the host is down")
	round("blocked values-refused", 2)

	down = nil
	s.commit(customFile, "memory: 1024\n")
	round("update", 3)
}
